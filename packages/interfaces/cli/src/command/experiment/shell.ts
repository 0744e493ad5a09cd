// netreel shell: a shell on a host or the router of a live lab, connected to this process's streams.

import { isatty } from 'node:tty';
import { EXIT, UserError } from '@netreel/errors';
import {
  ShellClient,
  type ShellTransport,
  keepConnection,
  mustFindLab,
  releaseConnection,
  shellTransport,
} from '@netreel/lab';
import type { CommandContext } from '../context.js';
import { shellLine } from '../shell-line.js';

/** The statuses of a process that these signals end. */
const ENDINGS = { SIGHUP: 129, SIGINT: 130, SIGPIPE: 141, SIGTERM: 143 } as const;
const HANG_UP_MS = 2_000;

export async function shellCommand(context: CommandContext, host: string, words: readonly string[]): Promise<void> {
  const { control } = await mustFindLab(context.paths, context.notice);
  if (typeof control !== 'string') keepConnection(control);
  try {
    context.exit(await runShell(shellTransport(control), host, words));
  } finally {
    if (typeof control !== 'string') await releaseConnection(control);
  }
}

/** Returns the exit status. The shell has a terminal if all three streams are one. */
export async function runShell(transport: ShellTransport, host: string, words: readonly string[]): Promise<number> {
  const { stdin, stdout } = process;
  const tty = [0, 1, 2].every(isatty);
  const line = shellLine(words);
  if (words.length > 0 && line === '') throw new UserError(EXIT.wrong, 'the command after -- is empty');
  const shell = await ShellClient.open(transport, { host, line, tty });
  let ending: number | undefined;
  const hangUp = (signal: keyof typeof ENDINGS): void => {
    ending ??= ENDINGS[signal];
    void shell.send({ signal: 'SIGHUP' });
    setTimeout(() => process.exit(ending), HANG_UP_MS).unref();
  };
  process
    .on('SIGHUP', hangUp)
    .on('SIGTERM', hangUp)
    .once('SIGINT', () => {
      process.on('SIGINT', hangUp);
      void shell.send({ signal: 'SIGINT' });
    });
  stdout.on('error', () => hangUp('SIGPIPE'));
  if (tty) {
    const resize = (): void => void shell.send({ size: [stdout.columns || 80, stdout.rows || 24] });
    stdout.on('resize', resize);
    resize();
    stdin.setRawMode(true);
  }
  stdin.on('data', (bytes: Buffer) => {
    stdin.pause();
    void shell.write(bytes).then(() => stdin.resume());
  });
  for (const event of ['end', 'error']) stdin.on(event, () => void shell.send({ endsInput: true }));
  try {
    return await shell.run((stream, bytes) => new Promise((resolve) => void process[stream].write(bytes, resolve)));
  } catch (error) {
    if (ending === undefined) throw error;
    return ending;
  } finally {
    if (tty) stdin.setRawMode(false);
    stdin.destroy();
  }
}
