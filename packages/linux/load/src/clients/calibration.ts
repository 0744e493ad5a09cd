// Proves a workload's operations before the work: one client makes a few changes, and a new session reads them back.

import {
  type ClientOperation,
  DATA_TYPES,
  DECLINED,
  type Invocation,
  changesOf,
  leavesChange,
} from '@netreel/checkers';
import { MICROSECOND, type Operation, RandomStream, type SimTime, writeDuration } from '@netreel/sim';
import { RETRY_NS } from './audit.js';
import type { OperationGenerator } from './generator.js';
import { releaseAfter } from './holder.js';
import { type ClientsPlan, FINAL_READ, type OperationPlan, usesPlaceholder } from './plan.js';
import type { Recorder } from './recorder.js';
import type { ClientRuntime } from './runtime.js';

/** How often each change is made. One would not show an operation that keeps only the first or the last value. */
const ROUNDS = 3;

/** Undefined if all is well. */
type Problem = string | undefined;

/** The work follows even after a problem, since only the judge knows whether a fault has caused that. */
export function* calibrate(
  runtime: ClientRuntime,
  plan: ClientsPlan,
  recorder: Recorder,
  generator: OperationGenerator,
): Operation<void> {
  if (!plan.calibrates) return;
  recordCalibration(runtime, recorder, yield* new Calibration(runtime, plan, recorder, generator).run());
}

export function recordCalibration(runtime: ClientRuntime, recorder: Recorder, problem: Problem): void {
  recorder.calibration = {
    endedAt: runtime.trueNow(),
    exchanges: recorder.exchanges.samples(),
    ...(problem !== undefined && { problem }),
  };
  runtime.scenario?.endCalibration?.();
}

