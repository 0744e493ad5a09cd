// The fixes that close a port to other machines.

import { HOST_NETNS } from '@netreel/host';
import { joinShell, sh } from '@netreel/text';
import { formatAddress, parseAddress } from '@netreel/wire';
import type { Fix } from '../explain/cause.js';
import { KEEP_RULE } from '../explain/fixes.js';
import { type Scene, isLoopback } from '../explain/scene.js';
import type { ReachCell } from '../matrix.js';
import { serviceOf } from '../parties.js';
import { type Target, readTarget } from '../trace/target.js';
import { containerEnd } from './addresses.js';
import { placeOf } from './change.js';
import { fixOf } from './words.js';

/** Publishes the port on the loopback alone. Undefined if no `-p` opens it. */
export function loopbackFix(scene: Scene, { to, port, protocol }: ReachCell): Fix | undefined {
  const named = scene.containers.find(({ name }) => name === to);
  const owner = named && scene.containerAt(named);
  if (owner === undefined || serviceOf(owner) !== undefined) return undefined;
  const key = `${port}/${protocol}`;
  const { [key]: bindings = [], ...others } = owner.container!.spec.host.portBindings;
  if (bindings.every(({ hostIp }) => isLoopback(parseAddress(hostIp) ?? 0))) return undefined;
  const ports = [...new Set(bindings.map(({ hostPort }) => hostPort))];
  const portBindings = { ...others, [key]: ports.map((hostPort) => ({ hostIp: '127.0.0.1', hostPort })) };
  return fixOf(scene, { kind: 'publish', place: placeOf(owner), portBindings });
}

/** The raw table sees a packet before any NAT, and before Docker's rules accept it. */
export function dropFix(scene: Scene, { to, port: ownPort, protocol, probes }: ReachCell): Fix {
  const { host, port } = readTarget(probes[0]!.address) as Target;
  const address = parseAddress(host)!;
  const owner = scene.residents.find(({ name }) => name === to);
  const near = owner?.node ?? scene.fold.hosts()[0]!.node;
  const holder = scene.holders(address, near).find((each) => !scene.isRouter(each.node));
  const place = { node: holder?.node ?? near, netns: HOST_NETNS };
  const nics = scene.links(place).filter(({ kind }) => kind === 'nic');
  const isOwn = holder === undefined || holder.netns === HOST_NETNS;
  const links = isOwn && holder?.link.kind === 'nic' ? [holder.link] : nics;
  const end = containerEnd(scene, place.node, address);
  const target = isOwn ? sh`-m addrtype --dst-type LOCAL` : sh`-d ${end?.match ?? formatAddress(address)}`;
  const chain = owner?.netns === HOST_NETNS && port === ownPort ? [sh`-I INPUT`] : [sh`-t raw -I PREROUTING`, target];
  const [tool, version] = typeof address === 'number' ? ['iptables', ''] : ['ip6tables', ' over IPv6'];
  const whose = isOwn ? scene.nameOf(place) : (end?.who ?? to);
  return fixOf(scene, {
    kind: 'command',
    place,
    purpose: `drop what other machines send to port ${port}/${protocol} of ${whose}${version}`,
    lines: links.map(({ name }) =>
      joinShell(' ', [sh`${tool}`, ...chain, sh`-i ${name} -p ${protocol} --dport ${port} -j DROP`]),
    ),
    keep: KEEP_RULE,
    subnetsOf: end?.network === undefined ? [] : [end.network],
  });
}
