// The checks of one workload while its lab lives on, as a test needs them.

import { type WorkloadVerdict, describeToleratedLoss } from '@netreel/checkers';
import { type StepResult, complaintsAbout } from '@netreel/world';
import { type CheckOutcome, nameOf } from '../outcome.js';
import { type DoubtedRun, withDoubts } from './doubts.js';
import { evaluateAvailability } from './evaluate-availability.js';
import { commandCaveats, evaluateCommands } from './evaluate-commands.js';
import { evaluateWorkloads } from './evaluate-workloads.js';
import { faultSpansOf, gapsOf } from './workload-evidence.js';
import { workloadVerdictOf } from './workload-verdict.js';

export interface EvaluatedWorkload {
  /** Those that a scenario has for it. The one that says most about a failure comes first. */
  readonly checks: readonly CheckOutcome[];
  /** Of a workload that has left a history. */
  readonly judged: WorkloadVerdict | undefined;
  /** What the checks leave open. */
  readonly gaps: readonly string[];
}

/** `own` is one of the run's results. The scenario's `availability` concerns it alone. */
export function evaluateWorkload(own: StepResult, run: DoubtedRun): EvaluatedWorkload {
  // Checks find their workload by its name, which an earlier one may have too.
  const results = [own, ...run.results.filter((each) => each !== own)];
  const complaints = complaintsAbout({}, own);
  const ofStep = { name: `step ${own.index + 1}: ${nameOf(own)}`, held: complaints.length === 0 };
  const others = [
    ...evaluateWorkloads(run.scenario, results, own.step),
    ...evaluateCommands(results, own),
    ...evaluateAvailability(run.scenario, results),
  ];
  const [step, ...doubted] = withDoubts([{ ...ofStep, detail: complaints.join('; ') }, ...others], { ...run, results });
  const checks = doubted.slice(0, others.length);
  checks.splice(ofStep.held ? checks.length : 0, 0, { ...step!, name: nameOf(own) });
  const judged = workloadVerdictOf(own, results);
  const tolerated = judged?.verdict === 'passed' ? describeToleratedLoss(judged.toleratedLoss) : undefined;
  const gaps = judged ? gapsOf(judged, faultSpansOf(judged.history, results)).concat(tolerated ?? []) : [];
  return { checks, judged, gaps: [...gaps, ...commandCaveats([own]).map(({ detail }) => detail)] };
}
