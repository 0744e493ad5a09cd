// The names of the switches that a graph's nodes become, and the node that a scenario means.

import { TableError } from '@netreel/network-history';
import { choices, didYouMean } from '@netreel/text';
import { isHostName } from '../../lab/host-shape.js';
import type { GraphNode } from './graph.js';

/** Leaves room for a number within the length of a host's name. */
const STEM_LENGTH_MAX = 24;

const labelOf = ({ id, attributes }: GraphNode): string => attributes.get('label') || attributes.get('name') || id;

/** By id: `São Paulo` is sao-paulo and `7` is n7. Names that are shared or `taken` get -1, -2 … in the file's order. */
export function switchNames(nodes: readonly GraphNode[], taken: readonly string[]): Map<string, string> {
  const stems = nodes.map((node) => (slugOf(labelOf(node)) || slugOf(node.id)).replace(/^(?![a-z])/, 'n'));
  const used = new Set([...taken, ...stems]);
  const names = new Map<string, string>();
  for (const [place, { id, line }] of nodes.entries()) {
    if (names.has(id)) throw new TableError(`a second node with the id ${JSON.stringify(id)}`, line);
    const stem = stems[place]!;
    const isFree = isHostName(stem) && !taken.includes(stem) && stems.indexOf(stem) === stems.lastIndexOf(stem);
    let name = stem;
    if (!isFree) for (let count = 1; used.has(name); count++) name = `${stem}-${count}`;
    used.add(name);
    names.set(id, name);
  }
  return names;
}

const slugOf = (label: string): string =>
  label
    .normalize('NFKD')
    .replace(/\p{Mark}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, STEM_LENGTH_MAX)
    .replace(/^-|-$/g, '');

/** The node with this label or id, or else with this switch's name. Throws a TableError. */
export function findNode(nodes: readonly GraphNode[], names: ReadonlyMap<string, string>, wanted: string): GraphNode {
  const matching = nodes.filter((node) => labelOf(node) === wanted || node.id === wanted);
  if (matching.length > 1) {
    const each = matching.map(({ id, line }) => `${names.get(id)!} (line ${line})`);
    throw new TableError(`several nodes have the label or id ${JSON.stringify(wanted)}; choose from ${choices(each)}`);
  }
  const node = matching[0] ?? nodes.find(({ id }) => names.get(id) === wanted);
  if (node !== undefined) return node;
  const known = [...names.values()];
  throw new TableError(`no node ${JSON.stringify(wanted)}; there are ${choices(known)}${didYouMean(wanted, known)}`);
}
