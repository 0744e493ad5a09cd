// Marks the packets whose fate a clone cannot know, by rules that no lab simulates. A probe that meets one is unknown.

import { UNSEEN_COMMENT } from '@netreel/reach';
import { type Cluster, type Host, hasOption, valuesOf } from '../cluster.js';
import { type BlindSpot, familyOf } from '../host/machine.js';
import { printable } from '../printable.js';
import type { Tenant } from '../tenants.js';
import { commandLine } from './commands.js';
import type { Underlay } from './underlay.js';

/** The kinds of links that carry frames as a wire does. */
const WIRE_KINDS = /^(|veth|bridge|bond|team|vlan|macvlan|ipvlan|dummy|ppp|dsa)$/;
const COMMENT_LENGTH_MAX = 200;

export function blindSpotsOf({ hosts }: Cluster, host: Host, underlay: Underlay): BlindSpot[] {
  const { blindSpots, tunnels } = host.machine!;
  const cloned = new Set(hosts.flatMap(({ machine }) => machine?.tunnels.map(({ id }) => id) ?? []));
  const ofLinks = underlay
    .ownLinks(host)
    .filter(({ isDown }) => !isDown)
    .flatMap(({ name: link, kind, parent }): BlindSpot[] => {
      const tunnel = tunnels.find((each) => each.link === link);
      if (tunnel !== undefined) {
        return tunnel.peers
          .filter(({ id }) => !cloned.has(id))
          .flatMap(({ allowed }) =>
            allowed.map((subnet) => ({ reason: 'the other peers of WireGuard', link, subnet })),
          );
      }
      if (link === 'lo' || kind === 'dummy' || parent !== undefined) return [];
      const isWired = underlay.nics.some((nic) => nic.host.name === host.name && nic.link?.name === link);
      return isWired && WIRE_KINDS.test(kind) ? [] : [{ reason: `what lies behind ${link}`, link, onlyDrops: isWired }];
    });
  return [...blindSpots, ...ofLinks];
}

export function blindSpotLines({ reason, family, subnet, link, port, onlyDrops, onlyNoted }: BlindSpot): string[] {
  if (onlyNoted) return [];
  const [number = '', protocol] = port?.split('/') ?? [];
  const comment = printable(`${UNSEEN_COMMENT}${reason}`).replace(/["\\]/g, '').slice(0, COMMENT_LENGTH_MAX);
  const rule = (table: string, chain: string, linkFlag: string, addressFlag: string): string[] => [
    ...['-t', table, '-I', chain],
    ...(link === undefined ? [] : [linkFlag, link]),
    ...(subnet === undefined ? [] : [addressFlag, subnet]),
    ...(protocol === undefined ? [] : ['-p', protocol, '--dport', number]),
    ...['-m', 'unseen', '-m', 'comment', '--comment', comment, '-j', onlyDrops ? 'DROP' : 'NFQUEUE'],
  ];
  const rules = [
    rule('raw', 'PREROUTING', '-i', '-s'),
    rule('raw', 'OUTPUT', '-o', '-d'),
    ...(link === undefined ? [rule('raw', 'PREROUTING', '-i', '-d')] : [rule('mangle', 'FORWARD', '-o', '-d')]),
  ];
  return ([4, 6] as const)
    .filter((each) => each === (subnet === undefined ? (family ?? each) : familyOf(subnet)))
    .flatMap((each) => rules.map((words) => commandLine([each === 4 ? 'iptables' : 'ip6tables', ...words])));
}

/** What is unknown inside the namespace of a container or task. */
export function unseenInside({ item, namespace }: Tenant): BlindSpot[] {
  if (item.listeners === undefined) return [{ reason: 'the listening sockets' }];
  const isAdmin =
    hasOption(item, 'privileged') || valuesOf(item, 'cap-add').some((each) => /NET_ADMIN|^ALL$/i.test(each));
  if (isAdmin && namespace === undefined) return [{ reason: 'the rules and routes that NET_ADMIN allows' }];
  return [
    ...(namespace?.blindSpots ?? []),
    ...(namespace?.links ?? [])
      .filter(({ kind }) => !/^(|veth|macvlan|ipvlan|dummy)$/.test(kind))
      .map(({ name: link }) => ({ reason: `what lies behind ${link}`, link })),
    ...(item.unevenPorts ?? []).map((port) => ({
      reason: `port ${port}, on which the tasks do not all listen alike`,
      port,
    })),
  ];
}

/** The clone's swarm has formed without firewalls, so its hosts know more of each other than the real ones may. */
export function gossipLines({ hosts, nodes }: Cluster, host: Host): string[] {
  const members = hosts.filter(
    ({ name, address }) => address && nodes.some((each) => each.name === name && !each.isDown),
  );
  return (members.includes(host) ? members : [])
    .filter((peer) => peer !== host)
    .map(({ name, address: subnet }) => {
      const reason = `what gossip has told, as port 7946/tcp of ${name} is closed for it`;
      const rules = blindSpotLines({ reason, subnet, port: '4789/udp', onlyDrops: true }).slice(0, 2);
      return `${commandLine(['nc', '-z', '-w', '2', subnet, '7946'])} || { ${rules.join('; ')}; }`;
    });
}
