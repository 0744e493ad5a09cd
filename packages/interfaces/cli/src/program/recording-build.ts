// Commands that re-execute a run. If another build recorded it, the whole command line goes to that build.

import { type Command, Option } from 'commander';
import type { CommandContext } from '../command/context.js';
import type * as HandOver from '../command/replay/hand-over.js';

export const trust = (): Option =>
  new Option('--trust', 'run the programs, checks and build that came with a run from elsewhere');

export const withBuild = (): Option =>
  new Option('--with <path>', 'use this checkout or installation of netreel, such as the one that recorded the run');

/** Wraps the action of a command whose first argument is a run, and that has the two options above. */
export function onRecordingBuild<Given extends unknown[]>(
  context: CommandContext,
  action: (...given: Given) => Promise<void>,
): (this: Command, ...given: Given) => Promise<void> {
  return askingForTrust(async function onThatBuild(...given) {
    const path = this.opts<{ readonly with?: string }>().with;
    const handOver = (): Promise<typeof HandOver> => import('../command/replay/hand-over.js');
    if (path !== undefined) {
      const { handToPath, lineOf } = await handOver();
      if (await handToPath(context, lineOf(this), path)) return;
    }
    try {
      await action(...given);
    } catch (error) {
      if (path !== undefined) throw error;
      const { handOverAfter, lineOf } = await handOver();
      await handOverAfter(error, context, lineOf(this));
    }
  });
}

/** Wraps the action of a command that has `--trust`. If it needs that, and the user agrees, it begins again. */
export function askingForTrust<Given extends unknown[]>(
  action: (this: Command, ...given: Given) => Promise<void>,
): (this: Command, ...given: Given) => Promise<void> {
  return async function asking(...given) {
    try {
      await action.apply(this, given);
    } catch (error) {
      await (await import('../command/trust.js')).askAfter(error);
      this.setOptionValue('trust', true);
      await action.apply(this, given);
    }
  };
}
