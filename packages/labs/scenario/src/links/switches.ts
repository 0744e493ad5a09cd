// `underlay.switches`, and what a lab with switches demands of its links.

import {
  type LinkEnd,
  type LinkSpec,
  Mesh,
  SECOND,
  type SwitchesSpec,
  type UnderlaySpec,
  isMeshLink,
  isSwitch,
  namesAt,
} from '@netreel/sim';
import { isHostName } from '../lab/host-shape.js';
import type { ScenarioSource } from '../source/position.js';
import type { ScenarioShape } from '../shape.js';
import type { Topology } from './topology/expand.js';

/** Each pair of hosts has a path. */
const HOSTS_MAX = 512;

/** `places`: the lab's networks and hosts. */
export function readSwitches(
  source: ScenarioSource,
  underlay: ScenarioShape['underlay'],
  places: readonly LinkEnd[],
  { switches: imported, coordinates }: Pick<Topology, 'switches' | 'coordinates'>,
): SwitchesSpec | undefined {
  const { 'switches': names = [], 'reroute-after': rerouteAfterNs } = underlay;
  if (names.length + imported.length === 0) {
    if (rerouteAfterNs === undefined) return undefined;
    throw source.error(['underlay', 'reroute-after'], 'reroute-after has no effect without switches');
  }
  if (underlay['round-trips'] !== undefined) {
    throw source.error(['underlay', 'round-trips'], 'with switches, latencies follow from the links; leave this out');
  }
  if (places.length > HOSTS_MAX) {
    throw source.error(['underlay', 'switches'], `a lab with switches has at most ${HOSTS_MAX} hosts and networks`);
  }
  const taken = new Set(['hosts', ...places.map(({ name }) => name)]);
  for (const [place, name] of names.entries()) {
    const problem = !isHostName(name)
      ? "a switch's name consists of lower-case letters, digits and dashes, and is not router or overlay"
      : taken.has(name) && `the name ${name} is taken`;
    if (problem) throw source.error(['underlay', 'switches', place], problem);
    taken.add(name);
  }
  return {
    names: [...names, ...imported],
    rerouteAfterNs: rerouteAfterNs ?? SECOND,
    ...(coordinates && { coordinates }),
  };
}

export function problemAmongSwitches({ from, to, latencyNs }: LinkSpec): string | undefined {
  const touchesSwitch = [from, to].some((end) => end !== undefined && isSwitch(end));
  if (!from || !to) return touchesSwitch ? 'a link of a switch needs both ends: between, or from and to' : undefined;
  if (touchesSwitch || latencyNs !== undefined) return undefined;
  return (
    `this would be a direct link from ${from.name} to ${to.name}, past the switches; `
    + 'give it a latency if that is meant, or else set these values on a link of a switch'
  );
}

/** Refuses a switch without links, and `hosts` of which one cannot send to another. */
export function checkConnected(source: ScenarioSource, underlay: UnderlaySpec, hosts: readonly string[]): void {
  if (underlay.switches === undefined) return;
  const idle = Object.values(neighboursOfSwitches(underlay)).findIndex((peers) => peers.length === 0);
  if (idle >= 0) throw source.error(['underlay', 'switches', idle], `${underlay.switches.names[idle]!} has no link`);
  const links = underlay.links!.filter(isMeshLink);
  const linked = new Set(links.flatMap(({ from, to }) => [...from.hosts, ...to.hosts]));
  const alone = hosts.find((host) => !linked.has(host));
  if (alone !== undefined) {
    const remedy = `add one, such as { between: [${alone}, ${underlay.switches.names[0]!}] }`;
    throw source.error(['underlay', 'links'], `${alone} has no link; ${remedy}`);
  }
  const mesh = new Mesh(links);
  for (const receiver of hosts) {
    const sender = hosts.find((each) => each !== receiver && mesh.path(each, receiver) === undefined);
    if (sender === undefined) continue;
    throw source.error(['underlay', 'links'], `no path leads from ${sender} to ${receiver}; only switches relay`);
  }
}

/** By switch, in the file's order: the switches and hosts at the other ends of its links. */
export function neighboursOfSwitches({ switches, links = [] }: UnderlaySpec): Record<string, readonly string[]> {
  const peers = new Map(switches?.names.map((name) => [name, new Set<string>()]));
  for (const { from, to } of links.filter(isMeshLink)) {
    for (const name of namesAt(to)) peers.get(from.name)?.add(name);
    for (const name of namesAt(from)) peers.get(to.name)?.add(name);
  }
  return Object.fromEntries([...peers].map(([name, own]) => [name, [...own]]));
}
