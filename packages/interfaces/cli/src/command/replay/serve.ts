// netreel serve: Docker sockets that answer as the hosts of a recorded run would have at some moment.

import { rmSync } from 'node:fs';
import { netreelLine, askControl, startDetached, logOf, ServedMoment, type ServedState, findServed,
  type JournalChoice, withRun } from '@netreel/lab';
import { shellWord } from '@netreel/text';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from '../context.js';

export interface ServeOptions extends JournalChoice {
  readonly at?: string;
  readonly host?: string;
  readonly detach?: boolean;
  readonly end?: boolean;
}

export async function serveCommand(context: CommandContext, reference: string | undefined,
  options: ServeOptions): Promise<void> {
  const { paths } = context;
  const there = await findServed(paths);
  if (options.end === true) {
    if (there !== undefined) await askControl(there.control, { do: 'down' });
    return;
  }
  if (reference === undefined || options.at === undefined) {
    throw new UserError(EXIT.wrong,
      `expected a run and a moment, for example: ${netreelLine('serve', 'last', '--at', '12.5s')}`);
  }
  const at = options.at;
  if (there !== undefined) {
    const moved = await askControl(there.control, { do: 'show', run: reference, at: options.at });
    if (moved?.ok !== true) throw new UserError(EXIT.missing, moved?.text ?? 'the sockets have closed');
    context.out(exportLines(moved.value, options.host));
    return;
  }
  if (options.detach === true) {
    const state = await startDetached(paths, 'past', async (pid) => {
      const found = await findServed(paths);
      return found?.pid === pid ? found : undefined;
    });
    rmSync(logOf(paths, 'past'), { force: true });
    context.out(exportLines(state, options.host));
    return;
  }
  await withRun(paths, options, reference, context.notice, async (journal, run) => {
    const served = await ServedMoment.start(paths, journal, run, at);
    const close = (): void => { void served.close(); };
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, close);
    context.out(exportLines(served.state, options.host));
    await served.end;
  });
}

/** For `eval`: docker means one host from then on; the others stand beside it, as comments. */
function exportLines({ run, moment, hosts }: ServedState, wanted: string | undefined): string {
  const names = Object.keys(hosts);
  const chosen = wanted ?? names[0]!;
  if (hosts[chosen] === undefined) throw new UserError(EXIT.missing,
    `no host ${chosen} in run ${run}; there are ${names.join(', ')}`);
  const line = (name: string): string => `export DOCKER_HOST=${shellWord(hosts[name]!)}`;
  return [`# ${run} at ${moment}; \`${netreelLine('serve', '--end')}\` ends it`, line(chosen),
    ...names.filter((name) => name !== chosen).map((name) => `# ${name}: ${line(name)}`), ''].join('\n');
}
