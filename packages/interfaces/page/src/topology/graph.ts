// A topology as an undirected graph.

import type { Topology } from '@netreel/views';

/** The links between two vertices, in both directions. A host's tie to its network has none. */
export interface Edge {
  readonly ends: readonly [number, number];
  readonly links: number[];
}

/** By vertex. */
export type Neighbours = readonly (readonly number[])[];

export function edgesOf({ vertices, links }: Topology): Edge[] {
  const edges = new Map<string, Edge>();
  const between = (a: number, b: number): Edge => {
    const key = `${Math.min(a, b)} ${Math.max(a, b)}`;
    if (!edges.has(key)) edges.set(key, { ends: [a, b], links: [] });
    return edges.get(key)!;
  };
  links.forEach(({ from, to }, link) => between(from, to).links.push(link));
  vertices.forEach(({ members }, vertex) => members?.forEach((member) => between(vertex, member)));
  return [...edges.values()];
}

export function neighboursOf(topology: Topology): Neighbours {
  const neighbours = topology.vertices.map((): number[] => []);
  for (const { ends } of edgesOf(topology)) {
    neighbours[ends[0]]!.push(ends[1]);
    neighbours[ends[1]]!.push(ends[0]);
  }
  return neighbours;
}

/** Breadth-first search: the hops from the nearest start to each vertex that can be reached. */
export function hopsFrom(
  neighbours: Neighbours,
  starts: readonly number[],
  mayEnter: (vertex: number) => boolean = () => true,
): Map<number, number> {
  const found = new Map(starts.map((start) => [start, 0]));
  for (const [vertex, hops] of found) {
    for (const next of neighbours[vertex]!) if (!found.has(next) && mayEnter(next)) found.set(next, hops + 1);
  }
  return found;
}