class Calibration {
  private readonly done: ClientOperation[] = [];
  private readonly draws = new RandomStream(0, 'calibration');
  private readonly changes: readonly OperationPlan[];
  private targetIndex = 0;
  private keyIndex = 0;
  private until: SimTime;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly plan: ClientsPlan,
    private readonly recorder: Recorder,
    private readonly generator: OperationGenerator,
  ) {
    const isChange = ({ type, weight }: OperationPlan): boolean =>
      weight > 0 && leavesChange(DATA_TYPES[plan.data], type) && !(plan.group && type === 'leader');
    this.changes = plan.operations.filter(isChange);
    this.until = runtime.now() + plan.recoverNs;
  }

  *run(): Operation<Problem> {
    const { operations, data, recoverNs } = this.plan;
    const { changes } = DATA_TYPES[data];
    const release = operations.find(({ type }) => changes[type]?.undoes);
    if (release !== undefined) return yield* this.handOverLock(release);
    let problem = yield* this.inNewSession((own) => this.makeChanges(own));
    for (const operation of operations) {
      const { type } = operation;
      this.until = this.runtime.now() + recoverNs;
      if (changes[type]?.takes) problem ??= yield* this.inNewSession((own) => this.takeAll(own, operation));
      else if (type === 'read' || type === FINAL_READ)
        problem ??= yield* this.inNewSession((own) => this.readBack(own, operation));
    }
    return problem;
  }

  private *makeChanges(runtime: ClientRuntime): Operation<Problem> {
    const { isOpaque, spansKeys } = DATA_TYPES[this.plan.data];
    for (const change of Array.from({ length: ROUNDS }, () => this.changes).flat()) {
      for (;;) {
        const { outcome, reason } = yield* this.perform(runtime, 1, change, this.draw(change));
        // An account may have run out, and only the user's model knows what its operations may decline.
        const hasWorked = this.done.some((each) => each.type === change.type && each.outcome === 'ok');
        if (outcome === 'ok' || (reason === DECLINED && (hasWorked || isOpaque))) break;
        if (reason === DECLINED && spansKeys) this.keyIndex++;
        if (!(yield* this.mayRetry(runtime))) return this.neverSucceeded();
      }
    }
    return undefined;
  }

  /** One target that shows the changes proves the operations. The check itself judges the others. */
  private *readBack(runtime: ClientRuntime, operation: OperationPlan): Operation<Problem> {
    const { data } = this.plan;
    const { spansKeys, contentOf } = DATA_TYPES[data];
    const { key } = changesOf(data, this.done[0]!)[0]!;
    const invocation = { type: 'read', ...(key !== undefined && { key }) };
    const first = this.recorder.operations.find((each) => each.key === key && each.outcome === 'ok')!;
    const changes = this.done.filter(({ type }) => type !== 'read');
    for (;;) {
      const read = yield* this.perform(runtime, 0, operation, invocation);
      let problem: Problem = this.neverSucceeded();
      if (read.outcome === 'ok') {
        const isUnchanged = spansKeys && contentOf(read.result ?? null) === contentOf(first.result ?? null);
        problem = isUnchanged ? 'the transfers changed no balance' : this.check([first, ...changes], read);
      }
      if (problem === undefined || !(yield* this.mayRetry(runtime))) return problem;
    }
  }

  private *takeAll(runtime: ClientRuntime, take: OperationPlan): Operation<Problem> {
    const takenMax = 4 * this.done.length;
    for (let taken = 0; taken <= takenMax;) {
      const last = yield* this.perform(runtime, 0, take, { type: take.type, key: this.done[0]!.key! });
      if (last.outcome === 'ok' && last.result !== null) {
        taken++;
        continue;
      }
      const problem =
        last.outcome === 'ok' ? this.check(this.recorder.operations.slice(0, -1), last) : this.neverSucceeded();
      if (problem === undefined || !(yield* this.mayRetry(runtime))) return problem;
    }
    return (
      `the queue never became empty; ${take.type} must remove its message, `
      + `and "absent" says what an empty queue answers`
    );
  }

  /** A second client asks for the lock while the first holds it, and must get it afterwards. */
  private *handOverLock(release: OperationPlan): Operation<Problem> {
    const problems: Problem[] = [];
    const isTaken = (): boolean => problems.length > 0 || this.done.some(({ outcome }) => outcome === 'ok');
    const pollNs = Math.max(100 * MICROSECOND, Math.floor((this.plan.holdNs ?? 0) / 4));
    const hold = (runtime: ClientRuntime, client: number) => this.hold(runtime, client, release);
    yield* this.runtime.together(
      [1, 2].map(
        (client) =>
          function* (own) {
            if (client === 2) while (!isTaken()) yield* own.sleep(pollNs);
            problems.push(yield* hold(own, client));
          },
      ),
    );
    const overlap = this.check(this.done);
    return (
      problems.find((each) => each !== undefined)
      ?? (overlap && `${overlap}; "ok" or "declined" must tell a refusal, and the lock must outlast "hold"`)
    );
  }

  private *hold(runtime: ClientRuntime, client: number, release: OperationPlan): Operation<Problem> {
    const acquire = this.changes[0]!;
    for (;;) {
      const done = yield* this.perform(runtime, client, acquire, this.draw(acquire));
      const refusal = this.neverSucceeded();
      if (done.outcome === 'ok') yield* runtime.sleep(this.plan.holdNs ?? 0);
      const owed = releaseAfter(done, release);
      if (owed !== undefined) yield* this.perform(runtime, client, release, owed);
      if (done.outcome === 'ok') return undefined;
      if (!(yield* this.mayRetry(runtime))) return client === 1 ? refusal : `after the first release, ${refusal}`;
    }
  }

  /** What the default check of the data type finds, with `last` as the final read. */
  private check(operations: readonly ClientOperation[], last?: ClientOperation): Problem {
    const { isOpaque, checks } = DATA_TYPES[this.plan.data];
    if (isOpaque) return undefined;
    const history = last === undefined ? operations : [...operations, { ...last, phase: 'final' as const }];
    return Object.values(checks)[0]!(history, { leaseNs: this.plan.leaseNs })?.detail.replace('the final', 'a later');
  }

  private draw(change: OperationPlan): Invocation {
    const key = this.plan.keys[0]!;
    if (change.transport.kind !== 'transaction') return this.generator.draw(this.draws, [change], this.keyIndex);
    return {
      type: change.type,
      statements: [
        ['append', key, this.generator.newValue()],
        ['read', key],
      ],
    };
  }

  private *perform(
    runtime: ClientRuntime,
    client: number,
    operation: OperationPlan,
    invocation: Invocation,
  ): Operation<ClientOperation> {
    const { targets } = this.plan;
    const target = usesPlaceholder(operation, 'target') ? targets[this.targetIndex % targets.length] : undefined;
    // A client's operations never touch in time.
    yield* runtime.sleep(MICROSECOND);
    const ended = yield* this.recorder.perform(
      runtime,
      client,
      { ...invocation, ...(target && { target }) },
      operation,
    );
    const done: ClientOperation = { ...ended, phase: 'calibration' };
    this.done.push(done);
    this.recorder.record(done);
    this.generator.observe(done);
    return done;
  }

  /** Moves on to the next target, and pauses after the last one. False once `recover` is over. */
  private *mayRetry(runtime: ClientRuntime): Operation<boolean> {
    this.targetIndex++;
    if (this.targetIndex % Math.max(1, this.plan.targets.length) !== 0) return true;
    if (runtime.now() >= this.until) return false;
    yield* runtime.sleep(RETRY_NS);
    return true;
  }

  private neverSucceeded(): string {
    const { type, reason = '' } = this.done.at(-1)!;
    return `no ${type} succeeded within ${writeDuration(this.plan.recoverNs)}; the last: ${reason}`;
  }

  /** A task of its own has sessions of its own, which end with it. */
  private *inNewSession(task: (own: ClientRuntime) => Operation<Problem>): Operation<Problem> {
    let problem: Problem;
    const ended = yield* this.runtime.together([
      function* (own) {
        problem = yield* task(own);
      },
    ]);
    return ended === undefined ? problem : `its client was ended: ${ended}`;
  }
}
