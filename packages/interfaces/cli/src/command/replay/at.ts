// netreel at: a host of a recorded run is asked what it would have answered at some moment.

import { askDocker, askShell } from '@netreel/views';
import { netreelLine, momentOf, isLive, openRun, pastHost, mustHaveReached, type JournalChoice,
  withRun } from '@netreel/lab';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from '../context.js';
import { shellLine } from '../shell-line.js';

/** `docker …` asks the engine; any other line is one that is typed on the host. */
export async function atCommand(context: CommandContext, reference: string, time: string, words: readonly string[],
  options: JournalChoice & { host?: string }): Promise<void> {
  if (words.length === 0) throw new UserError(EXIT.wrong,
    `expected \`-- docker …\`, for example: ${netreelLine('at', reference, time, '--', 'docker', 'network', 'ls')}`);
  await withRun(context.paths, options, reference, context.notice, async (journal, run) => {
    const opened = await openRun(context.paths, journal, run);
    const at = momentOf(time, opened.lab);
    if (!isLive(context.paths, run)) await mustHaveReached(journal, run, opened.lab, at, time);
    const host = await pastHost(opened, at, options.host);
    const result = words[0] === 'docker' ? askDocker(host, words.slice(1)) : askShell(host, shellLine(words));
    context.raw.out(result.stdout);
    context.raw.err(result.stderr);
    context.exit(result.exit);
  });
}
