// netreel docker and env: both ways to type docker's own words on a host of the lab. Typed again and again, so this
// file and what it imports stay light.

import { labWords, netreelLine, addressOf, certificatesFor, mustFindLab,
  runRemote, socketOf } from '@netreel/lab';
import { shellWord } from '@netreel/text';
import type { CommandContext } from '../context.js';

/** The built-in docker command line, typed on a host of the lab. */
export async function dockerCommand(context: CommandContext, host: string, words: readonly string[]): Promise<void> {
  const state = await mustFindLab(context.paths, context.notice);
  const engine = socketOf(state, host) ?? (await import('./docker-over-tcp.js')).engineOf(state, host);
  context.exit(await runRemote(engine, words));
}

/** Without a host docker means the first one; how to get to the others stands beside it, as a comment. */
export async function envCommand(context: CommandContext, host: string | undefined,
  options: { readonly unset?: boolean }): Promise<void> {
  // With this variable, docker speaks TLS to every host, even over a socket.
  const asksForTls = Boolean(process.env['DOCKER_TLS_VERIFY']);
  if (options.unset === true) {
    context.out(`unset DOCKER_HOST DOCKER_BUILDKIT${asksForTls ? ' DOCKER_TLS_VERIFY' : ''}\n`);
    return;
  }
  const state = await mustFindLab(context.paths, context.notice);
  const names = Object.keys(state.hosts);
  const chosen = host ?? names[0]!;
  // Clients build with BuildKit unless they are told not to, whatever the engine says, and a lab has none.
  context.out(`export DOCKER_HOST=${shellWord(addressOf(state, chosen))}\nexport DOCKER_BUILDKIT=0\n`);
  if (certificatesFor(state, chosen) !== undefined) context.out('export DOCKER_TLS_VERIFY=1\n');
  else if (asksForTls) context.out('unset DOCKER_TLS_VERIFY\n');
  if (host === undefined && names.length > 1) context.out(`# ${chosen}; the others are ${names.slice(1).join(', ')}: ` +
    `eval "$(${netreelLine('env', ...labWords(context.paths), names[1]!)})"\n`);
}
