// Turns --server, and --with-host alone, into the engines to read.

import { isIP, isIPv6 } from 'node:net';
import type { EngineTarget, HostOptions } from '@netreel/clone';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from '../context.js';
import { askSecret, hasTerminal } from '../question.js';

export interface ServerOptions extends HostOptions {
  readonly server?: readonly string[];
}

export interface Servers extends HostOptions {
  /** Empty if the command line names no engine. */
  readonly targets: readonly EngineTarget[];
}

export const namesServers = ({ server, withHost }: ServerOptions): boolean => server !== undefined || withHost === true;

/** `urls` are the engines that the command line names by other means. */
export async function serversOf(
  { notice }: Pick<CommandContext, 'notice'>,
  urls: readonly string[],
  options: ServerOptions,
): Promise<Servers> {
  if (!namesServers(options)) return { targets: urls };
  const named = await Promise.all(
    (options.server ?? (urls.length === 0 ? ['local'] : [])).map(async (text) => ({
      ...(await targetOf(text)),
      aliases: aliasesOf(text),
    })),
  );
  const targets = [...urls, ...named];
  const hasOnlyTcp = urls.length === 0 && named.every(({ url }) => url.startsWith('tcp:'));
  if (hasOnlyTcp && options.withHost !== true && options.hostState === undefined) {
    notice('over tcp:// only Docker is read; name the SSH destination to read the firewall, routes and sockets too');
    return { targets };
  }
  return { targets, withHost: true, ...(hasTerminal() && { askSecret }) };
}

/** `me@prod:22` is also called `me@prod` and `prod`. An address keeps its own meaning. */
function aliasesOf(text: string): string[] {
  const [given, destination, host] = /^(?:[\w.-]+=)?(?:ssh:\/\/)?((?:[^@/]+@)?(\w[\w.-]*))(?::\d+)?$/.exec(text) ?? [];
  return [...new Set([given, destination, host])].flatMap((name) =>
    name && !isIP(name) && name !== 'localhost' && !/[=/]/.test(name) ? name : [],
  );
}

/** A Docker context comes before an SSH destination of the same name. */
async function targetOf(text: string): Promise<Exclude<EngineTarget, string>> {
  const [, name, server = text] = /^([\w.-]+)=(.*)$/.exec(text) ?? [];
  if (/^(\w+:\/)?\//.test(server)) return { name, url: server };
  // That package brings its registry client, which a recorder of URLs would keep in memory.
  const { loadEngineSearch } = await import('@netreel/images');
  const { dockersEngine } = await loadEngineSearch();
  const endpoint = dockersEngine(server === 'local' ? undefined : server);
  if (endpoint !== undefined) return { name, url: endpoint.address, tls: endpoint.tls };
  const [, user = '', host = ''] = /^(.*@)?(.*)$/.exec(server) ?? [];
  if (isIPv6(host)) return { name, url: `ssh://${user}[${host}]` };
  if (/^(\w[\w.-]*|\[[\da-f:]+\])(:\d+)?$/i.test(host)) return { name, url: `ssh://${server}` };
  throw new UserError(
    EXIT.wrong,
    `--server takes one [USER@]HOST[:PORT], Docker context or URL, or local; not ${JSON.stringify(host)}`,
  );
}
