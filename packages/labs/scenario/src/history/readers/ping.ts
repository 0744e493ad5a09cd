// The output of ping (iputils, BusyBox, macOS and the BSDs) and of fping, with one path for each target.

import type { NetworkHistory } from '@netreel/host';
import { MILLISECOND } from '@netreel/sim';
import { TableError, type Text } from '../../links/table.js';
import { forEachLine } from '../input.js';
import { IntervalSummaries } from './fping-summaries.js';
import { LOST, REFUSED } from './losses.js';
import { ProbeLog } from './probe-log.js';
import { sampledHistory } from './samples.js';
import { Stamps } from './stamps.js';

const SEQUENCE = /\b(?:icmp_[sr]eq[= ]|seq=)(\d+)/;
/** The last word is "time" in the user's language. */
const REPLY = /\b(?:icmp_[sr]eq|seq)=(\d+)[ .].{0,40}?[=<] ?(\d+(?:[.,]\d+)?) ?(?:ms|мс|毫秒)/;
const SENDER = /\d+ \S+ \S+ (\S+?)(?: ?\((\S+)\))?[:,] $/;
const HEADER = /\bPING (?!\()([^\s(]+?)(?: ?\(([^\s()]+)(?: \((\S+)\))?\))?(:?) .{0,80}?\d+(?:\(\d+\))? \p{L}/u;
const HEADER_6 = /\bPING6?\(\d+=.{0,20}\) \S+ --> (\S+)/;
const SUMMARY = /\b(\d+) \D{1,40}, (\d+) [^,\d]{1,40},.{0,80}?\d ?%(?:\D{1,40}(\d+) ?ms)?/;
const ERROR = /unreachable|prohibited|filtered|exceeded|\bsend(?:to|msg):/i;
const FPING_PROBE = /(?<!\S)(\S+) +: \[(\d+)\], (?:\d+ bytes, ([\d.]+) ms|timed out)/;
const FPING_SUMMARY = /(?<!\S)(\S+) +: xmt\/rcv\/%loss = (\d+)\/(\d+)\/\d+%(?:.*? min\/avg\/max = [\d.]+\/([\d.]+))?/;
const FPING_LIST = /(?<!\S)(\S+) +:((?: (?:\d+\.\d+|\d{3,}|-))+) *$/;
const FPING_ERROR = /^.*ICMP (?!Redirect).* for ICMP Echo sent to (\S+)/;
const ADVICE = 'record with ping -D HOST > ping.txt';

export const isPingOutput = (head: string): boolean =>
  [REPLY, FPING_PROBE, FPING_SUMMARY, /^\S+ +:(?: (?:\d+\.\d+|\d{3,}|-)){2,}\s*$/m, /\bicmp_seq[= ]\d/].some((line) =>
    line.test(head),
  ) || /\bPING6? ?\S* ?\(.*bytes/.test(head);

/** Throws a TableError. */
export function readPing(text: Text): NetworkHistory {
  const output = new PingOutput();
  forEachLine(text, (line, number) => output.take(line, number));
  return output.history();
}

class PingOutput {
  /** By their targets' names and addresses. */
  private readonly logs = new Map<string, ProbeLog>();
  private readonly summaries = new Map<ProbeLog, IntervalSummaries>();
  private readonly stamps = new Stamps();
  private readonly budget = { count: 0 };
  /** Lines that name no target belong to the latest. */
  private latest: ProbeLog | undefined;
  /** Its header has come, but no answer yet, so an answer from an unknown address is its own. */
  private unanswered: ProbeLog | undefined;
  /** What the latest answer had between its time and its number. */
  private sender = { words: '\n', log: undefined as ProbeLog | undefined };
  /** The latest line that had only a time. */
  private dateLine: { readonly ms: number; readonly endsInterval: boolean } | undefined;
  private format = 'ping';

  take(line: string, number: number): void {
    const reply = REPLY.exec(line);
    if (reply !== null) return this.takeReply(line, reply);
    if (this.takeFping(line, number) || this.takeHeader(line)) return;
    const [summary, sequence] = [SUMMARY.exec(line), SEQUENCE.exec(line)];
    if (summary !== null) {
      const lengthMs = summary[3] === undefined ? undefined : Number(summary[3]);
      this.current().summarize(Number(summary[1]), Number(summary[2]), lengthMs, number);
    } else if (sequence !== null) {
      // An answer without its round trip is cut off, and a redirect loses nothing.
      if (/ttl=|bytes from|redirect/i.test(line) || (!line.includes(' for ') && line.endsWith(sequence[0]))) return;
      const outcome = line.includes(' for ') ? LOST : REFUSED;
      this.current().note(Number(sequence[1]), outcome, this.stamps.read(line.slice(0, sequence.index)));
    } else if (ERROR.test(line)) this.current().isRefused = true;
    else if (line.length < 80 && !line.includes('---')) {
      const ms = this.stamps.read(line);
      if (ms !== undefined) this.dateLine = { ms, endsInterval: /^\[[\d:]+\]$/.test(line.trim()) };
    }
  }

  private takeReply(line: string, reply: RegExpExecArray): void {
    const after = line.slice(reply.index + reply[0].length);
    if (after.includes('DUP!')) return;
    const before = line.slice(0, reply.index);
    if (!before.endsWith(this.sender.words)) {
      const [words = '\n', name = '', address = name] = SENDER.exec(before) ?? [];
      const log = this.logs.get(address) ?? this.unanswered ?? (name === '' ? this.current() : this.logOf(name));
      this.logs.set(address, log);
      this.sender = { words, log };
    }
    this.latest = this.sender.log!;
    this.unanswered = undefined;
    const prefix = this.sender.words === '\n' ? before : before.slice(0, -this.sender.words.length);
    const stampMs = this.stamps.read(prefix) ?? this.stamps.read(after);
    this.latest.note(Number(reply[1]), nanosecondsOf(reply[2]!), stampMs);
  }

  private takeHeader(line: string): boolean {
    const header = HEADER_6.exec(line) ?? HEADER.exec(line);
    if (header === null) return false;
    const [, name, outer = name, address = outer, colon = ':'] = header;
    const log = (this.latest = this.unanswered = this.logOf(name!));
    this.logs.set(address!, log);
    this.sender.words = '\n';
    // Only iputils counts from 1, and only its header has no colon.
    log.begin(colon === '' ? 1 : 0, this.stamps.read(line.slice(0, header.index)) ?? this.dateLine?.ms);
    this.dateLine = undefined;
    return true;
  }

  private takeFping(line: string, number: number): boolean {
    const refused = line.includes('ICMP Echo') ? FPING_ERROR.exec(line) : null;
    if (refused !== null) return (this.logOf(refused[1]!).isRefused = true);
    if (!line.includes(' : ')) return false;
    const probe = FPING_PROBE.exec(line);
    const found = probe ?? FPING_SUMMARY.exec(line) ?? FPING_LIST.exec(line);
    if (found === null) return false;
    this.format = 'fping';
    const log = this.logOf(found[1]!);
    const stampMs = this.stamps.read(line.slice(0, found.index));
    if (probe !== null) {
      if (!log.isRunning) log.begin(probe[2] === '0' ? 0 : undefined, this.dateLine?.ms);
      log.note(Number(probe[2]), probe[3] === undefined ? LOST : nanosecondsOf(probe[3]), stampMs);
    } else if (found[3] === undefined) {
      const words = log.isRunning ? [] : found[2]!.trim().split(' ');
      log.append(
        words.map((word) => (word === '-' ? LOST : nanosecondsOf(word))),
        stampMs ?? this.dateLine?.ms,
      );
      log.end();
    } else if (log.isRunning && !this.summaries.has(log))
      log.summarize(Number(found[2]), Number(found[3]), undefined, number);
    else {
      if (!this.summaries.has(log)) this.summaries.set(log, new IntervalSummaries(log));
      const counts = { sent: Number(found[2]), received: Number(found[3]), meanNs: nanosecondsOf(found[4] ?? '0') };
      this.summaries.get(log)!.add(counts, stampMs === undefined ? this.dateLine : { ms: stampMs }, number);
    }
    return true;
  }

  private current(): ProbeLog {
    return (this.latest ??= this.unanswered = this.logOf(''));
  }

  private logOf(target: string): ProbeLog {
    if (!this.logs.has(target)) this.logs.set(target, new ProbeLog(target, this.budget));
    return this.logs.get(target)!;
  }

  history(): NetworkHistory {
    const { format, stamps } = this;
    const logs = [...new Set(this.logs.values())].filter(({ outcomes }) => outcomes.length > 0);
    if (!logs.some(({ outcomes }) => outcomes.length > 1))
      throw new TableError(`a history needs at least two probes of one target; ${ADVICE}`);
    const isTimed = logs.some((log) => log.isTimed);
    const untimed = logs.find((log) => !log.isTimed && (isTimed || log.runs > 1));
    if (untimed !== undefined) {
      const which = `${untimed.runs > 1 ? `${untimed.runs} runs` : 'a run'} to ${untimed.target || 'its target'}`;
      throw new TableError(`the file has no times for ${which}; keep one run, or ${ADVICE}`);
    }
    const timings = new Set(logs.map(({ timing }) => timing));
    const paths = logs.map((log) => log.path());
    const isDated = isTimed && stamps.isDated;
    const notes = [
      `${format} cannot show in which direction a probe was delayed or lost, so each direction takes half.`,
      timings.has('assumed') && 'The probes have no times, and are taken to be 1 s apart.',
      timings.has('summary') && 'The probes have no times, and are spread evenly over the time in the summary.',
      this.summaries.size > 0 && 'A summary gives the mean round trip, and does not show which probes were lost.',
      logs.some(({ runs }) => runs > 1) && 'Between two runs, the last round trip holds.',
      logs.some(({ wasSetBack }) => wasSetBack) && 'A time falls, so the later probes were moved to follow the earlier.',
      isDated && stamps.lacksZone && 'The dates give no offset from UTC, and count as UTC.',
    ];
    return sampledHistory({ format, isDated, notes: notes.filter((note) => note !== false) }, paths);
  }
}

const nanosecondsOf = (ms: string): number => Math.round(Number(ms.replace(',', '.')) * MILLISECOND);
