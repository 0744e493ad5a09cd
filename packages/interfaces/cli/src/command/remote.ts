// Lab commands when NETREEL_URL is set: they act on that lab, through its HTTP API.

import { LAB_COMMANDS, LabClient } from '@netreel/console';
import { runRemote } from '@netreel/lab';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from './context.js';
import { runShell } from './experiment/shell.js';

const LOCAL_ONLY = ['env', 'attach', 'join'];

/** False for a command line that does not concern a live lab: it runs locally. */
export async function remoteCommand(context: CommandContext, url: string, words: readonly string[]): Promise<boolean> {
  const [command = '', host = '--help', ...line] = words;
  const isOnHost = command === 'docker' || command === 'shell';
  if ((isOnHost ? [host] : words).some((word) => word === '--help' || word === '-h')) return false;
  if (LOCAL_ONLY.includes(command)) {
    throw new UserError(EXIT.wrong, `${command} needs a lab on this machine; unset NETREEL_URL`);
  }
  if (!isOnHost && !LAB_COMMANDS.includes(command)) return false;
  const client = new LabClient(url, process.env['NETREEL_CERT_PATH'] || process.env['DOCKER_CERT_PATH'] || undefined);
  const { hosts } = await client.lab();
  if (command === 'docker') {
    if (!hosts.includes(host)) {
      throw new UserError(EXIT.missing, `no host ${host} in this lab; there are ${hosts.join(', ')}`);
    }
    context.exit(await client.withDockerSocket(host, (socket) => runRemote(socket, line)));
  } else if (command === 'shell') {
    if (line[0] !== '--' && [host, ...line].some((word) => word.startsWith('-'))) {
      throw new UserError(EXIT.wrong, 'with NETREEL_URL, expected: netreel shell HOST [-- COMMAND]');
    }
    context.exit(await runShell(client.shell, host, line[0] === '--' ? line.slice(1) : line));
  } else {
    const { stdout, stderr, status } = await client.command(words);
    context.raw.out(stdout);
    context.raw.err(stderr);
    context.exit(status);
  }
  return true;
}
