// Empties the queues before and after the clients' work. A dequeue destroys what it shows, so there is none in between.

import { MICROSECOND, type Operation, SECOND, type SimTime, formatTime, writeDuration } from '@netreel/sim';
import { type ClientOperation, DECLINED, type Settling, type Unfinished } from '@netreel/checkers';
import { LATE } from '../reasons.js';
import { shortened } from './answer.js';
import { RETRY_NS, unanswered } from './audit.js';
import type { LastReads } from './ending.js';
import { RECHECK_MIN_NS } from './final-reads.js';
import { type ClientsPlan, type OperationPlan, usesPlaceholder } from './plan.js';
import type { Recorder } from './recorder.js';
import type { ClientRuntime } from './runtime.js';

/** A message that comes out so often in one drain is not being removed. */
const REPEATS_MAX = 20;
/** The final drain takes no more messages than so many beyond those that the clients sent. */
const SURPLUS_MAX = 10_000;

const isAnswered = ({ outcome }: ClientOperation): boolean => outcome === 'ok';

/** One queue as one target shows it. */
interface Copy {
  readonly key: string;
  readonly target?: string;
}

export class Drain implements LastReads {
  /** Set if every queue was found empty in the end. */
  settling: Settling | undefined;
  private readonly copies: readonly Copy[];
  /** The dequeue that ended each copy's latest pass. They are not recorded yet. */
  private readonly latest = new Map<Copy, ClientOperation>();
  /** How often each message has come out in this drain. */
  private readonly counts = new Map<string, number>();
  private phase: 'first' | 'final' = 'first';
  /** When the latest message came out, or the drain began. */
  private takenAt: SimTime = 0;
  /** The time that was spent on taking new messages, which no limit counts. */
  private busyNs = 0;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly plan: ClientsPlan,
    private readonly take: OperationPlan,
    private readonly recorder: Recorder,
  ) {
    const targets = usesPlaceholder(take, 'target') ? plan.targets : [];
    this.copies = plan.keys.flatMap((key) =>
      targets.length > 0 ? targets.map((target) => ({ key, target })) : { key },
    );
  }

  get operations(): ClientOperation[] {
    return [...this.latest.values()].map((last) => ({ ...last, phase: this.phase }));
  }

  /** Also waits for a system that is still starting. Returns why the workload cannot go on. */
  *readFirst(): Operation<Unfinished | undefined> {
    const { runtime, plan } = this;
    for (const until = runtime.now() + plan.recoverNs; ; yield* runtime.sleep(RETRY_NS)) {
      const endless = yield* this.pass();
      if (endless !== undefined) return endless;
      const silent = this.silentQueue();
      if (silent === undefined) break;
      if (runtime.now() >= until + this.busyNs) return unanswered('first', silent, plan);
    }
    for (const last of this.operations) this.recorder.record(last);
    this.latest.clear();
    return undefined;
  }

  // oxlint-disable-next-line require-yield
  *readInterim(): Operation<Unfinished> {
    return {
      kind: 'no final read',
      detail: 'later steps ended the clients or the servers, so the queue could not be drained',
    };
  }

  /** Dequeues until all copies have been empty for `settle`. A silent target gets `recover` to answer. */
  *settle(report: () => void): Operation<Unfinished | undefined> {
    const { runtime, plan } = this;
    const { recoverNs, settleNs = 0 } = plan;
    const beganAt = runtime.now();
    [this.phase, this.takenAt, this.busyNs] = ['final', beganAt, 0];
    this.counts.clear();
    const heard = new Set<Copy>();
    for (let wholeAt = beganAt, quiet = { at: beganAt, since: runtime.trueNow() }; ;) {
      const [passAt, trueAt] = [runtime.now(), runtime.trueNow()];
      const endless = yield* this.pass();
      if (endless !== undefined) return this.giveUp(endless);
      const lasts = [...this.latest.values()];
      const heardBefore = heard.size;
      for (const [copy, last] of this.latest) if (isAnswered(last)) heard.add(copy);
      const hasNews = this.takenAt > passAt || heard.size > heardBefore;
      if (hasNews && this.silentQueue() === undefined) report();
      if (this.takenAt > passAt) quiet = { at: runtime.now(), since: runtime.trueNow() };
      else if (heard.size > heardBefore) quiet = { at: passAt, since: trueAt };
      const isWhole = lasts.every((last) => isAnswered(last) || last.reason === DECLINED);
      if (isWhole) wholeAt = runtime.now();
      const waitedNs = runtime.now() - beganAt;
      const isLate = waitedNs - this.busyNs >= recoverNs + 2 * settleNs;
      if (isWhole || isLate || runtime.now() >= wholeAt + recoverNs) {
        const silent = this.silentQueue();
        if (silent !== undefined) return this.giveUp(unanswered('final', silent, plan));
        if (settleNs === 0 || passAt >= quiet.at + settleNs) {
          this.settling = { unchangedSince: quiet.since };
          return undefined;
        }
        if (isLate) return this.giveUp(unsettled(waitedNs, quiet.since));
      }
      const gapNs = RECHECK_MIN_NS + Math.floor(Math.max(0, passAt - quiet.at) / 2);
      const leftNs = quiet.at + settleNs - runtime.now();
      yield* runtime.sleep(isWhole ? Math.max(MICROSECOND, Math.min(gapNs, leftNs)) : gapNs);
    }
  }

  /** Dequeues from each copy until it is empty or gives no answer. Returns why that never happens. */
  private *pass(): Operation<Unfinished | undefined> {
    const { runtime, recorder, latest, phase } = this;
    const countMax = recorder.operations.filter((each) => each.phase === undefined).length + SURPLUS_MAX;
    const silences = new Map<string | undefined, number>();
    for (const copy of this.copies) {
      const replaced = latest.get(copy);
      if (replaced !== undefined) recorder.record({ ...replaced, phase: phase === 'first' ? phase : 'repeated' });
      latest.delete(copy);
      // A target that is silent twice in a row is not asked for the remaining queues.
      while (!latest.has(copy) && silences.get(copy.target) !== 2) {
        const startedAt = runtime.now();
        const done = yield* recorder.perform(runtime, 0, { type: this.take.type, ...copy });
        silences.set(copy.target, done.reason === LATE ? (silences.get(copy.target) ?? 0) + 1 : 0);
        const message = JSON.stringify(done.result ?? null);
        if (isAnswered(done) && message !== 'null') recorder.record({ ...done, phase });
        else latest.set(copy, done);
        if (message === 'null') continue;
        const count = (this.counts.get(copy.key + message) ?? 0) + 1;
        this.counts.set(copy.key + message, count);
        this.takenAt = runtime.now();
        if (count === 1) this.busyNs += runtime.now() - startedAt;
        if (count >= REPEATS_MAX) return repeating(phase, message);
        if (this.counts.size > countMax)
          return { kind: 'not settled', detail: `the ${phase} drain took ${countMax} messages, and more came` };
      }
    }
    return undefined;
  }

  /** A dequeue of a queue that no target has shown in the latest pass. */
  private silentQueue(): ClientOperation | undefined {
    const lasts = [...this.latest.values()];
    const answered = new Set(lasts.filter(isAnswered).map(({ key }) => key));
    return lasts.filter(({ key }) => !answered.has(key)).at(-1);
  }

  /** A queue that was empty only for a while does not show that its other messages are lost. */
  private giveUp(why: Unfinished): Unfinished {
    for (const last of this.latest.values()) this.recorder.record({ ...last, phase: 'repeated' });
    this.latest.clear();
    return why;
  }
}

const unsettled = (waitedNs: number, changedAt: SimTime): Unfinished => ({
  kind: 'not settled',
  detail:
    `the queue did not stay empty in ${writeDuration(waitedNs - (waitedNs % SECOND))} of draining; `
    + `it last changed at ${formatTime(changedAt)}`,
});

const repeating = (phase: string, message: string): Unfinished => ({
  kind: phase === 'first' ? 'unreadable answer' : 'not settled',
  detail:
    `dequeue returned ${shortened(message)} ${REPEATS_MAX} `
    + `times in the ${phase} drain; it must remove its message, and "absent" says what an empty queue answers`,
});
