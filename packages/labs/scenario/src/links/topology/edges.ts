// A graph's edges as one link for each direction between two switches.

import { TableError } from '@netreel/network-history';
import { MICROSECOND } from '@netreel/sim';
import { withoutUndefined } from '../../source/checked.js';
import type { LinkShape, TopologyShape } from '../shape.js';
import { coordinatesOf, fibreNs, positionsOf } from './geography.js';
import type { Graph, GraphEdge } from './graph.js';
import type { Quantities } from './quantities.js';

/** A value that the file leaves open: the key of a link that settles it, and what holds until then. */
export const DOUBTS = {
  unplaced: { key: 'latency', text: 'lacks coordinates, so latencies are guessed; set topology.latency, or that of' },
  straight: {
    key: 'latency',
    text: 'gives only straight distances, and real cables are longer; set topology.stretch, or the latency of',
  },
  unlimited: { key: 'bandwidth', text: 'gives only some edges a bandwidth; set topology.bandwidth, or that of' },
  bundled: { key: 'bandwidth', text: 'has parallel edges, which became one link; set the bandwidth of' },
} as const;

export interface EdgeLink {
  readonly entry: LinkShape & { readonly from: string; readonly to: string; readonly latency: number };
  readonly doubts: readonly (keyof typeof DOUBTS)[];
}

/** Self-loops are among them. Throws a TableError. */
export function edgeLinks(
  graph: Graph,
  names: ReadonlyMap<string, string>,
  quantities: Quantities,
  usual: TopologyShape,
): EdgeLink[] {
  const positions = positionsOf(graph);
  const placed = new Set(graph.nodes.filter(coordinatesOf).map(({ id }) => id));
  const hasRates = graph.edges.some((edge) => quantities.of(edge, 'bandwidth'));
  const links = new Map<string, EdgeLink>();
  for (const edge of graph.edges) {
    const [from, to] = [nameAt(edge, 'source', names), nameAt(edge, 'target', names)];
    const [one, other] = [positions.get(edge.source), positions.get(edge.target)];
    const statedNs = quantities.of(edge, 'latency');
    if (from === to && statedNs === undefined) continue;
    const distanceNs = one && other ? Math.round(fibreNs(one, other) * (usual.stretch ?? 1)) : 0;
    const isPlaced = placed.has(edge.source) && placed.has(edge.target);
    const knownNs = statedNs ?? (isPlaced ? distanceNs : usual.latency);
    if (knownNs === undefined && placed.size === 0) {
      const remedy = 'set topology.latency, or name an attribute as in units: { weight: ms }';
      throw new TableError(`this edge has no latency, and no node has a latitude and longitude; ${remedy}`, edge.line);
    }
    const bandwidth = quantities.of(edge, 'bandwidth') || usual.bandwidth;
    const values = withoutUndefined({
      latency: Math.max(MICROSECOND, knownNs ?? distanceNs),
      bandwidth,
      queue: bandwidth === undefined ? undefined : usual.queue,
      loss: quantities.of(edge, 'loss') || undefined,
      jitter: quantities.of(edge, 'jitter') || undefined,
    });
    const doubts = [
      ...(knownNs === undefined ? (['unplaced'] as const) : []),
      ...(isPlaced && (statedNs ?? usual.stretch) === undefined ? (['straight'] as const) : []),
      ...(hasRates && bandwidth === undefined ? (['unlimited'] as const) : []),
    ];
    for (const ends of [{ from, to }, ...(edge.isDirected || from === to ? [] : [{ from: to, to: from }])]) {
      const key = `${ends.from} ${ends.to}`;
      links.set(key, bundled(links.get(key), { entry: { ...ends, ...values }, doubts }));
    }
  }
  return [...links.values()];
}

function nameAt(edge: GraphEdge, end: 'source' | 'target', names: ReadonlyMap<string, string>): string {
  const name = names.get(edge[end]);
  if (name === undefined) throw new TableError(`no node has the id ${JSON.stringify(edge[end])}`, edge.line);
  return name;
}

/** Traffic would take the faster of two parallel edges, and spread over equally fast ones. */
function bundled(one: EdgeLink | undefined, other: EdgeLink): EdgeLink {
  if (one === undefined) return other;
  if (one.entry.latency !== other.entry.latency) return one.entry.latency < other.entry.latency ? one : other;
  const bandwidth = (one.entry.bandwidth ?? 0) + (other.entry.bandwidth ?? 0);
  if (bandwidth === 0) return one;
  return {
    entry: { ...one.entry, ...other.entry, bandwidth },
    doubts: [...new Set([...one.doubts, 'bundled' as const])],
  };
}
