// Whether the histories of workloads with operations pass their checks.

import { EXIT, UserError } from '@netreel/errors';
import { ownModel } from '@netreel/scenario';
import { type Anomaly, judgeClientHistory, readClientHistory } from '@netreel/views';
import type { Scenario, StepResult, WorkloadCheck } from '@netreel/world';
import type { CheckOutcome } from '../outcome.js';

/** One check for each such workload. It fails if the workload left no history. */
export function evaluateWorkloads(scenario: Scenario, results: readonly StepResult[]): CheckOutcome[] {
  return [...scenario.steps, ...scenario.meanwhile ?? []].flatMap((step): CheckOutcome[] => {
    const workload = step.kind === 'command' ? step.workload : undefined;
    if (workload?.check === undefined) return [];
    const name = `${workload.check.name} of ${workload.name}`;
    const result = results.find(({ step: each }) => each.kind === 'command' && each.workload?.name === workload.name);
    const anomaly = anomalyIn(result, workload.check);
    if (anomaly === undefined) return [{ name, held: true, detail: '' }];
    const at = anomaly.operations.find(({ isWrong }) => isWrong)?.end ?? result?.endedAt;
    return [{ name, held: false, detail: `${anomaly.kind}: ${anomaly.detail}`, ...(at === undefined ? {} : { at }),
      ...(anomaly.operations.length === 0 ? {} : { anomaly }) }];
  });
}

function anomalyIn(result: StepResult | undefined, { name, model, total }: WorkloadCheck): Anomaly | undefined {
  const history = readClientHistory(result?.stdout ?? '');
  if (history === undefined) {
    const why = result === undefined || result.exit < 0 ? 'did not come to their end'
      : `ended with exit status ${result.exit}`;
    return { kind: 'no history', detail: `the workload's clients ${why}`, operations: [] };
  }
  if (model === undefined) return judgeClientHistory(history, { check: name, total });
  const loaded = ownModel(model.name, model.source);
  try {
    return judgeClientHistory(history, { check: name, model: loaded });
  } catch (error) {
    throw new UserError(EXIT.wrong, `the model ${model.name} broke off: ${(error as Error).message}`);
  }
}
