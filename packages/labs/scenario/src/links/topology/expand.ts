// `underlay.topology` as switches, and as the entries that come before those of `underlay.links`.

import { TableError } from '@netreel/network-history';
import type { LinkEnd, SwitchesSpec } from '@netreel/sim';
import { choices } from '@netreel/text';
import { withoutUndefined } from '../../source/checked.js';
import type { ScenarioSource } from '../../source/position.js';
import type { ScenarioShape } from '../../shape.js';
import { endNamed, readUnderlayFile, withinFile } from '../lookup.js';
import { type LinkShape, SWITCHED_DIRECTIONS_MAX, directionsOf, namesOf } from '../shape.js';
import { DOUBTS, type EdgeLink, edgeLinks } from './edges.js';
import { coordinatesOf } from './geography.js';
import { readGml } from './gml.js';
import { type Graph, tooLarge } from './graph.js';
import { readGraphml } from './graphml.js';
import { findNode, switchNames } from './names.js';
import { Quantities } from './quantities.js';
import { dropAttributes, unusedAttributeCaveats } from './unused-attributes.js';

export interface Topology extends Pick<SwitchesSpec, 'coordinates'> {
  readonly switches: readonly string[];
  readonly entries: readonly LinkShape[];
  readonly caveats: readonly string[];
}

/** A host at a switch, with the bandwidths that Shadow gives each host of a node. */
interface Attachment {
  readonly host: string;
  readonly at: string;
  readonly up: number | undefined;
  readonly down: number | undefined;
}

export const TOPOLOGY_PATH = ['underlay', 'topology'];

/** `places`: the lab's networks and hosts, and its router. */
export function expandTopology(
  source: ScenarioSource,
  { topology, switches = [], links: own }: ScenarioShape['underlay'],
  places: ReadonlyMap<string, LinkEnd>,
): Topology {
  if (topology === undefined) return { switches: [], entries: [], caveats: [] };
  const { file, attach = {}, units = {}, ignore = [] } = topology;
  return readUnderlayFile(source, [...TOPOLOGY_PATH, 'file'], file, (text) => {
    const graph = readGraph(text);
    dropAttributes(graph, ignore);
    const names = switchNames(graph.nodes, ['hosts', ...places.keys(), ...switches]);
    const quantities = new Quantities(graph, units);
    const all = edgeLinks(graph, names, quantities, topology);
    const links = all.filter(({ entry }) => entry.from !== entry.to);
    if (topology.queue && !links.some(({ entry }) => entry.queue)) {
      throw source.error([...TOPOLOGY_PATH, 'queue'], `a queue needs a bandwidth, and ${file} states none`);
    }
    const attachments = new Map<string, Attachment>();
    for (const [place, wanted] of Object.entries(attach)) {
      const path = [...TOPOLOGY_PATH, 'attach', place];
      const node = withinFile(source, path, file, () => findNode(graph.nodes, names, wanted));
      const [up, down] = [quantities.of(node, 'up') || undefined, quantities.of(node, 'down') || undefined];
      for (const host of endNamed(source, path, places, place).hosts) {
        attachments.set(host, { host, at: names.get(node.id)!, up, down });
      }
    }
    const access = accessLinks([...attachments.values()], all);
    const entries = [...links.map(({ entry }) => entry), ...access.entries];
    const linked = new Set([...entries, ...own].flatMap(namesOf));
    const doubts = doubtsAbout(withoutDeadEnds(links, [...access.entries, ...own]), own);
    const located = graph.nodes.flatMap((node) => {
      const name = names.get(node.id)!;
      const coordinates = coordinatesOf(node);
      return coordinates && linked.has(name) ? [[name, coordinates] as const] : [];
    });
    const unused = unusedAttributeCaveats(graph, quantities);
    return {
      ...(located.length > 0 && { coordinates: Object.fromEntries(located) }),
      switches: [...names.values()].filter((name) => linked.has(name)),
      entries,
      caveats: [...doubts, ...access.caveats, ...unused].map((caveat) => `${file} ${caveat}`),
    };
  });
}

function readGraph(text: string): Graph {
  const graph = text.trimStart().startsWith('<') ? readGraphml(text) : readGml(text);
  if (graph.edges.length === 0) throw new TableError('the graph has no edge');
  const edges = graph.edges.filter(({ source, target }) => source !== target);
  const directions = edges.reduce((sum, { isDirected }) => sum + (isDirected ? 1 : 2), 0);
  if (directions > SWITCHED_DIRECTIONS_MAX) throw tooLarge(`${edges.length} edges between different nodes`);
  return graph;
}

/** A self-loop is the way between two hosts of one node. Their own links can stand for it if no host is elsewhere. */
function accessLinks(attachments: readonly Attachment[], links: readonly EdgeLink[]): Omit<Topology, 'switches'> {
  const loops = links
    .map(({ entry }) => entry)
    .filter(({ from, to }) => from === to && attachments.filter(({ at }) => at === from).length > 1);
  const loop = loops.find(({ from }) => attachments.every(({ at }) => at === from));
  const latency = loop && Math.ceil(loop.latency / 2);
  return {
    entries: attachments.flatMap(({ host, at, up, down }) => [
      withoutUndefined({ from: host, to: at, bandwidth: up, latency, loss: loop?.loss, jitter: loop?.jitter }),
      withoutUndefined({ from: at, to: host, bandwidth: down, latency }),
    ]),
    caveats: loop ? [] : loops.map(({ from }) => `has a self-loop at ${from}, which its hosts skip; give each a node`),
  };
}

/** Leaves out the branches that lead to no end of `others`, since no traffic takes them even after a cut. */
function withoutDeadEnds(links: readonly EdgeLink[], others: readonly LinkShape[]): EdgeLink[] {
  const kept = new Set(others.flatMap(namesOf));
  const peers = new Map<string, Set<string>>();
  for (const { from, to } of links.map(({ entry }) => entry)) {
    peers.set(from, (peers.get(from) ?? new Set<string>()).add(to));
    peers.set(to, (peers.get(to) ?? new Set<string>()).add(from));
  }
  const queue = [...peers.keys()];
  for (const name of queue) {
    const own = peers.get(name);
    if (own === undefined || own.size > 1 || kept.has(name)) continue;
    peers.delete(name);
    for (const peer of own) peers.get(peer)!.delete(name);
    queue.push(...own);
  }
  return links.filter(({ entry }) => peers.has(entry.from) && peers.has(entry.to));
}

function doubtsAbout(links: readonly EdgeLink[], own: readonly LinkShape[]): string[] {
  return Object.entries(DOUBTS).flatMap(([doubt, { key, text }]) => {
    const settled = new Set(own.filter((entry) => entry[key] ?? entry.trace).flatMap(directionsOf));
    const open = links
      .filter(({ entry, doubts }) => doubts.some((each) => each === doubt) && !settled.has(directionsOf(entry)[0]!))
      .map(({ entry }) => `[${[entry.from, entry.to].sort().join(', ')}]`);
    return open.length === 0 ? [] : [`${text} ${choices([...new Set(open)])}`];
  });
}
