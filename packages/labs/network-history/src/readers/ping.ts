// The output of ping (iputils, BusyBox, macOS and the BSDs) and of fping, with one path for each target.

import type { NetworkHistory } from '@netreel/host';
import type { Text } from '../table.js';
import { Account, EMPTY, USED, type Verdict, unread } from './account.js';
import { type FpingLine, fpingLineIn, isFpingFiller, isFpingOutput } from './fping-lines.js';
import { IntervalSummaries, type SummaryTime } from './fping-summaries.js';
import { LOST, REFUSED } from './losses.js';
import { pingHistory } from './ping-history.js';
import {
  type RunSummary,
  answerIn,
  decimalOf,
  headerIn,
  isFiller,
  isSendError,
  lossIn,
  nanosecondsOf,
  plainLine,
  senderIn,
  summaryIn,
} from './ping-lines.js';
import { ProbeLog } from './probe-log.js';
import { Stamps, hasTime, isBareTime } from './stamps.js';
import { TornLines } from './torn-lines.js';

const ADVICE = {
  ping: 'record with LC_ALL=C ping -D HOST > ping.txt',
  fping: 'record with fping -D -l HOST > ping.txt',
};
/** No line of ping or fping is longer, except the list of -C. */
const LINE_LENGTH_MAX = 1_000;
/** So many of fping's first probes show how each target's answers look. */
const LEARNED_PROBES = 10;
const INTERVAL_END = /^\s*\[[\d:]+\]\s*$/;
const TORN = unread('it is cut off');
const FOREIGN = unread('it is no probe, header, summary or date');

