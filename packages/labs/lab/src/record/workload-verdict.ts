// Judges a checked workload of a scenario, with the other steps as its circumstances.

import { type Circumstances, type WorkloadVerdict, judgeWorkload } from '@netreel/checkers';
import { EXIT, UserError } from '@netreel/errors';
import { ownModel } from '@netreel/scenario';
import { readClientHistory } from '@netreel/views';
import type { CommandStep, StepResult } from '@netreel/world';
import { faultSpansOf } from './workload-evidence.js';

/** A run's checks and its caveats both ask, and a checker may take seconds. */
const verdicts = new WeakMap<StepResult, WorkloadVerdict | undefined>();

/** `firstAddedIndex` is that of the first step under `meanwhile`. Undefined if the workload left no history. */
export function workloadVerdictOf(
  result: StepResult,
  results: readonly StepResult[],
  firstAddedIndex: number,
): WorkloadVerdict | undefined {
  if (!verdicts.has(result)) verdicts.set(result, judge(result, results, firstAddedIndex));
  return verdicts.get(result);
}

function judge(result: StepResult, results: readonly StepResult[], firstAddedIndex: number) {
  const history = readClientHistory(result.stdout);
  const { check, source } = (result.step as CommandStep).workload!;
  if (history === undefined || check === undefined || source === undefined) return undefined;
  const others = results.flatMap((other) =>
    other !== result && other.step.kind === 'command' ? [{ ...other, step: other.step }] : [],
  );
  const circumstances: Circumstances = {
    source,
    faults: faultSpansOf(history, results).map(({ from, until, isBrief }) => ({ from, until: isBrief ? from : until })),
    crashes: result.crashes ?? [],
    // A later workload without a check may write, as a command does.
    commands: others
      .filter(
        ({ step: { workload }, startedAt }) =>
          !workload || (!workload.check && startedAt > (result.readAt ?? Infinity)),
      )
      .map(({ step, index, startedAt, endedAt }) => {
        const isInjected = index >= firstAddedIndex;
        const label = isInjected ? 'a command under meanwhile' : `step ${index + 1}`;
        return { line: step.command, label, isInjected, from: startedAt, until: endedAt };
      }),
    otherWorkloads: others.flatMap(({ step: { workload }, stdout }) => {
      const theirs = readClientHistory(stdout);
      return theirs && workload?.source ? [{ history: theirs, source: workload.source }] : [];
    }),
  };
  const { name, model, total } = check;
  if (model === undefined) return judgeWorkload(history, { check: name, total }, circumstances);
  const loaded = ownModel(model);
  try {
    return judgeWorkload(history, { check: name, model: loaded }, circumstances);
  } catch (error) {
    throw new UserError(EXIT.wrong, `the model ${model.name} broke off: ${(error as Error).message}`);
  }
}
