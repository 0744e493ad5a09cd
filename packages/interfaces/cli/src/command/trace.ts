// netreel trace: why a sender cannot reach a target, in the live lab or in a recorded run.

import { EXIT, UserError } from '@netreel/errors';
import {
  type JournalChoice,
  findLab,
  isLive,
  momentOf,
  mustHaveReached,
  openRun,
  traceAt,
  withRun,
} from '@netreel/lab';
import { readTarget } from '@netreel/reach';
import { traceText } from '../report/trace.js';
import type { CommandContext } from './context.js';

export interface TraceOptions extends JournalChoice {
  readonly run?: string;
  readonly at?: string;
  readonly json?: boolean;
}

export async function traceCommand(
  context: CommandContext,
  from: string,
  typed: string,
  options: TraceOptions,
): Promise<void> {
  const target = readTarget(typed);
  if (typeof target === 'string') throw new UserError(EXIT.wrong, `the target is not valid: ${target}`);
  const { paths, notice } = context;
  const lab = options.run === undefined && options.redis === undefined ? await findLab(paths, notice) : undefined;
  const choice = lab?.redisUrl !== undefined ? { redis: true as const } : options;
  await withRun(paths, choice, options.run ?? lab?.run ?? 'last', notice, async (journal, run) => {
    const opened = await openRun(paths, journal, run);
    const at = momentOf(options.at ?? 'end', opened.lab);
    if (!isLive(paths, run)) await mustHaveReached(journal, run, opened.lab, at);
    const trace = await traceAt(opened.seeker, at, from, target);
    context.out(options.json === true ? `${JSON.stringify({ run, ...trace })}\n` : traceText(trace));
    if (trace.state !== 'open') context.exit(EXIT.failed);
  });
}
