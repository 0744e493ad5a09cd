// Prints the steps and the outcome of a run that `fork` or `rerun` records.

import type { Outcome, TrustOptions } from '@netreel/lab';
import type { BranchObserver } from '@netreel/requests';
import { type StepPrinter, stepPrinter } from '../../report/steps.js';
import type { CommandContext } from '../context.js';
import { askingAtTerminal } from '../trust.js';

export interface BranchOptions extends TrustOptions {
  readonly json?: boolean;
}

export function branchPrinter(
  context: CommandContext,
  { json }: BranchOptions,
): BranchObserver & Pick<StepPrinter, 'outputs'> & { ended(outcome: Outcome): void } {
  let steps: StepPrinter;
  return {
    ...askingAtTerminal,
    began(stepCount) {
      steps = stepPrinter(context, stepCount, json);
    },
    result: (result) => steps.result(result),
    outputs: () => steps.outputs(),
    ended: (outcome) => (json === true ? context.err : context.out)(`${steps.summary(outcome).join('\n')}\n`),
  };
}
