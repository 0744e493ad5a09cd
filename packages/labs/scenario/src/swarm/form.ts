// The steps that form a swarm of all hosts.

import { type LabSpec, type NodeSpec, isClusterHost, isPrivateSite, publicAddressOf, siteAt } from '@netreel/sim';
import { choices, didYouMean, singleQuoted } from '@netreel/text';
import { formatIpv4 } from '@netreel/wire';
import type { CommandStep } from '@netreel/world';
import type { ScenarioSource } from '../source/position.js';
import type { SwarmShape } from './shape.js';

const TOKEN = 'netreel_join_token';

/** A text as one word of a shell. Unlike `posixWord` it quotes `@%+,` too, as recorded commands have it. */
export const commandWord = (text: string): string => (/^[\w./=:-]+$/.test(text) ? text : singleQuoted(text));

export const commandStep = (line: number, host: string, command: string): CommandStep => ({
  line,
  title: '',
  kind: 'command',
  host,
  command,
  background: false,
});

/** The managers, of which the first leads. Throws if the key names a host that the scenario lacks. */
export function votersOf(
  source: ScenarioSource,
  { managers, labels }: SwarmShape,
  hosts: readonly string[],
): readonly string[] {
  if (typeof managers === 'number' && managers > hosts.length) {
    throw source.error(['swarm', 'managers'], `${managers} managers need as many hosts, and there are ${hosts.length}`);
  }
  const named = typeof managers === 'number' ? hosts.slice(0, managers) : managers;
  for (const [key, names] of Object.entries({ managers: named, labels: Object.keys(labels) })) {
    const unknown = names.find((name) => !hosts.includes(name));
    if (unknown === undefined) continue;
    throw source.error(
      ['swarm', key],
      `no host ${JSON.stringify(unknown)} in this scenario; there are ${choices(hosts)}${didYouMean(unknown, hosts)}`,
    );
  }
  return named;
}

/** Where sites have public addresses, hosts advertise those, unless a network joins all of them directly. */
function swarmAddresses({ nodes, underlay: { sites = [] } }: LabSpec): (node: NodeSpec) => number {
  const hosts = nodes.filter(isClusterHost);
  const homes = new Set(hosts.map(({ address }) => siteAt(sites, address)));
  if (homes.size === 1 || ![...homes].some((site) => site && isPrivateSite(site))) return ({ address }) => address;
  for (const site of sites) {
    const nicOf = (host: NodeSpec) => [host, ...(host.interfaces ?? [])].find(({ address }) => siteAt([site], address));
    if (hosts.every(nicOf)) return (host) => nicOf(host)!.address;
  }
  return ({ address }) => publicAddressOf(sites, address) ?? address;
}

export function swarmSteps(
  lab: LabSpec,
  managers: readonly string[],
  labels: SwarmShape['labels'] = {},
  line = 0,
): CommandStep[] {
  const { nodes } = lab;
  const addressOf = swarmAddresses(lab);
  const advertised = (node: NodeSpec): string =>
    addressOf(node) !== node.address || (node === leader && node.interfaces !== undefined)
      ? ` --advertise-addr ${formatIpv4(addressOf(node))}`
      : '';
  const leader = nodes.find(({ name }) => name === managers[0])!;
  const address = formatIpv4(addressOf(leader));
  const onLeader = (command: string): CommandStep => commandStep(line, leader.name, command);
  const joins = ['manager', 'worker'].flatMap((role) => {
    const joining = nodes.filter(
      (node) => isClusterHost(node) && node !== leader && managers.includes(node.name) === (role === 'manager'),
    );
    return joining.length === 0
      ? []
      : [
          { ...onLeader(`docker swarm join-token -q ${role}`), save: TOKEN },
          ...joining.map((node) =>
            commandStep(line, node.name, `docker swarm join${advertised(node)} --token \${${TOKEN}} ${address}:2377`),
          ),
        ];
  });
  const labelling = Object.entries(labels).flatMap(([host, own]) =>
    Object.entries(own).map(([name, value]) =>
      onLeader(`docker node update --label-add ${commandWord(`${name}=${value}`)} ${host}`),
    ),
  );
  return [{ ...onLeader(`docker swarm init${advertised(leader)}`), title: 'Form a swarm' }, ...joins, ...labelling];
}
