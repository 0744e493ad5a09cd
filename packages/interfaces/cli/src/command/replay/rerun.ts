// netreel rerun: a recorded run's scenario, or else its inputs, played on this build as a new run.

import { EXIT } from '@netreel/errors';
import { netreelLine, runWords } from '@netreel/lab';
import { type RerunRequest, runAgain } from '@netreel/requests';
import { rerunJson } from '@netreel/reports';
import { type BranchOptions, branchPrinter } from './branch.js';
import type { CommandContext } from '../context.js';

export type RerunOptions = Omit<RerunRequest, 'run'> & BranchOptions;

export async function rerunCommand(context: CommandContext, run: string, options: RerunOptions): Promise<void> {
  const printer = branchPrinter(context, options);
  const result = await runAgain(context, { ...options, run }, printer);
  const { outcome, rerunOf, isEqual } = result;
  printer.ended(outcome);
  // `diff` looks for both runs in one journal.
  const diff =
    options.redis !== undefined ? '' : `; \`${netreelLine('diff', ...runWords(rerunOf), outcome.run)}\` shows how`;
  (options.json === true ? context.err : context.out)(
    `rerun    of ${rerunOf}: ${isEqual ? 'the history is equal' : `the history differs${diff}`}\n`,
  );
  if (options.json === true) context.out(`${JSON.stringify({ ...rerunJson(result), steps: printer.outputs() })}\n`);
  context.exit(outcome.verdict === 'held' ? EXIT.held : EXIT.failed);
}
