// A graph as its file states it, in either format.

import { TableError } from '@netreel/network-history';
import { SWITCHES_MAX, SWITCHED_DIRECTIONS_MAX } from '../shape.js';

/** By their names in lower case. */
export type Attributes = Map<string, string>;

export interface GraphNode {
  readonly id: string;
  readonly line: number;
  readonly attributes: Attributes;
}

export interface GraphEdge {
  readonly source: string;
  readonly target: string;
  readonly isDirected: boolean;
  readonly line: number;
  readonly attributes: Attributes;
}

export interface Graph {
  readonly nodes: readonly GraphNode[];
  readonly edges: readonly GraphEdge[];
}

export const NESTING_MAX = 32;
const ENTRIES_MAX = 500_000;
/** One for each direction, and a self-loop at each node. */
const EDGES_MAX = SWITCHED_DIRECTIONS_MAX + SWITCHES_MAX;

export const tooLarge = (what: string, line?: number): TableError =>
  new TableError(
    `the graph has ${what}; a lab has at most ${SWITCHES_MAX} switches and ${SWITCHED_DIRECTIONS_MAX / 2} links`,
    line,
  );

/** Counts the elements or keys of a file while it is parsed, and throws a TableError at the first past a limit. */
export function entryCounter(): (name: string, parent: string, line: number) => void {
  const counts = { all: 0, node: 0, edge: 0 };
  return (name, parent, line) => {
    if (parent === 'graph' && (name === 'node' || name === 'edge')) counts[name]++;
    if (counts.node > SWITCHES_MAX) throw tooLarge(`more than ${SWITCHES_MAX} nodes`, line);
    if (counts.edge > EDGES_MAX) throw tooLarge(`more than ${EDGES_MAX} edges`, line);
    if (++counts.all > ENTRIES_MAX) throw new TableError(`a graph has at most ${ENTRIES_MAX} elements or keys`, line);
  };
}

/** Gives the line of an offset. The offsets must not fall. */
export function lineCounter(text: string): (offset: number) => number {
  let [line, counted] = [1, 0];
  return (offset) => {
    for (; counted < offset; counted++) if (text[counted] === '\n') line++;
    return line;
  };
}
