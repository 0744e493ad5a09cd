// What follows the clients' work: the wait for the scenario's end and for its faults, and the final reads.

import { MINUTE, NEVER, type Operation } from '@netreel/sim';
import type { ClientHistory, ClientOperation, Settling, Unfinished } from '@netreel/checkers';
import { RETRY_NS } from './audit.js';
import type { ClientsPlan } from './plan.js';
import type { Recorder } from './recorder.js';
import type { ClientRuntime, ScenarioLink } from './runtime.js';

/** Final reads do not wait for a fault that lasts longer than this. */
const HEALING_MAX_NS = 5 * MINUTE;

/** What client 0 does after the work. A method that returns something says why that is no evidence. */
export interface LastReads {
  /** The latest ones, which are not recorded yet. */
  readonly operations: readonly ClientOperation[];
  readonly settling: Settling | undefined;
  /** Right after the work, while the scenario goes on. */
  readInterim(isOver: () => boolean): Operation<Unfinished | undefined>;
  /** Between two later steps. Absent if a read changes the data. */
  readAgain?(): Operation<Unfinished | undefined>;
  /** `report` is called after each pass whose reads should count if the clients are ended. */
  settle(report: () => void, prepare?: () => Operation<void>): Operation<Unfinished | undefined>;
}

/** The clients of a workload. A method that returns something says why the workload cannot go on. */
export interface Workers {
  /** Absent if there is nothing to read or to drain. */
  readonly finalReads: LastReads | undefined;
  /** Makes the first reads, and does the work. */
  work(): Operation<Unfinished | undefined>;
  /** Tries on until a change has been acknowledged, for `recover` at most, or until `isOver`. */
  insistOnChange?(isOver: () => boolean): Operation<Unfinished | undefined>;
  /** Runs before each pass of the final reads. */
  readonly prepare?: () => Operation<void>;
  history(unfinished: Unfinished | undefined): ClientHistory;
}

/** The longest time after the scenario's end: the first reads may have begun late, and a change may be missing. */
export const finalReadsNsOf = ({ recoverNs, settleNs = 0, holdNs = 0, calibrates }: ClientsPlan): number =>
  2 * HEALING_MAX_NS + (calibrates ? 7 : 4) * recoverNs + 2 * (settleNs + holdNs);

export function* runToEnd(
  runtime: ClientRuntime,
  workers: Workers,
  recorder: Recorder,
  { link }: ClientsPlan,
): Operation<ClientHistory> {
  const failure = yield* workers.work();
  if (failure !== undefined) return workers.history(failure);
  const { scenario } = runtime;
  const ending = new Ending(runtime, workers, recorder);
  if (scenario !== undefined) yield* link === undefined ? ending.awaitLastStep(scenario) : ending.serveOrders(scenario);
  return workers.history(yield* ending.settle());
}

class Ending {
  constructor(
    private readonly runtime: ClientRuntime,
    private readonly workers: Workers,
    private readonly recorder: Recorder,
  ) {}

  /** Reads once after the work, and again between the later steps of a scenario. */
  *awaitLastStep(scenario: ScenarioLink): Operation<void> {
    const { workers } = this;
    const { finalReads } = workers;
    yield* awaitHealing(this.runtime, function* () {
      if ((yield* scenario.awaitOrder(RETRY_NS)) === 'read') yield* finalReads?.readAgain?.() ?? [];
    });
    if (scenario.isOver()) return;
    const idle = workers.insistOnChange && (yield* workers.insistOnChange(scenario.isOver));
    const unfinished = idle ?? (finalReads && (yield* finalReads.readInterim(scenario.isOver)));
    if (!scenario.isOver()) this.report(unfinished);
    while (!scenario.isOver()) {
      const order = yield* scenario.awaitOrder(NEVER);
      if (order === 'read' && idle === undefined) yield* this.readAgain();
    }
  }

  /** A test has no known last step, so its clients settle at once, and again on order. They end with the lab. */
  *serveOrders(test: ScenarioLink): Operation<never> {
    for (;;) {
      this.report(yield* this.settle(() => this.serveOneRead(test)), true);
      yield* this.runtime.closeSessions?.() ?? [];
      while ((yield* test.awaitOrder(NEVER)) === 'read') {
        yield* this.readAgain();
        yield* this.runtime.closeSessions?.() ?? [];
      }
    }
  }

  *settle(duringFaults?: () => Operation<void>): Operation<Unfinished | undefined> {
    const { workers } = this;
    yield* awaitHealing(this.runtime, duringFaults);
    const idle = workers.insistOnChange && (yield* workers.insistOnChange(() => false));
    return idle ?? (workers.finalReads && (yield* workers.finalReads.settle(() => this.report(), workers.prepare)));
  }

  private *serveOneRead(test: ScenarioLink): Operation<void> {
    if ((yield* test.awaitOrder(RETRY_NS)) === 'read') yield* this.readAgain();
  }

  private *readAgain(): Operation<void> {
    const { finalReads } = this.workers;
    if (finalReads?.readAgain !== undefined) this.report(yield* finalReads.readAgain());
  }

  private report(unfinished?: Unfinished, endsFinalReads?: true): void {
    const { runtime, workers, recorder } = this;
    runtime.scenario?.keepInterim({
      ...workers.history(unfinished),
      ...recorder.nextPart(workers.finalReads),
      ...(endsFinalReads && { endsFinalReads }),
    });
  }
}

/** A final read during a fault could miss what the fault's end destroys. */
function* awaitHealing(runtime: ClientRuntime, pause = () => runtime.sleep(RETRY_NS)): Operation<void> {
  const limit = runtime.trueNow() + HEALING_MAX_NS;
  while (runtime.faultEnds().some((end) => end <= limit) && runtime.trueNow() <= limit) {
    yield* pause();
  }
}
