// Judges all reads of a workload in one history.
//
// The reads of a key count until the scenario itself changes that key, ends its servers or ends the clients. The last
// ones before that moment are then the final reads. So a loss that any of them has seen fails, whatever follows.

import { type Anomaly, isAnsweredRead } from '../anomaly.js';
import { DATA_TYPES } from '../data-types/all.js';
import { COPIES_DIFFER } from '../divergence.js';
import type { ClientHistory, ClientOperation } from '../history.js';
import { type HistoryQuestion, judgeClientHistory } from '../judge.js';
import { findLostWrites } from '../lost-writes.js';
import { findSlip } from '../slips.js';
import { PASSED, type Verdict, failed, undecided } from '../verdict.js';
import type { Circumstances } from './circumstances.js';
import { Excuses, isEmpty } from './excuses.js';
import { type KeyHistory, followsWork, keyHistoriesOf } from './key-history.js';

export type WorkloadVerdict = Verdict & Omit<Judged, 'anomaly'>;

interface Judged {
  /** Without the reads that do not count. */
  readonly history: ClientHistory;
  readonly anomaly: Anomaly | undefined;
  /** Why some or all keys were not followed until they had settled, such as `step 6 changed the data`. */
  readonly earlyEnds: readonly string[];
}

/** The reads of a key that begin at `at` or later do not count. */
interface Cutoff {
  readonly at: number;
  readonly reason: string;
}

type Cutoffs = ReadonlyMap<KeyHistory, Cutoff>;

const CLIENTS_ENDED: Cutoff = { at: Infinity, reason: 'its clients were ended' };
const TORN_DOWN: Cutoff = { at: Infinity, reason: 'no target answered any more' };

export function judgeWorkload(
  history: ClientHistory,
  question: HistoryQuestion,
  circumstances: Circumstances,
): WorkloadVerdict {
  const recorded = DATA_TYPES[history.data].excuse?.(history, circumstances.faults) ?? history;
  const excuses = new Excuses(recorded, circumstances);
  const verdict = recorded.operations.some((each) => followsWork(each) && isAnsweredRead(each))
    ? new Aftermath(recorded, question, circumstances, excuses).verdict()
    : {
        history: recorded,
        anomaly: judgeClientHistory(recorded, question),
        earlyEnds: recorded.isInterrupted ? [CLIENTS_ENDED.reason] : [],
      };
  const slip = findSlip(verdict.history, question, verdict.anomaly, {
    isCalm: (span) => excuses.isCalm(span),
    recoverNs: circumstances.source.recoverNs,
  });
  const { anomaly: found, ...rest } = verdict;
  const anomaly = slip ?? found;
  if (anomaly?.kind === 'undecided') {
    const doubt = { reason: 'the checker gave up', remedy: 'use more keys or fewer clients', isTolerated: false };
    return { ...rest, ...undecided(anomaly, doubt) };
  }
  if (anomaly !== undefined) return { ...rest, ...failed(anomaly) };
  if (!recorded.isInterrupted) return { ...rest, ...PASSED };
  const unsettled = { kind: 'not settled', detail: 'the last reads had not settled', operations: [] };
  const doubt = { reason: CLIENTS_ENDED.reason, remedy: 'keep their container running', isTolerated: true };
  return { ...rest, ...undecided(unsettled, doubt) };
}

class Aftermath {
  /** With the first reads of the workloads that took over its keys. */
  private readonly history: ClientHistory;
  private readonly keys: readonly KeyHistory[];
  private readonly takeovers = new Map<string | undefined, Cutoff>();

  constructor(
    recorded: ClientHistory,
    private readonly question: HistoryQuestion,
    private readonly circumstances: Circumstances,
    private readonly excuses: Excuses,
  ) {
    const operations = [...recorded.operations];
    for (const key of keyHistoriesOf(recorded)) {
      const heir = heirOf(key, recorded, circumstances);
      if (heir === undefined) continue;
      operations.push({ ...heir.read, phase: 'repeated' });
      this.takeovers.set(key.key, { at: heir.read.start + 1, reason: `the workload ${heir.name} took over its keys` });
    }
    this.history = { ...recorded, operations: operations.sort((a, b) => a.end - b.end) };
    this.keys = keyHistoriesOf(this.history);
  }

  verdict(): Judged {
    const end = this.earlyEnd();
    const ends = this.cutoffsBy(({ key }) => this.takeovers.get(key) ?? end);
    const whole = this.judgeUntil(ends);
    if (whole.anomaly === undefined) return whole;
    const endOf = (key: KeyHistory): number => ends.get(key)?.at ?? Infinity;
    const excused = this.cutoffsBy((key) => this.firstExcusedChange(key, endOf(key)));
    if (excused.size === 0) return whole;
    const before = this.judgeUntil(new Map([...ends, ...excused]));
    const losses = [...excused].flatMap(([key, { at }]) => this.lossBetween(key, at, endOf(key)) ?? []);
    return { ...before, anomaly: before.anomaly ?? losses[0] };
  }

  private earlyEnd(): Cutoff | undefined {
    const { isInterrupted, unfinished, operations } = this.history;
    if (isInterrupted && unfinished === undefined) return CLIENTS_ENDED;
    if (unfinished?.kind !== 'no final read') return undefined;
    const reads = operations.filter((each) => followsWork(each) && isAnsweredRead(each));
    return this.excuses.isTornDown({ from: reads[0]!.start, until: reads.at(-1)!.start }) ? TORN_DOWN : undefined;
  }

