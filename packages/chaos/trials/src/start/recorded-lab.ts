// What a `LabProcess` does for recorded runs, and how a copy's history becomes a run.

import { canFork, prepareFork } from '@netreel/guests';
import {
  BufferedHistory,
  type HistoryBatch,
  type Recorder,
  type Simulated,
  type WatchedRun,
  takeMeasures,
} from '@netreel/lab';
import { readStoredScenario } from '@netreel/scenario';
import type { SimTime } from '@netreel/sim';
import { FreeWorkLog, Measuring } from '@netreel/views';
import type { CommitSink, Ending, Scenario, StepResult } from '@netreel/world';
import { cpuMs } from '../cpu-time.js';
import type { Report } from '../job.js';
import { TrialRun } from '../trial.js';
import type { TrialResult } from '../trial-result.js';

/** A scenario as a run's manifest keeps it. */
export interface PortableScenario extends Pick<Scenario, 'name' | 'lab'> {
  /** Carries included files and own checks. Shared folders are named by digest. */
  readonly text: string;
}

export interface RecordedLab {
  /** Runs up to the step with this index, but not beyond `until`. Returns the CPU time that it took. */
  runTo(source: PortableScenario, step: number, until: SimTime): number;
  /** Uses the process up. The scenario must begin with what the lab has done. */
  record(source: PortableScenario): RecordedCopy | undefined;
  /** The history of `record`, piece by piece. */
  nextBatch(): HistoryBatch | 'end';
}

/** A step has functions, which cannot pass between processes. */
export type BareResult = Omit<StepResult, 'step'>;

export interface RecordedCopy
  extends Omit<Simulated, 'results' | 'history'>, Pick<WatchedRun, 'freeWork' | 'measured'> {
  readonly results: readonly BareResult[];
  readonly cpuTimeMs: number;
}

export const bareResultOf = (result: StepResult): BareResult => ({ ...result, ...{ step: undefined } });

/**
 * Asked in a copy whose real processes have ended. A thread that a program has started there may not have worked. Real
 * processes no longer share the pages that they inherited, so a memory limit may have struck too early.
 */
export const isTrustedCopy = (report: Report | Pick<TrialResult, 'caveats'>): boolean =>
  canFork() && ('refused' in report || report.caveats?.some(({ kind }) => kind === 'limit') !== true);

export function recordedLab(): RecordedLab {
  let trial: TrialRun | undefined;
  let history: BufferedHistory;
  let log: FreeWorkLog | undefined;
  /** Set if the nodes are watched. Other measures may differ from run to run, and are taken from the history. */
  let watching: Measuring | undefined;
  let hasFailed = false;
  let batches: HistoryBatch[] | undefined;
  const read = ({ name, text, lab }: PortableScenario): Scenario => ({ ...readStoredScenario(name, text, lab), lab });
  return {
    runTo(source, step, until) {
      const scenario = read(source);
      const since = cpuMs();
      if (trial === undefined) {
        history = new BufferedHistory(scenario.lab);
        const measuring = new Measuring(scenario);
        if (measuring.network.isWanted) watching = measuring;
        const sink: CommitSink = (commit, node) => {
          watching?.tap.see(commit, node);
          history.sink(commit, node);
        };
        // The checks are evaluated from the recorded history.
        trial = new TrialRun({ ...scenario, meanwhile: [], always: [], never: [], sometimes: [] }, { sink });
        watching?.network.watch(trial.maker, trial.world);
        if (measuring.lacksFreeWork) trial.maker.onFreeWork = log = new FreeWorkLog(scenario.lab);
        trial.operator.onResult = undefined;
        // A cold run reports a failure of the simulator.
        trial.maker.onFailure = () => void (hasFailed = true);
      }
      // The wait stands for any next step: none can start sooner.
      trial.replaceSteps([...scenario.steps.slice(0, step), { kind: 'wait', ns: 0, line: 0, title: '' }]);
      trial.runUntil(until, { step, when: () => history.isFull });
      // The CPU time of real processes counts only once they have ended.
      prepareFork();
      return cpuMs() - since;
    },
    record(source) {
      const scenario = read(source);
      const recorded = recordRest(trial!, history, scenario);
      if (hasFailed || recorded === undefined) return undefined;
      if (watching === undefined) return { ...recorded, freeWork: log?.work };
      watching.freeWork = log?.work;
      return { ...recorded, measured: takeMeasures(watching, scenario, trial!.operator.results, recorded.until) };
    },
    nextBatch: () => (batches ??= history.take()).shift() ?? 'end',
  };
}

/** Undefined if the run has to be repeated from cold. */
export function recordRest(trial: TrialRun, history: BufferedHistory, scenario: Scenario): RecordedCopy | undefined {
  trial.replaceSteps(scenario.steps);
  trial.addSteps(scenario.meanwhile ?? []);
  let ending: Ending | undefined;
  while (ending === undefined && !history.isFull) ending = trial.advance();
  const { results, ...lived } = trial.end();
  if (history.isFull || !isTrustedCopy(lived)) return undefined;
  return { ...lived, ending: ending!, results: results.map(bareResultOf), cpuTimeMs: cpuMs() };
}

/** Fetches a copy's history, and returns what fills a run with it. Undefined if the copy has died. */
export async function fetchRun(
  { steps, meanwhile = [] }: Scenario,
  recorded: RecordedCopy,
  nextBatch: () => Promise<HistoryBatch | 'end' | undefined>,
): Promise<((recorder: Recorder) => Promise<WatchedRun>) | undefined> {
  const batches: HistoryBatch[] = [];
  for (let batch; (batch = await nextBatch()) !== 'end'; batches.push(batch)) {
    if (batch === undefined) return undefined;
  }
  const all = [...steps, ...meanwhile];
  return async (recorder) => {
    await recorder.append(batches);
    return { ...recorded, results: recorded.results.map((each) => ({ ...each, step: all[each.index]! })) };
  };
}