export const isPingOutput = (head: string): boolean =>
  isFpingOutput(head)
  || /\bicmp_seq[= ]\d|\bPING6? ?\S* ?\(.*bytes/.test(head)
  || head.split(/[\r\n]/).some((line) => line.length <= LINE_LENGTH_MAX && answerIn(plainLine(line)) !== null);

/** Throws a TableError. */
export function readPing(text: Text): NetworkHistory {
  const format = isFpingOutput(text.head) ? 'fping' : 'ping';
  const read = (stamps: Stamps) => {
    const account = new Account(ADVICE[format]);
    return { account, stamps, logs: new PingOutput(account, stamps).logsIn(text) };
  };
  const first = read(new Stamps('day first'));
  // Only all dates together show how they are written.
  const order = first.stamps.order();
  if (typeof order !== 'string') throw first.account.refusal(order.problem);
  const { account, stamps, logs } = order === 'day first' ? first : read(new Stamps(order));
  return account.close(() => pingHistory(format, logs, stamps, account));
}

/** A line that has a time and no probe. */
interface DateLine {
  readonly text: string;
  /** Read when a probe needs it, since a foreign line's time may be anything. */
  time?: SummaryTime;
  readonly beforeMs: number | undefined;
  /** Set while it has further words, and nothing has taken its time. */
  idleLine: number | undefined;
}

class PingOutput {
  /** By their targets' names and addresses. */
  private readonly logs = new Map<string, ProbeLog>();
  private readonly summaries = new Map<ProbeLog, IntervalSummaries>();
  /** The line of each log's latest header, and the number of probes before it. */
  private readonly headers = new Map<ProbeLog, { readonly line: number; readonly probes: number }>();
  private readonly torn = new TornLines();
  private readonly budget = { count: 0 };
  /** Lines that name no target belong to the latest. */
  private latest: ProbeLog | undefined;
  /** It has no answer yet, so an answer from an unknown address is its own. */
  private unanswered: ProbeLog | undefined;
  /** What the latest answer had before its number. */
  private sender = { words: '\n', prefix: '', log: undefined as ProbeLog | undefined };
  private dateLine: DateLine | undefined;

  constructor(
    private readonly account: Account,
    private readonly stamps: Stamps,
  ) {}

  logsIn(text: Text): ProbeLog[] {
    this.account.lines(text, (line, number) => this.take(plainLine(line), number));
    this.setDateLine(undefined);
    const logs = [...new Set(this.logs.values())];
    for (const log of logs) this.endRun(log);
    return logs;
  }

  private take(line: string, number: number): Verdict {
    const isShort = line.length <= LINE_LENGTH_MAX;
    const answer = isShort && line.includes('=') ? answerIn(line) : null;
    if (answer !== null) return this.takeAnswer(line, answer, number);
    const fping = fpingLineIn(line);
    if (fping !== undefined) return this.takeFping(line, fping, number);
    if (!isShort) return FOREIGN;
    const header = headerIn(line);
    if (header !== undefined) return this.takeHeader(header, number);
    // A logger also puts its prefix before an empty line. ping -D does not.
    const isPrefix =
      !line.startsWith('[') && this.torn.isPiece(line) && line.trim().length === this.sender.prefix.trim().length;
    if (!isPrefix && this.torn.isPiece(line)) return this.tear(line);
    const summary = summaryIn(line);
    if (summary !== undefined) return this.takeSummary(this.current(), summary, number);
    return this.takeOther(line, number, isPrefix);
  }

  private takeOther(line: string, number: number, isPrefix: boolean): Verdict {
    if (isSendError(line)) return this.latest?.refuse() ? USED : unread('it is an error outside a run');
    if (/(?:^|ping6?: |\d:? )connect: [^a-z]/.test(line)) return this.takeFailedStart(line);
    const isEmpty = isPrefix || isFiller(line) || isFpingFiller(line);
    // The title of the statistics names their target, which matters where several pings write to one file.
    if (isEmpty && line.includes('-- '))
      this.latest =
        line
          .split(' ')
          .map((word) => word && this.logs.get(word))
          .findLast(Boolean) || this.latest;
    const loss = isEmpty ? undefined : lossIn(line, this.sender.words);
    if (loss !== undefined)
      return this.current().note(
        loss.sequence,
        loss.isError ? REFUSED : LOST,
        this.timeIn(loss.before, '', loss.sequence),
      );
    // Each of ping's own messages begins with its name.
    if (/(?:^|[\s/])ping6?: (?!$)/.test(line) && !isEmpty && !this.sender.prefix.includes('ping'))
      return unread('it is a message of ping about no probe');
    if (/=\d/.test(line) || !hasTime(line)) return isEmpty ? EMPTY : FOREIGN;
    // Every interval of fping -Q has its line of time, also one whose summary is damaged.
    const before = this.dateLine;
    const beforeMs = before && INTERVAL_END.test(before.text) ? this.sharedTime()!.ms : undefined;
    this.setDateLine({ text: line, beforeMs, idleLine: isEmpty || isBareTime(line) ? undefined : number });
    return EMPTY;
  }

  private takeAnswer(line: string, answer: RegExpExecArray, number: number): Verdict {
    const column = answer.index;
    const sequence = decimalOf(answer[1]!);
    const isKnown = this.torn.knows(column);
    const pieceLength = isKnown || sequence <= 1 ? 0 : this.torn.pieceBefore(line, column);
    if (pieceLength > 0) return this.takeAfterPiece(line, pieceLength, number);
    const after = line.slice(column + answer[0].length);
    // A second answer has a mark such as (DUP!).
    if (after !== '' && after.includes('!') && this.latest?.hasAnswer(sequence)) return EMPTY;
    const isNew = line.slice(Math.max(0, column - this.sender.words.length), column) !== this.sender.words;
    if (isNew) this.takeSender(line.slice(0, column));
    if (isNew || !isKnown) this.torn.learn(line, column);
    const { words, log } = this.sender;
    this.sender.prefix = line.slice(0, words === '\n' ? column : column - words.length);
    this.latest = log;
    if (words !== '\n') this.unanswered = undefined;
    const isJoined = after !== '' && /^\w/.test(after);
    const verdict = log!.note(
      sequence,
      nanosecondsOf(answer[2]!),
      this.timeIn(this.sender.prefix, isJoined ? '' : after, sequence),
    );
    // A line that lacks its end is followed at once by the next.
    return isJoined ? this.take(after, number) : verdict;
  }

  private takeSender(before: string): void {
    const sender = senderIn(before);
    if (sender === undefined) {
      this.sender = { words: '\n', prefix: '', log: this.current() };
      return;
    }
    const log = this.logs.get(sender.address) ?? this.unanswered ?? this.logOf(sender.name);
    log.target ||= sender.name;
    this.logs.set(sender.address, log);
    this.sender = { words: sender.words, prefix: '', log };
  }

  private takeAfterPiece(line: string, pieceLength: number, number: number): Verdict {
    this.tear(line.slice(0, pieceLength));
    this.take(line.slice(pieceLength), number);
    return TORN;
  }

  /** The piece may have been any target's answer. */
  private tear(piece: string): Verdict {
    const sequence = Number(/[=[](\d+)[ \]]/.exec(piece)?.[1]);
    for (const log of new Set(this.logs.values())) log.missLine(sequence);
    return TORN;
  }

  private takeHeader(
    { before, name, address, first }: NonNullable<ReturnType<typeof headerIn>>,
    number: number,
  ): Verdict {
    const log = this.logOf(name);
    this.endRun(log);
    this.latest = this.unanswered = log;
    this.logs.set(address, log);
    this.headers.set(log, { line: number, probes: log.outcomes.length });
    this.sender.words = '\n';
    // ping -D puts no time before its header.
    const isTorn = before !== '' && this.torn.isPiece(before) && (/\S$/.test(before) || before.startsWith('['));
    log.begin(first, this.timeIn(isTorn ? '' : before));
    return isTorn ? TORN : USED;
  }

  private endRun(log: ProbeLog): void {
    log.end();
    const header = this.headers.get(log);
    if (header?.probes === log.outcomes.length)
      this.account.count('line', unread('its run has neither a probe nor a summary'), header.line);
  }

  /** The summary is a second witness of the run's answers. */
  private takeSummary(log: ProbeLog, summary: RunSummary, number: number): Verdict {
    const lacking = log.summarize(summary);
    if (lacking === 0) return USED;
    const cause = `it counts ${summary.received} answers, and the file has ${summary.received - lacking} of them`;
    this.account.count('line', unread(cause), number, Math.abs(lacking));
    return USED;
  }

  /** Without a route, ping ends before its header. That is a lost probe of the only target. */
  private takeFailedStart(line: string): Verdict {
    const [log, other] = new Set(this.logs.values());
    const ms = this.timeIn(line);
    if (log === undefined || other !== undefined || ms === undefined)
      return unread('ping did not start, and its target or time is not known');
    log.end();
    log.append([REFUSED], ms);
    log.end();
    return USED;
  }

  private takeFping(line: string, read: FpingLine, number: number): Verdict {
    if (read.kind === 'probe') {
      const { column } = read;
      const isKnown = this.torn.knows(column);
      const pieceLength = isKnown || read.sequence === 0 ? 0 : this.torn.pieceBefore(line, column);
      if (pieceLength > 0) return this.takeAfterPiece(line, pieceLength, number);
      // The piece of a kind of line that has not come whole yet.
      if (read.before.includes('{') || (!isKnown && read.before.includes(' : ['))) {
        this.tear(read.before);
        this.logOf(read.target).note(read.sequence, read.outcome, undefined);
        return TORN;
      }
      if (!isKnown || read.sequence < LEARNED_PROBES || read.outcome === LOST) this.torn.learn(line, column);
    }
    const log = this.logOf(read.target);
    // A time-out follows, also for an error before the first probe.
    if (read.kind === 'error') return log.refuse() ? USED : EMPTY;
    const stampMs = this.stamps.read(read.before);
    if (read.kind === 'probe') {
      if (!log.isRunning) log.begin(read.sequence === 0 ? 0 : undefined, this.sharedTime()?.ms);
      return log.note(read.sequence, read.outcome, stampMs);
    }
    if (read.kind === 'list') {
      if (!log.isRunning) log.append(read.outcomes, stampMs ?? this.sharedTime()?.ms);
      log.end();
      return USED;
    }
    if (log.isRunning && !this.summaries.has(log)) return this.takeSummary(log, read, number);
    if (!this.summaries.has(log)) this.summaries.set(log, new IntervalSummaries(log));
    const time = stampMs === undefined ? this.sharedTime() : { ms: stampMs, endsInterval: read.endsInterval };
    return this.summaries.get(log)!.add(read, time, number);
  }

  /** The time before or after a line's words, or else that of a line of its own, which then is spent. */
  private timeIn(before: string, after = '', sequence = 0): number | undefined {
    // Within a run, a line with further words is another program's.
    const mayTakeLine = sequence <= 1 || this.dateLine?.idleLine === undefined;
    const ms = this.stamps.read(before) ?? this.stamps.read(after) ?? (mayTakeLine ? this.sharedTime()?.ms : undefined);
    if (this.dateLine !== undefined) this.setDateLine(undefined);
    return ms;
  }

  /** All targets of fping have one line of time. */
  private sharedTime(): SummaryTime | undefined {
    const { dateLine } = this;
    if (dateLine === undefined) return undefined;
    const { text, beforeMs } = dateLine;
    dateLine.idleLine = undefined;
    return (dateLine.time ??= { ms: this.stamps.read(text)!, endsInterval: INTERVAL_END.test(text), beforeMs });
  }

  private setDateLine(next: DateLine | undefined): void {
    const idleLine = this.dateLine?.idleLine;
    if (idleLine !== undefined) this.account.count('line', FOREIGN, idleLine);
    this.dateLine = next;
  }

  private current(): ProbeLog {
    return (this.latest ??= this.unanswered = this.logOf(''));
  }

  private logOf(target: string): ProbeLog {
    let log = this.logs.get(target);
    if (log === undefined) this.logs.set(target, (log = new ProbeLog(target, this.budget)));
    return log;
  }
}
