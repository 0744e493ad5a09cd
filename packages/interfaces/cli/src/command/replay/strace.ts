// netreel strace: the system calls of a container's real programs, found by re-executing the run.

import { EXIT, UserError } from '@netreel/errors';
import { type JournalChoice, mustHaveReached, readReplayPlan, spanOf, traceCalls, withRun } from '@netreel/lab';
import { formatTime } from '@netreel/sim';
import type { CommandContext } from '../context.js';

export interface StraceOptions extends JournalChoice {
  readonly from?: string;
  readonly to?: string;
  readonly json?: boolean;
}

/** Lines are written in pieces of about this size. */
const PIECE_LENGTH = 65_536;

/** Prints a line for each call when it has returned, and one for each signal. */
export async function straceCommand(
  context: CommandContext,
  reference: string,
  container: string,
  options: StraceOptions,
): Promise<void> {
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const plan = await readReplayPlan(journal, run);
    const span = spanOf(options, plan.lab);
    await mustHaveReached(journal, run, plan.lab, span.from);
    let piece = '';
    try {
      const containers = traceCalls(plan, { container, ...span }, (name, { at, tid, text }) => {
        piece +=
          options.json === true
            ? `${JSON.stringify({ at, container: name, tid, call: text })}\n`
            : `${formatTime(at)} ${name} ${tid} ${text}\n`;
        if (piece.length < PIECE_LENGTH) return;
        context.out(piece);
        piece = '';
      });
      if (containers.some(({ isChosen }) => isChosen)) return;
      const others = [...new Set(containers.map(({ name }) => name))].join(', ');
      const until = options.to === undefined ? '' : ` until ${options.to}`;
      throw new UserError(
        EXIT.missing,
        `no real program ran in a container ${container}${until}; ${
          others === '' ? 'none ran in any other' : `some ran in ${others}`
        }`,
      );
    } finally {
      context.out(piece);
    }
  });
}
