// The requests of a workload, and the figures that are taken of them.

import { LATE, type LoadRecord, NAME_FAILURES, describeFailures, summarise } from '@netreel/load';
import { MICROSECOND, NEVER, SECOND } from '@netreel/sim';
import { readLoad } from '../availability.js';
import type { CaveatGroup } from '../caveats.js';
import { loadOf, readClientHistory } from '../workload.js';
import type { Certainty, Course } from './certainty.js';
import { watchEnds, withEnds } from './ended-containers.js';
import type { WorkloadFigures } from './measurement.js';
import {
  type EndedRun,
  type Exposure,
  type MeterKind,
  type Missing,
  type Reading,
  type Readout,
  type Span,
  type Timed,
  byTime,
  overlapOf,
  unionOf,
  within,
} from './meter.js';
import { growsWithTimeouts, latencyCertainty, rateCertainty, shareCertainty } from './request-certainty.js';
import { statisticNamed } from './statistics.js';

/** `at` is when it was due. */
interface Request extends Timed {
  /** Undefined if it failed. */
  readonly latencyNs: number | undefined;
  readonly attempts: number;
  /** Its entry in the record's `requests`. */
  readonly result: number;
}

/** What `take` can name beside the statistics of latency, with the unit of each. */
const WORKLOAD_UNITS: Readonly<Record<string, string>> = {
  'rate': '1/s',
  'sent': '',
  'attempts': '',
  'answered': '',
  'failures': '',
  'availability': '%',
  'longest-gap': 's',
};

export interface WorkloadSource {
  readonly workload: string;
  /** Only the operations of this type. */
  readonly operation: string | undefined;
  readonly take: string;
  /** For `availability`: a slower answer counts as a failure. */
  readonly withinNs?: number | undefined;
}

type Counting = Pick<WorkloadSource, 'withinNs'> & Pick<EndedRun, 'countsTimeouts'>;

type Tolerance = Pick<Exposure, 'toleranceNs' | 'change'>;

export const workload = {
  units: WORKLOAD_UNITS,
  meterOf: (source, { history }) =>
    withEnds(
      (run) => {
        const requests = run.requestsOf(source.workload, source.operation);
        return 'missing' in requests ? requests : requests.readout(source.take, { ...run, withinNs: source.withinNs });
      },
      watchEnds(history, undefined),
    ),
  mayHaveTimeouts: true,
  outlastsRun: true,
} satisfies MeterKind<WorkloadSource>;

const NONE_SENT: Missing = { missing: 'no request was sent in that time' };

export class Requests {
  readonly sent: readonly Request[];
  /** `at` is when an answer was complete, and `since` when its request was due. */
  readonly answers: readonly (Timed & { readonly since: number })[];
  /** As the check `availability` counts: a client that waits in vain fails once for each round that it misses. */
  readonly rounds: readonly Request[];
  /** With random arrivals it begins before the first request. */
  readonly sending: Span;
  /** The time of sending, moved by the least latency. No answer can be expected outside it. */
  private readonly active: Span;

  constructor(
    private readonly record: LoadRecord,
    private readonly target: string,
    rounds?: LoadRecord,
  ) {
    this.sent = requestsIn(record);
    this.rounds = rounds ? requestsIn(rounds) : this.sent;
    this.answers = this.sent
      .filter(isAnswered)
      .map(({ at, latencyNs }) => ({ at: at + (record.slowNs ?? 0) + latencyNs!, since: at }))
      .sort(byTime);
    const leastNs = this.answers.reduce((least, { at, since }) => Math.min(least, at - since), NEVER);
    const shiftNs = leastNs === NEVER ? 0 : leastNs;
    const [first, last] = [record.isDrawn ? record.beganAt : this.rounds[0]!.at, this.rounds.at(-1)!.at];
    const intervalNs = last > first ? (last - first) / (this.rounds.length - 1) : (rounds ?? record).intervalNs;
    // Clients may send all operations of a round at its beginning, and the round still lasts.
    const roundsNs = rounds ? (Math.floor((last - first) / rounds.intervalNs) + 1) * rounds.intervalNs : 0;
    this.sending = { from: first, until: record.stoppedAt ?? Math.max(last + intervalNs, first + roundsNs) };
    this.active = { from: first + shiftNs, until: this.sending.until + shiftNs };
  }

