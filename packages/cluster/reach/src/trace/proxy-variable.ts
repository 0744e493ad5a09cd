// The forward proxy to which a container's variables send the request for a URL.

import { inSubnet, parseCidr, parseIpv4 } from '@netreel/wire';
import type { Fix } from '../explain/cause.js';
import type { Resident } from '../parties.js';
import { type Target, readTarget } from './target.js';

export interface ProxyVariable {
  readonly name: string;
  readonly proxy: Target;
  readonly exemption: Fix;
}

/** As in most clients, a name in lower case wins. */
export function proxyVariableOf({ name: sender, container }: Resident, target: Target): ProxyVariable | undefined {
  if (target.scheme === undefined || container === undefined) return undefined;
  const valueOf = (name: string): string =>
    container.spec.env.find((each) => each.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
  const firstSet = (...names: string[]): string | undefined =>
    names.flatMap((each) => [each, each.toUpperCase()]).find(valueOf);
  const name = firstSet(`${target.scheme}_proxy`, 'all_proxy');
  const list = firstSet('no_proxy') ?? 'no_proxy';
  if (
    name === undefined
    || valueOf(list)
      .toLowerCase()
      .split(/[\s,]+/)
      .some((entry) => exempts(entry, target))
  )
    return undefined;
  const proxy = readTarget(valueOf(name).includes('://') ? valueOf(name) : `http://${valueOf(name)}`);
  const exemption = { text: `add ${target.host} to both no_proxy and NO_PROXY of ${sender}, and recreate it` };
  return typeof proxy === 'string' ? undefined : { name, proxy, exemption };
}

function exempts(entry: string, { host, port }: Target): boolean {
  const [subnet, address] = [parseCidr(entry), parseIpv4(host)];
  if (subnet !== undefined && address !== undefined) return inSubnet(address, subnet.address, subnet.prefix);
  const suffix = `.${entry.replace(/^\*?\.|[[\]]/g, '')}`;
  return (
    entry === '*'
    || (entry !== '' && [`.${host}`, `.${host}:${port}`].some((each) => each.toLowerCase().endsWith(suffix)))
  );
}
