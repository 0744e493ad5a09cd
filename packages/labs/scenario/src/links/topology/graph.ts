// A graph as its file states it, in either format.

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

/** Gives the line of an offset. The offsets must not fall. */
export function lineCounter(text: string): (offset: number) => number {
  let [line, counted] = [1, 0];
  return (offset) => {
    for (; counted < offset; counted++) if (text[counted] === '\n') line++;
    return line;
  };
}
