// A scenario in this one process: no server, no other process, as fast as it goes.

import { NodeMaker } from '@netreel/host';
import { CutOffs, labGuests } from '@netreel/guests';
import { type Journal, failureLog } from '@netreel/runtime';
import { type CommitSink, type Ending, type Operator, type Scenario, ScenarioOperator, type StepResult,
  World, sideBySide } from '@netreel/world';
import type { LabSpec, SimTime } from '@netreel/sim';
import { type CaveatGroup, type FaultTally, liveLab } from '@netreel/views';
import { type CpuListener, cpuObserver, reportLoops } from '../busy-program.js';
import type { RealClients } from './real-clients.js';
import { Recorder } from './record.js';

export interface Simulated {
  readonly ending: Ending;
  readonly results: readonly StepResult[];
  readonly until: SimTime;
  readonly windows: number;
  readonly records: number;
  readonly frames: number;
  readonly history: string;
  readonly caveats: readonly CaveatGroup[];
  readonly faults: readonly FaultTally[];
  readonly hasAssertions?: boolean;
}

/** Looks into a run in one process. */
export interface LabObserver {
  readonly committed?: CommitSink | undefined;
  readonly computed?: CpuListener;
  /** Called before the first window. */
  readonly began?: (maker: NodeMaker, world: World) => void;
}

/** Windows between two turns of the event loop, and at first between two appends to the journal. */
const WINDOWS_A_BATCH = 256;
/** An append costs a message and a write for each node, so a long run joins several batches. */
const LONG_RUN = { batches: 64, batchesAnAppend: 32 };

/** Simulates a lab under an operator, to its end. `watch` sees each commit before it is written down; `cutOffs`: of the
 * run whose past this one repeats. */
export async function simulate(lab: LabSpec, operator: Operator, run: string,
  journal: Journal | undefined, watch?: CommitSink, cutOffs = new CutOffs(),
  observer: LabObserver = {}): Promise<Omit<Simulated, 'results'>> {
  const recorder = await Recorder.open(lab, run, journal);
  const lived = await simulateInto(recorder, { lab }, operator, { ...observer, committed: watch }, cutOffs);
  await recorder.close();
  return { ...lived, history: recorder.history() };
}

export async function simulateInto(recorder: Recorder, source: Scenario | { readonly lab: LabSpec }, operator: Operator,
  { committed: watch, computed, began }: LabObserver,
  cutOffs = new CutOffs()): Promise<Omit<Simulated, 'results' | 'history'>> {
  const { lab } = source;
  const observer = cpuObserver(() => liveLab(lab, maker.nodes), 'steps' in source ? source : undefined, computed);
  const maker: NodeMaker = new NodeMaker(labGuests(cutOffs, undefined, observer));
  maker.onFailure = failureLog();
  const sink: CommitSink = watch === undefined ? recorder.sink : (commit, node) => {
    watch(commit, node);
    recorder.sink(commit, node);
  };
  const world = new World(lab, { become: (machine) => maker.become(machine), sink });
  if ('steps' in source) reportLoops(maker, source);
  began?.(maker, world);
  const ending = await recordToEnd(world, operator, recorder);
  maker.close();
  return { ending, until: world.until, windows: world.windows, records: world.recordCount, frames: world.frameCount,
    caveats: recorder.caveats.groups(), faults: recorder.caveats.faults(), hasAssertions: recorder.hasAssertions };
}

/** Runs a world whose commits go to `recorder`. An exception from `beforeWindow` leaves the run unfinished. */
export async function recordToEnd(world: World, operator: Operator, recorder: Recorder, clients?: RealClients,
  beforeWindow?: () => void): Promise<Ending> {
  const operators = clients ? sideBySide(operator, clients, true) : operator;
  let ending: Ending | undefined;
  let windowsLeft = 0;
  const hasRoom = (): boolean => windowsLeft-- > 0 && !recorder.isFull;
  const runsAhead = beforeWindow === undefined ? hasRoom : undefined;
  let before = Promise.resolve();
  let stored = Promise.resolve();
  for (let batch = 0, flushed = -1; ending === undefined; batch++) {
    for (windowsLeft = WINDOWS_A_BATCH; ending === undefined && hasRoom();) {
      beforeWindow?.();
      ending = operators.done() ? 'done' : world.step(operators, clients?.limitAt, runsAhead);
    }
    const isDue = (batch < LONG_RUN.batches || batch - flushed >= LONG_RUN.batchesAnAppend)
      && recorder.isWorthFlushing((batch - flushed) * WINDOWS_A_BATCH);
    if (isDue || ending !== undefined || recorder.isFull || clients !== undefined) {
      // One batch is stored and another one under way while the next is simulated.
      await before;
      before = stored;
      stored = recorder.flush();
      flushed = batch;
      // What goes wrong is told where it is waited for.
      stored.catch(() => undefined);
    }
    // Sent before the next windows keep this process busy.
    await new Promise((resolve) => { setImmediate(resolve); });
    if (!clients?.isOpen) continue;
    await Promise.all([before, stored]);
    await clients.rest(ending !== undefined);
    ending = undefined;
  }
  await before;
  await stored;
  return ending;
}

/** Runs a scenario; `onResult` is called with each step as it ends. */
export async function runEmbedded(scenario: Scenario, run: string, journal: Journal | undefined,
  onResult: (result: StepResult) => void, observer?: LabObserver): Promise<Simulated> {
  const recorder = await Recorder.open(scenario.lab, run, journal);
  const lived = await runInto(recorder, scenario, onResult, observer);
  await recorder.close();
  return { ...lived, history: recorder.history() };
}

/** The same with a recorder that is open. */
export async function runInto(recorder: Recorder, scenario: Scenario, onResult: (result: StepResult) => void,
  observer: LabObserver = {}): Promise<Omit<Simulated, 'history'>> {
  const operator = new ScenarioOperator(scenario);
  operator.onResult = onResult;
  const lived = await simulateInto(recorder, scenario, operator, observer);
  operator.abandon(lived.until);
  return { ...lived, results: operator.results };
}
