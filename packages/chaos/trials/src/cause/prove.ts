// Runs the repetitions that the experiment asks for: in this thread and within a budget, or from a shared start.

import { findMechanisms } from '@netreel/lab';
import { type ExplainedCheck, faultIdOf, jsonOfMechanism } from '@netreel/views';
import type { Scenario } from '@netreel/world';
import { threadCpuMs } from '../cpu-time.js';
import { type Failed, type Tested, experiment } from './experiment.js';
import { type RepeatedRun, repeat, trialOf } from './repeat.js';
import { SharedSetUp } from './shared-set-up.js';

export interface Proof {
  /** By the place of the failed check: the keys that its JSON gains. Absent or empty where nothing is known. */
  readonly explained: readonly ExplainedCheck[];
  /** The budget has ended the experiment. */
  readonly isCutShort: boolean;
}

export interface Budget {
  /** The CPU time that all repetitions may take. */
  readonly cpuMs: number;
  /** How long the run itself took. */
  readonly runWallMs: number;
}

/** The CPU time of real programs counts only once they have ended, so the wall clock is a second limit. */
const WALL_PER_CPU = 3;
const LOOK_EVERY_MS = 100;
/** Beside one for each fault: the control, and those without any fault and without bugs. */
const FIXED_REPETITIONS = 3;
/** A shorter run is repeated sooner than another process starts. */
const SHARED_FROM_MS = 3_000;

/** The seed of such a run does not repeat it. */
const isMeasured = ({ lab }: Scenario): boolean => lab.computing !== undefined;
const NO_PROOF: Proof = { explained: [], isCutShort: false };

export function proveCauses(run: RepeatedRun, failed: readonly Failed[], budget?: Budget): Proof {
  const { scenario } = run;
  const { cpuMs = Infinity, runWallMs = 0 } = budget ?? {};
  if (isMeasured(scenario)) return NO_PROOF;
  if (runWallMs >= cpuMs * WALL_PER_CPU) return { explained: [], isCutShort: true };
  const spentMs = stopwatch();
  const faults = [...scenario.steps, ...(scenario.meanwhile ?? [])].filter(({ kind }) => kind === 'fault');
  const asking = experiment(scenario, failed);
  let step = asking.next();
  // A control that takes more than its share shows that the budget will not do.
  for (let limitMs = cpuMs / (faults.length + FIXED_REPETITIONS); step.done !== true; limitMs = cpuMs)
    step = asking.next(repeat(run, step.value, () => spentMs() >= limitMs));
  return withMechanisms(run, step.value);
}

/** Without a budget. The repetitions of a long run share what precedes its first fault. `text` is its file's. */
export async function proveCausesFully(run: RepeatedRun, text: string, failed: readonly Failed[]): Promise<Proof> {
  if (isMeasured(run.scenario)) return NO_PROOF;
  const spentMs = stopwatch();
  const asking = experiment(run.scenario, failed);
  let step = asking.next();
  let shared: SharedSetUp | undefined;
  try {
    for (let isControl = true; step.done !== true; isControl = false) {
      const repetition = (await shared?.repeat(step.value)) ?? repeat(run, step.value);
      if (isControl && spentMs() >= SHARED_FROM_MS) shared = new SharedSetUp(run, text);
      step = asking.next(repetition);
    }
  } finally {
    await shared?.end();
  }
  return withMechanisms(run, step.value);
}

/** Takes one more repetition, which watches the packets. */
function withMechanisms(run: RepeatedRun, { causes, isCutShort, reproduced, results }: Tested): Proof {
  const proved = reproduced.flatMap((check, place) => (check && causes[place] ? check : []));
  const faults = causes.flatMap((cause) => cause?.suspects ?? []).filter(({ kind }) => kind === 'fault');
  const isHarmless = (rule: string): boolean => {
    const tested = faults.filter(({ id }) => id === faultIdOf(rule));
    return tested.length > 0 && tested.every(({ sets }) => sets.length === 0);
  };
  const mechanisms = findMechanisms(proved, { scenario: run.scenario, results, isHarmless }, () => trialOf(run, {}));
  const explained = causes.map((cause, place) => {
    const found = mechanisms[proved.indexOf(reproduced[place]!)];
    return { ...(cause && { cause }), ...(found && { mechanism: jsonOfMechanism(found) }) };
  });
  return { explained, isCutShort };
}

function stopwatch(): () => number {
  const [cpuFromMs, wallFromMs] = [threadCpuMs(), performance.now()];
  let [lookedMs, spentMs] = [wallFromMs, 0];
  return () => {
    const nowMs = performance.now();
    if (nowMs - lookedMs < LOOK_EVERY_MS) return spentMs;
    lookedMs = nowMs;
    return (spentMs = Math.max(threadCpuMs() - cpuFromMs, (nowMs - wallFromMs) / WALL_PER_CPU));
  };
}
