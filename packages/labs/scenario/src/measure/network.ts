// The rows of the sources that measure links, interfaces and TCP connections. They join the table of sources.ts.

import type { TrafficPlace } from '@netreel/host';
import { choices, didYouMean } from '@netreel/text';
import { METERS } from '@netreel/views';
import { z } from 'zod';
import { knownUnderlay } from '../faults/sites.js';
import { oneOf, whole, word } from '../values.js';
import type { MeasureNames } from './names.js';
import { figureOf, row } from './source-row.js';

export const NETWORK_SOURCES = {
  link: row({
    value: z
      .tuple([word, word], 'expected two hosts or underlay networks, such as [host1, host2]')
      .describe('Measures the traffic from one host or underlay network to another'),
    read(ends, given, names) {
      const take = figureOf(METERS.network.units, given, names);
      return { source: { kind: 'network', place: linkOf(ends, names), take }, unit: METERS.network.units[take] };
    },
  }),
  interface: row({
    value: word.describe('Measures an interface of a host, container or service, such as host1/eth0'),
    parameters: { direction: oneOf(['out', 'in']).describe('With interface: out or in (default: out)') },
    read(path, given, names) {
      const take = figureOf(METERS.network.units, given, names);
      const place = { ...interfaceOf(path, names), direction: given.direction ?? 'out' };
      return { source: { kind: 'network', place, take }, unit: METERS.network.units[take] };
    },
  }),
  tcp: row({
    value: word.describe('Measures the TCP connections over which this host, container or service sends'),
    parameters: { port: whole(1, 65_535).describe('With tcp: only connections with this port at either end') },
    read(owner, given, names) {
      if (/[:/]/.test(owner)) {
        const problem = 'expected the host, container or service that sends, as in { tcp: web, port: 80 }';
        throw names.mistake(['tcp'], problem);
      }
      const take = figureOf(METERS.tcp.units, given, names);
      const place = { owner, ...(given.port !== undefined && { port: given.port }) };
      return { source: { kind: 'tcp', place, take }, unit: METERS.tcp.units[take] };
    },
  }),
};

function interfaceOf(path: string, names: MeasureNames): { owner: string; name: string } {
  const [owner, name, more] = path.split('/').map((part) => part.trim());
  if (owner && name && more === undefined) return { owner, name };
  throw names.mistake(['interface'], 'expected a host, container or service and its interface, such as host1/eth0');
}

function linkOf(ends: readonly [string, string], names: MeasureNames): TrafficPlace {
  const { lab } = names.scenario;
  if (ends.some((end) => lab.underlay.switches?.names.includes(end))) return hopOf(ends, names);
  const groups = new Map<string, readonly string[]>([
    ...knownUnderlay(lab).sites.map(({ name, hosts }) => [name, hosts] as const),
    ...lab.nodes
      .filter(({ kind }) => kind === 'host' || (kind === 'router' && lab.underlay.isRouterLinked))
      .map(({ name }) => [name, [name]] as const),
  ]);
  const hostsAt = (end: 0 | 1): readonly string[] => {
    const [name, known] = [ends[end], [...groups.keys(), ...(lab.underlay.switches?.names ?? [])]];
    const hosts = groups.get(name);
    if (hosts === undefined) {
      const problem = `no host or underlay network ${JSON.stringify(name)}; there are ${choices(known)}`;
      throw names.mistake(['link', end], problem + didYouMean(name, known));
    }
    if (hosts.length === 0) throw names.mistake(['link', end], `no host has its eth0 in ${name}; measure an interface`);
    return hosts;
  };
  const [from, to] = [hostsAt(0), hostsAt(1)];
  if (new Set([...from, ...to]).size === 1) throw names.mistake(['link'], `both ends of the link are ${from[0]!}`);
  return { from, to };
}

function hopOf(hop: readonly [string, string], names: MeasureNames): TrafficPlace {
  const { links = [], switches } = names.scenario.lab.underlay;
  if (links.some(({ from, to }) => from?.name === hop[0] && to?.name === hop[1])) return { hop };
  const named = hop.find((end) => switches!.names.includes(end))!;
  const peers = links.flatMap(({ from, to }) => (from?.name === named ? [to!.name] : []));
  throw names.mistake(['link'], `no link leads from ${hop[0]} to ${hop[1]}; ${named} has links to ${choices(peers)}`);
}
