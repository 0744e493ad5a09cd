// What a clone makes up, and an answer must not take for a fact of the server: the ids of tasks, the order of some
// starts, and the networks around the hosts.

import { HOST_NETNS, OUTSIDE_ADDRESS, type SiteRefusal } from '@netreel/host';
import type { SiteSpec } from '@netreel/sim';
import { type ShellLine, joinShell, sh } from '@netreel/text';
import { type Ipv4, formatIpv4, inSubnet, parseCidr, parseIpv4 } from '@netreel/wire';
import type { Explanation, Loss } from './explain/cause.js';
import type { Scene } from './explain/scene.js';
import { RESTARTING_LABEL, type Resident, SWARM_SERVICE, serviceOf } from './parties.js';
import { isClone, notCloned } from './unseen.js';

/** RFC 1918 and RFC 6598. */
const PRIVATE_RANGES = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10'].map((each) =>
  parseCidr(each)!,
);
/** The other refusals need keys that only a user writes. */
const ASSUMED_REFUSALS: readonly SiteRefusal[] = ['unrouted-network', 'private-address', 'no-public-address'];

const isPrivate = (own: Ipv4): boolean => PRIVATE_RANGES.some(({ address, prefix }) => inSubnet(own, address, prefix));

/** The word for a container in a command on its host. For a clone's task, the shell looks it up. */
export function containerWord(scene: Scene, resident: Resident): ShellLine {
  const [service, { name }] = [serviceOf(resident), resident.container!];
  if (service === undefined || !isClone(scene.fold.lab)) return sh`${name}`;
  const tasks = scene.containers.filter((each) => each.node === resident.node && serviceOf(each) === service);
  const slot = tasks.length > 1 ? /\.(\d+)\.[^.]+$/.exec(name)?.[1] : undefined;
  const filters = [`label=${SWARM_SERVICE}=${service}`, ...(slot ? [`name=${service}[.]${slot}[.]`] : [])];
  return sh`$(docker ps -q ${filters.flatMap((each) => ['--filter', each])} | head -n 1)`;
}

/** `command`, with a container as its last word. */
export const commandOn = (scene: Scene, command: ShellLine, resident: Resident): ShellLine =>
  joinShell(' ', [command, containerWord(scene, resident)]);

/** Whether a name of a container holds an id that the real one does not have. */
export function isInventedName(scene: Scene, resident: Resident, name: string): boolean {
  const { id, name: fullName } = resident.container!;
  return isClone(scene.fold.lab) && (name === id.slice(0, 12) || (name === fullName && !!serviceOf(resident)));
}

/** Whether `one` started after `other`. Undefined if a clone chose that, as for tasks and what keeps restarting. */
export function hasStartedAfter(scene: Scene, one: Resident, other: Resident): boolean | undefined {
  if (one.name === other.name) return false;
  const isChosen = (each: Resident): boolean => !!serviceOf(each) || RESTARTING_LABEL in each.container!.spec.labels;
  if (isClone(scene.fold.lab) && [one, other].some(isChosen)) return undefined;
  return one.container!.startedAt! > other.container!.startedAt!;
}

/** The name of the site that a clone makes for a subnet of its hosts. */
export const inventedSiteName = (subnet: Ipv4): string => `net-${formatIpv4(subnet).replaceAll('.', '-')}`;

/** The cause of a loss at such a site. It is certain only that the internet reaches no private address. */
export function atInventedSite(
  loss: Loss,
  scene: Scene,
  site: SiteSpec,
  refusal: SiteRefusal,
): Explanation | undefined {
  const isInvented = isClone(scene.fold.lab) && site.name === inventedSiteName(site.subnet);
  const { source, target } = loss.packet.tunnel ?? loss.packet;
  if (!isInvented || !ASSUMED_REFUSALS.includes(refusal)) return undefined;
  if (typeof source !== 'number' || typeof target !== 'number') return undefined;
  const [from, to] = [formatIpv4(source), formatIpv4(target)];
  if (scene.isRouter(loss.client.node) && !isPrivate(source) && isPrivate(target)) {
    const text = `${to} is a private address, which nobody reaches from the internet`;
    return { id: refusal, subject: [to], text, fixes: [{ text: 'use a public address of its host, or a VPN' }] };
  }
  return notCloned([from, to], `the clone has not seen the network between ${from} and ${to}`);
}

/**
 * A clone lets a client that is given by its address come from the router. If the host `node` routes that address
 * into a tunnel, the real one may come from there, and meet other rules.
 */
export function withUnseenWayIn(
  cause: Explanation,
  loss: Loss,
  scene: Scene,
  sender: Resident,
  node: number,
): Explanation {
  const client = sender.kind === 'outside' ? parseIpv4(sender.name) : undefined;
  if (client === undefined) return cause;
  const [link, usual] = [client, OUTSIDE_ADDRESS].map((each) => scene.routedLink({ node, netns: HOST_NETNS }, 0, each));
  if (link === undefined || link === usual) return cause;
  const host = scene.nodeName(node);
  if (link.base.wireguard === undefined && !scene.fold.lab.clone?.tunnels?.includes(`${host}/${link.name}`))
    return cause;
  const text = `${host} routes ${sender.name} through ${link.name}, and the clone has not seen what lies behind it`;
  const isTelling = !cause.isUnknown && !scene.isRouter(loss.node);
  return notCloned([host, link.name], isTelling ? `${text}; if the client comes by another path, ${cause.text}` : text);
}
