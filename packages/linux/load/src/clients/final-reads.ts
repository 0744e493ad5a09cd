// Reads every copy until the cluster has settled: all copies agree, have what was acknowledged, and stay the same.

import { MILLISECOND, type Operation, SECOND, type SimTime, formatTime, writeDuration } from '@netreel/sim';
import {
  type ClientOperation,
  DATA_TYPES,
  DECLINED,
  type Settling,
  type Unfinished,
  byKey,
  changesOf,
} from '@netreel/checkers';
import { type Audit, type Key, RETRY_NS, unanswered } from './audit.js';
import type { LastReads } from './ending.js';
import type { ClientsPlan } from './plan.js';
import type { Recorder } from './recorder.js';
import type { ClientRuntime } from './runtime.js';

/**
 * Copies that agree are read again after this, plus half of the time that they have been the same. The gaps are no
 * multiples of a round period, so a copy that flaps is not always read in the same phase.
 */
export const RECHECK_MIN_NS = 1100 * MILLISECOND;

const isAnswered = ({ outcome }: ClientOperation): boolean => outcome === 'ok';

export class FinalReads implements LastReads {
  /** Set once every key has been answered in `settle`. */
  settling: Settling | undefined;
  /** By key: the reads of the latest pass in which a target answered. They are not recorded yet. */
  private readonly latest = new Map<Key, readonly ClientOperation[]>();
  /** By key: a read of its latest pass, if no target answered in that. */
  private readonly unanswered = new Map<Key, ClientOperation>();
  /** By key and target: what it last returned. */
  private readonly contents = new Map<string, string>();
  /** The first read that showed the latest change of a copy. */
  private lastChange: ClientOperation | undefined;
  private wasUpToDate = false;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly plan: ClientsPlan,
    private readonly audit: Audit,
    private readonly recorder: Recorder,
  ) {}

  get operations(): ClientOperation[] {
    return [...this.latest.values()].flat().map((read) => ({ ...read, phase: 'final' }));
  }

  /** Whether the targets that have answered return different contents. */
  get differ(): boolean {
    const { contentOf } = DATA_TYPES[this.plan.data];
    return [...this.latest.values()].some(
      (reads) => new Set(reads.filter(isAnswered).map(({ result = null }) => contentOf(result))).size > 1,
    );
  }

  /**
   * Reads until a target answers for each key and none lags, or until `isOver`. These reads count if no later ones can
   * be made. Returns what `settle` does.
   */
  *readInterim(isOver: () => boolean): Operation<Unfinished | undefined> {
    const beganAt = this.runtime.now();
    const until = beganAt + this.plan.recoverNs;
    for (let open = this.audit.keys; ;) {
      yield* this.pass(open);
      open = this.audit.finalRead !== this.audit.read && this.differ ? open : this.behind(open);
      this.wasUpToDate = open.length === 0;
      if (open.length === 0 || this.runtime.now() >= until || isOver()) return this.silence();
      yield* this.pause(beganAt, until);
    }
  }

  *readAgain(): Operation<Unfinished | undefined> {
    yield* this.pass(this.audit.keys);
    return this.latest.size < this.audit.keys.length ? this.silence() : undefined;
  }

  /**
   * Waits `recover` at most for silent and lagging copies, and until all stay the same for `settle`. `prepare` runs
   * before each pass within `recover`. Returns why the reads are no evidence.
   */
  *settle(report: () => void, prepare?: () => Operation<void>): Operation<Unfinished | undefined> {
    const { runtime, plan } = this;
    const beganAt = runtime.now();
    const settleNs = plan.settleNs ?? 0;
    // A copy may change a last time at the end of `recover`, and a failover that has begun then may take `settle`.
    const limit = beganAt + plan.recoverNs + 2 * settleNs;
    this.contents.clear();
    this.settling = undefined;
    let isAsked = false;
    for (let changedAt = beganAt, wholeAt = beganAt, answeredAt = beganAt; ;) {
      if (prepare !== undefined && runtime.now() <= beganAt + plan.recoverNs) yield* prepare();
      const passAt = runtime.now();
      const hasChanged = yield* this.pass(this.audit.keys);
      if (hasChanged) changedAt = runtime.now();
      const [isWhole, isAnswering] = [this.isWhole(), this.unanswered.size === 0];
      const isLastPass = isWhole && settleNs === 0;
      if (this.hasCaughtUp() && (hasChanged || isAsked) && !isLastPass) report();
      // A late mishap gets as long to pass as an early one.
      const recoverUntil = isAnswering ? Math.min(wholeAt + plan.recoverNs, limit) : answeredAt + plan.recoverNs;
      if (!isWhole && runtime.now() < recoverUntil) yield* this.pause(recoverUntil - plan.recoverNs, recoverUntil);
      else if (!isAnswering) return this.giveUp();
      else {
        const isStable = settleNs === 0 || passAt >= changedAt + settleNs;
        if (isStable || passAt >= limit) {
          this.settling = { unchangedSince: this.lastChange!.start };
          return isStable ? undefined : this.unsettled(runtime.now() - beganAt);
        }
        const leftNs = Math.min(changedAt + settleNs, limit) - runtime.now();
        const gapNs = RECHECK_MIN_NS + Math.floor(Math.max(0, passAt - changedAt) / 2);
        isAsked = yield* this.rest(Math.max(0, Math.min(leftNs, gapNs)));
      }
      if (isWhole) wholeAt = runtime.now();
      if (isAnswering) answeredAt = runtime.now();
    }
  }

  /** The last answers of a cluster that has fallen silent say nothing of its end. */
  private giveUp(): Unfinished | undefined {
    for (const key of this.unanswered.keys()) {
      for (const read of this.latest.get(key) ?? []) this.recorder.record({ ...read, phase: 'repeated' });
      this.latest.delete(key);
    }
    return this.silence();
  }

  /** Returns whether a copy has changed, or has answered for the first time. */
  private *pass(keys: readonly Key[]): Operation<boolean> {
    const { recorder, contents } = this;
    const before = this.lastChange;
    for (const [key, reads] of yield* this.audit.readAll(keys)) {
      const answered = reads.filter(isAnswered);
      const replaced = answered.length > 0 ? (this.latest.get(key) ?? []) : reads;
      if (!recorder.isFull) for (const read of replaced) recorder.record({ ...read, phase: 'repeated' });
      if (answered.length > 0) {
        this.latest.set(key, reads);
        this.unanswered.delete(key);
      } else this.unanswered.set(key, reads.at(-1) ?? [...this.unanswered.values()].at(-1)!);
      for (const read of answered) {
        const [copy, content] = [`${key} ${read.target}`, DATA_TYPES[this.plan.data].contentOf(read.result ?? null)];
        if (contents.get(copy) !== content) this.lastChange = read;
        contents.set(copy, content);
      }
    }
    return this.lastChange !== before;
  }

  /** Whether, at some time since the work, every key was answered and no copy lagged. */
  private hasCaughtUp(): boolean {
    this.wasUpToDate ||= this.behind(this.audit.keys).length === 0;
    return this.wasUpToDate;
  }

  private isWhole(): boolean {
    if (this.behind(this.audit.keys).length > 0) return false;
    const isSilent = (read: ClientOperation): boolean => !isAnswered(read) && read.reason !== DECLINED;
    return this.plan.mayForget === true || !(this.differ || [...this.latest.values()].flat().some(isSilent));
  }

  /** The keys that no target has answered, or of which waiting may still bring a copy up to date. */
  private behind(keys: readonly Key[]): Key[] {
    const { data } = this.plan;
    const { lags } = DATA_TYPES[data];
    const answered = this.recorder.operations
      .filter(isAnswered)
      .flatMap((each) => (each.type === 'read' ? [each] : changesOf(data, each)));
    const histories = new Map(byKey(answered).map((done) => [done[0]!.key, done]));
    return keys.filter((key) => {
      if (this.unanswered.has(key)) return true;
      if (this.plan.mayForget || lags === undefined) return false;
      const done = histories.get(key) ?? [];
      const known = {
        first: done.find(({ phase }) => phase === 'first')?.result ?? null,
        acknowledged: done.filter(({ type }) => type !== 'read'),
        hasClientReads: this.audit.read.weight > 0,
      };
      return this.latest.get(key)!.some((read) => isAnswered(read) && lags(read.result ?? null, known));
    });
  }

  /** Returns true, and early, if a test asks for reads meanwhile. */
  private *rest(ns: number): Operation<boolean> {
    const { runtime, plan } = this;
    if (plan.link !== undefined && runtime.scenario) return (yield* runtime.scenario.awaitOrder(ns)) !== undefined;
    yield* runtime.sleep(ns);
    return false;
  }

  /** The passes become rarer while they wait, as for a job that is delivered again after minutes. */
  private pause(beganAt: SimTime, until: SimTime): Operation<void> {
    const now = this.runtime.now();
    return this.runtime.sleep(Math.max(RETRY_NS, Math.min(Math.floor((now - beganAt) / 4), until - now)));
  }

  private silence(): Unfinished | undefined {
    const read = [...this.unanswered.values()].at(-1);
    return read && unanswered('final', read, this.plan);
  }

  private unsettled(waitedNs: number): Unfinished {
    const { target, key, start } = this.lastChange!;
    const copy = `${this.plan.keys.length > 1 && key ? `key ${key}` : 'the copy'}${target ? ` on ${target}` : ''}`;
    const detail =
      `the copies still changed after ${writeDuration(waitedNs - (waitedNs % SECOND))} of final reads; `
      + `${copy} was different at ${formatTime(start)}`;
    return { kind: 'not settled', detail };
  }
}