  /** From what the workload's step printed. */
  static read(output: string, operation?: string): Requests | Missing {
    const history = readClientHistory(output);
    const chosen = history && {
      ...history,
      operations: history.operations.filter(({ type }) => type === (operation ?? type)),
    };
    const record = chosen ? loadOf({ ...chosen, roundNs: NEVER }) : readLoad(output);
    if (record === undefined) return { missing: 'the workload did not come to its end' };
    const target = chosen
      ? [...new Set(chosen.operations.flatMap(({ target }) => target ?? []))].join(', ')
      : record.target;
    if (record.requests.length > 0) return new Requests(record, target, chosen && loadOf(chosen));
    return { missing: `the workload sent no ${operation === undefined ? 'request' : `operation ${operation}`}` };
  }

  get isDrawn(): boolean {
    return this.record.isDrawn === true;
  }

  /** Why the requests of a span failed, if all did. */
  failureIn(span: Span): string | undefined {
    const requests = within(this.sent, span);
    if (requests.length === 0 || requests.some(isAnswered)) return undefined;
    const summary = summarise({ ...this.record, requests: requests.map(({ result }) => result) });
    const isUnresolved = Object.values(NAME_FAILURES).some((reason) => reason in summary.failed);
    const reasons = describeFailures(summary) + (isUnresolved ? ', so a name did not resolve' : '');
    return `none of ${requests.length} requests${this.target && ` to ${this.target}`} was answered: ${reasons}`;
  }

  /** Undefined for a request that was answered. */
  reasonOf({ result }: Request): string | undefined {
    return this.record.reasons[-1 - result];
  }

  /** Clients with operations report such a caveat themselves, for each operation. */
  caveats(name: string): CaveatGroup[] {
    const detail = this.rounds === this.sent ? this.failureIn({ from: 0, until: NEVER }) : undefined;
    return detail === undefined ? [] : [{ kind: 'no-effect', detail, subjects: [`workload ${name}`], count: 1 }];
  }

  readout(name: string, counting: Counting = {}): Readout {
    const { withinNs } = counting;
    return {
      extent: this.extentOf(name),
      read: (span) => this.take(name, span, counting),
      certainty: (span, course) => this.certaintyOf(name, span, withinNs, this.record.isRamp ? 'ramp' : course),
      exposure: (span) =>
        this.exposure(span, withinNs === undefined ? this.toleranceOf(name, span) : { toleranceNs: withinNs / 2 }),
    };
  }

  private certaintyOf(name: string, span: Span, withinNs: number | undefined, course: Course): Certainty | undefined {
    if (name === 'rate') return rateCertainty(this.answers, overlapOf([this.extentOf(name)], span)[0]!, course);
    if (name === 'availability') {
      return shareCertainty(
        within(this.rounds, span).map(({ latencyNs = Infinity }) => latencyNs),
        withinNs,
        course,
      );
    }
    if (name in WORKLOAD_UNITS) return undefined;
    return latencyCertainty(
      name,
      this.latenciesWithTimeouts(within(this.sent, span)).map((ns) => ns / SECOND),
      course,
    );
  }

  /** In nanoseconds. A request that timed out has Infinity, and one that failed otherwise is left out. */
  private latenciesWithTimeouts(requests: readonly Request[]): number[] {
    return requests.flatMap((request) => request.latencyNs ?? (this.reasonOf(request) === LATE ? Infinity : []));
  }

  /** Counting begins a little early, so that no request of a steady rate lies on the border of two intervals. */
  private extentOf(name: string): Span {
    if (name === 'longest-gap') return this.active;
    const { from, until } = name === 'rate' ? this.active : this.sending;
    const leadNs = this.record.sentAt ? 0 : Math.min(from, Math.floor(this.record.intervalNs / 16));
    return { from: from - leadNs, until: until - leadNs };
  }

  /** Of a check that holds while a statistic of latency stays below `mostNs`, with a margin for the work's estimate. */
  exposureOfBound(name: string, mostNs: number, span: Span): Exposure | undefined {
    const roomNs = mostNs - this.nanosecondsOf(name, span);
    return roomNs >= 0 ? this.exposure(span, { toleranceNs: 2 * roomNs }) : undefined;
  }

  /** Only the work during answered requests counts, and not that of idle programs. */
  private exposure(span: Span, tolerance: Tolerance): Exposure | undefined {
    const answered = this.answers.filter(({ since }) => since >= span.from && since < span.until);
    const periods = unionOf(answered.map(({ since, at }) => ({ from: since, until: at + MICROSECOND })));
    return answered.length === 0 ? undefined : { periods, parts: answered.length, ...tolerance };
  }