  /** A key that was not read before its cutoff has none. */
  private cutoffsBy(cutoffOf: (key: KeyHistory) => Cutoff | undefined): Cutoffs {
    return new Map(
      this.keys.flatMap((key) => {
        const cutoff = cutoffOf(key);
        return cutoff !== undefined && key.latestBefore(cutoff.at).length > 0 ? [[key, cutoff] as const] : [];
      }),
    );
  }

  private firstExcusedChange(key: KeyHistory, until: number): Cutoff | undefined {
    for (const change of key.changes().filter(({ after }) => after.start < until)) {
      const { before, after } = change;
      const isCatchingUp = key.lags(before) && !this.lacksPartOf(after, before) && key.lags(after);
      const reason = isCatchingUp ? undefined : this.excuses.ofChange(key, change);
      if (reason !== undefined && this.anomalyOf(key.work, after) !== undefined) return { at: after.start, reason };
    }
    return undefined;
  }

  /** What the scenario has left of a key must survive later faults too. */
  private lossBetween(key: KeyHistory, from: number, until: number): Anomaly | undefined {
    if (DATA_TYPES[this.history.data].isOpaque) return undefined;
    const changes = key.changes().filter(({ before, after }) => before.start >= from && after.start < until);
    for (const last of key.latestBefore(until)) {
      const change = changes.filter(({ after }) => after.target === last.target).at(-1);
      if (change === undefined || this.excuses.ofChange(key, change) !== undefined) continue;
      const { before, after } = change;
      if (this.excuses.isDisturbed({ from: before.start, until: after.end }) && this.lacksPartOf(last, before))
        return this.anomalyOf([{ ...before, phase: 'first' }], last);
    }
    return undefined;
  }

  private lacksPartOf(read: ClientOperation, earlier: ClientOperation): boolean {
    const known = { first: earlier.result ?? null, acknowledged: [], hasClientReads: false };
    return DATA_TYPES[this.history.data].lags?.(read.result ?? null, known) ?? isEmpty(read);
  }

  /** What the check says of these operations on one key, if `read` is its final read. */
  private anomalyOf(work: readonly ClientOperation[], read: ClientOperation): Anomaly | undefined {
    const operations: ClientOperation[] = [...work, { ...read, phase: 'final' }];
    const { unfinished: _unfinished, ...history } = this.history;
    if (DATA_TYPES[history.data].changesOf !== undefined) return findLostWrites(operations);
    return judgeClientHistory({ ...history, operations }, this.question);
  }

  private judgeUntil(cutoffs: Cutoffs): Judged {
    const endOf = new Map([...cutoffs].map(([{ key }, { at }]) => [key, at]));
    const finalReads = new Set([...cutoffs].flatMap(([key, { at }]) => this.finalReadsBefore(key, at)));
    const operations = this.history.operations.flatMap((each): ClientOperation[] => {
      const at = endOf.get(each.key);
      if (at === undefined) return [each];
      if (each.start >= at) return [];
      return [followsWork(each) ? { ...each, phase: finalReads.has(each) ? 'final' : 'repeated' } : each];
    });
    const { unfinished: _unfinished, settling: _settling, ...unsettled } = this.history;
    const isAllCut = cutoffs.size === this.keys.length;
    const history = { ...(isAllCut ? unsettled : this.history), operations };
    const anomaly = judgeClientHistory(history, this.question);
    return {
      history,
      // Replicas that had no time to settle may differ in what was never acknowledged.
      anomaly: isAllCut && anomaly?.kind === COPIES_DIFFER && !this.hadTime(cutoffs) ? undefined : anomaly,
      earlyEnds: [...new Set([...cutoffs.values()].map(({ reason }) => reason))],
    };
  }

  /** Whether `recover` had passed without a fault before the last reads that count. */
  private hadTime(cutoffs: Cutoffs): boolean {
    return [...cutoffs].every(([key, { at }]) => {
      const until = Math.max(...key.latestBefore(at).map(({ end }) => end));
      const from = until - this.circumstances.source.recoverNs;
      return from >= key.readsSince(0)[0]!.start && !this.excuses.isDisturbed({ from, until });
    });
  }

  /** A replica that has lagged for less than `recover` is left out, if another one had everything at that time. */
  private finalReadsBefore(key: KeyHistory, at: number): ClientOperation[] {
    const reads = key.latestBefore(at);
    const whole = reads.filter((read) => !key.lags(read));
    const mayCatchUp = (read: ClientOperation): boolean =>
      key.lagNsOf(read) < this.circumstances.source.recoverNs
      && whole.some(({ start }) => start >= read.start || !this.excuses.isDisturbed({ from: start, until: read.end }));
    return reads.filter((read) => whole.includes(read) || !mayCatchUp(read));
  }
}

/** The next workload on this key, and its first read. It sends the same reads, or both saw the same new contents. */
function heirOf(
  key: KeyHistory,
  { data }: ClientHistory,
  { otherWorkloads, source: { identity } }: Circumstances,
): { readonly name: string; readonly read: ClientOperation } | undefined {
  const [firstAfterWork] = key.readsSince(0);
  const heirs = otherWorkloads.flatMap(({ history, source }) => {
    const reads = history.operations.filter((each) => each.key === key.key && isAnsweredRead(each));
    const [read] = reads;
    if (history.data !== data || !read || !firstAfterWork || read.start < firstAfterWork.start) return [];
    const theirs = new Set(reads.filter(followsWork).map((each) => key.contentOf(each)));
    const isShared =
      (identity !== undefined && identity === source.identity)
      || key.changes().some(({ after }) => after.end > read.end && !isEmpty(after) && theirs.has(key.contentOf(after)));
    return isShared ? [{ name: history.name, read }] : [];
  });
  return heirs.sort((a, b) => a.read.start - b.read.start)[0];
}
