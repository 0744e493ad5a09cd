// The attributes of edges that look like settings of a link, but have no effect.

import { TableError } from '@netreel/network-history';
import { choices, plainSpelling } from '@netreel/text';
import type { Graph, GraphEdge } from './graph.js';
import { AMOUNT, NO_VALUE, type Quantities } from './quantities.js';

/** These identify, describe or draw an edge, even if they hold a number. */
const DESCRIPTIVE = /^(?:source|target|key|index|(?:.*_|edge|link)?(?:id|name|label|note|type|date|colou?r))$/;
/** These set a link's behaviour, even if they hold a word. */
const BEHAVIOURAL = /queue|qdisc|aqm|loss|drop|delay|latency|jitter|bandwidth|capacity|duplex/;
/** The Topology Zoo repeats `LinkSpeedRaw` in these. */
const ZOO_SPEED = /^linkspeed(?:units)?$/;
const EDGE_QUANTITIES = ['latency', 'jitter', 'bandwidth', 'loss'] as const;
const NAME_LENGTH_MAX = 40;

/** Removes the attributes of `topology.ignore` from all edges. Throws a TableError. */
export function dropAttributes({ edges }: Graph, ignored: readonly string[]): void {
  for (const written of new Set(ignored)) {
    const changed = edges.filter(({ attributes }) => attributes.delete(written.toLowerCase()));
    if (changed.length === 0) throw new TableError(`ignore names ${written}, which no edge has`);
  }
}

export function unusedAttributeCaveats({ edges }: Graph, quantities: Quantities): string[] {
  const unused = new Set(edges.flatMap((edge) => unusedAttributes(edge, quantities)));
  if (unused.size === 0) return [];
  const names = choices([...unused].map((name) => name.slice(0, NAME_LENGTH_MAX)));
  const remedy = 'give each its unit under topology.units, or list it under topology.ignore';
  return [`has attributes of edges without an effect: ${names}; ${remedy}`];
}

function unusedAttributes(edge: GraphEdge, quantities: Quantities): string[] {
  const used = EDGE_QUANTITIES.map((quantity) => quantities.attributeOf(edge, quantity));
  const isRepeated = (name: string): boolean => ZOO_SPEED.test(name) && edge.attributes.has('linkspeedraw');
  return [...edge.attributes]
    .filter(([name]) => !used.includes(name) && !DESCRIPTIVE.test(name) && !isRepeated(name))
    .filter(([name, value]) => isSetting(name, plainSpelling(value)))
    .map(([name]) => name);
}

/** A value of 0 asks for nothing. */
function isSetting(name: string, value: string): boolean {
  const digits = AMOUNT.exec(value)?.[1];
  return digits === undefined ? BEHAVIOURAL.test(name) && !NO_VALUE.test(value) : Number(digits) !== 0;
}
