// The checks of one workload while its lab lives on, as a test needs them.

import { type WorkloadVerdict, describeToleratedLoss } from '@netreel/checkers';
import type { StepResult } from '@netreel/world';
import type { Check } from '@netreel/views';
import { stepNameOf } from '../outcome.js';
import type { DoubtedRun } from './doubts.js';
import { commandCaveats } from './evaluate-commands.js';
import { failureCauseOf } from './evaluate-workloads.js';
import { evaluate } from './evaluate.js';
import { faultSpansOf, gapsOf } from './workload-evidence.js';
import { workloadVerdictOf } from './workload-verdict.js';

export interface EvaluatedWorkload {
  /** Those that a scenario has for it. The one that says most about a failure comes first. */
  readonly checks: readonly Check[];
  /** Of a workload that has left a history. */
  readonly judged: WorkloadVerdict | undefined;
  /** What the checks leave open. */
  readonly gaps: readonly string[];
}

/** `own` is one of the run's results. The scenario's `availability` concerns it alone. */
export function evaluateWorkload(own: StepResult, run: DoubtedRun): EvaluatedWorkload {
  // Checks find their workload by its name, which an earlier one may have too.
  const results = [own, ...run.results.filter((each) => each !== own)];
  const [step, ...others] = evaluate(run.scenario, { ...run, results, only: [own] });
  const checks = others.filter(({ subject }) => 'workload' in subject);
  // A test does not number its steps.
  const subject = { kind: 'run', rule: stepNameOf(own) } as const;
  checks.splice(failureCauseOf(step!) === undefined ? checks.length : 0, 0, { ...step!, subject });
  const judged = workloadVerdictOf(own, results);
  const tolerated = judged?.verdict === 'passed' ? describeToleratedLoss(judged.toleratedLoss) : undefined;
  const gaps = judged ? gapsOf(judged, faultSpansOf(judged.history, results)).concat(tolerated ?? []) : [];
  return { checks, judged, gaps: [...gaps, ...commandCaveats([own]).map(({ detail }) => detail)] };
}