  /** The delay of each request that changes a figure by half, or makes requests fail. */
  private toleranceOf(name: string, span: Span): Tolerance {
    const half = (ns: number): Tolerance => ({ toleranceNs: ns / 2, change: 1 / 2 });
    // Work that delays all requests alike leaves their deviation as it is.
    if (name === 'deviation') return { toleranceNs: this.nanosecondsOf('mean', span) / 2 };
    if ((WORKLOAD_UNITS[name] ?? 's') === 's') return half(this.nanosecondsOf(name, span));
    const { timeoutNs, concurrency, thinkNs = 0 } = this.record;
    if (concurrency !== undefined && name !== 'failures' && name !== 'availability') {
      return half(this.nanosecondsOf('mean', span) + thinkNs);
    }
    if (name === 'sent') return { toleranceNs: NEVER };
    const quarterNs = (this.active.until - this.active.from) / 4;
    return { toleranceNs: name === 'rate' ? Math.min(timeoutNs, quarterNs) : timeoutNs };
  }

  private nanosecondsOf(name: string, span: Span): number {
    const reading = this.take(name, span);
    return 'value' in reading ? reading.value * SECOND : NEVER;
  }

  /** Rate and gap count answers when they come. All else counts requests when they were due. */
  private take(name: string, span: Span, { withinNs = Infinity, countsTimeouts }: Counting = {}): Reading {
    if (name === 'rate' || name === 'longest-gap') return this.ofAnswers(name, span);
    const requests = within(name === 'availability' ? this.rounds : this.sent, span);
    if (requests.length === 0) {
      const isLull = this.record.isDrawn && overlapOf([this.sending], span).length > 0;
      return isLull && WORKLOAD_UNITS[name] === '' ? { value: 0 } : NONE_SENT;
    }
    const latencies = requests.filter(isAnswered).map(({ latencyNs }) => latencyNs!);
    const failures = requests.length - latencies.length;
    if (name === 'sent') return { value: requests.length };
    if (name === 'attempts') return { value: requests.reduce((sum, { attempts }) => sum + attempts, 0) };
    if (name === 'answered') return { value: latencies.length };
    if (name === 'failures') return { value: failures };
    if (name === 'availability')
      return { value: (100 * latencies.filter((ns) => ns <= withinNs).length) / requests.length };
    const counted = countsTimeouts && growsWithTimeouts(name) ? this.latenciesWithTimeouts(requests) : latencies;
    if (counted.length === 0) return { missing: this.failureIn(span)! };
    return {
      value: statisticNamed(name)!(counted) / SECOND,
      leftOut: failures,
      ...(failures > 0 && { outOf: requests.length }),
    };
  }

  figures(name: string): WorkloadFigures {
    const value = (take: string): number => (this.take(take, { from: 0, until: NEVER }) as { value: number }).value;
    const [sent, answered] = [this.sent.length, this.answers.length];
    const latencySeconds = answered > 0 && {
      min: value('min'),
      mean: value('mean'),
      p50: value('p50'),
      p90: value('p90'),
      p95: value('p95'),
      p99: value('p99'),
      max: value('max'),
    };
    return {
      name,
      sent,
      answered,
      failures: sent - answered,
      answersPerSecond: value('rate'),
      longestGapSeconds: value('longest-gap'),
      ...('isLowerBound' in this.take('longest-gap', { from: 0, until: NEVER }) && { isLongestGapOpen: true }),
      ...(latencySeconds && { latencySeconds }),
    };
  }

  private ofAnswers(name: string, span: Span): Reading {
    const extent = this.extentOf(name);
    const from = Math.max(span.from, extent.from);
    // A gap that is open when the last request is sent lasts until a late answer comes.
    const last = name === 'rate' ? extent.until : Math.max(extent.until, this.answers.at(-1)?.at ?? 0);
    const until = Math.min(span.until, last);
    if (until <= from) return NONE_SENT;
    const answers = within(this.answers, { from, until });
    if (name === 'rate') return { value: (answers.length * SECOND) / (until - from) };
    const gaps = [...answers, { at: until }].map(({ at }, place) => at - (answers[place - 1]?.at ?? from));
    const longestNs = gaps.reduce((a, b) => Math.max(a, b));
    const isOpen = until === last && last > (this.answers.at(-1)?.at ?? 0) && !isAnswered(this.sent.at(-1)!);
    return { value: longestNs / SECOND, ...(isOpen && gaps.at(-1) === longestNs && { isLowerBound: true }) };
  }
}

const isAnswered = ({ latencyNs }: Request): boolean => latencyNs !== undefined;

const requestsIn = ({ requests, attempts, sentAt, beganAt, intervalNs }: LoadRecord): Request[] =>
  requests.map((result, place) => ({
    at: sentAt?.[place] ?? beganAt + place * intervalNs,
    latencyNs: result < 0 ? undefined : result * MICROSECOND,
    attempts: attempts?.[place] ?? 1,
    result,
  }));
