// The latency, bandwidth and loss that the attributes of an edge or a node state.

import { TableError } from '@netreel/network-history';
import { type Spelled, plainSpelling, readBandwidth, readDuration, readShare } from '@netreel/text';
import { FIBRE_NS_PER_KM } from './geography.js';
import type { Graph, GraphEdge, GraphNode } from './graph.js';

const QUANTITIES = {
  latency: { names: ['latency', 'delay'], read: readDuration, example: 'ms' },
  jitter: { names: ['jitter'], read: readDuration, example: 'ms' },
  bandwidth: {
    names: ['bandwidth', 'bw', 'capacity', 'rate', 'speed', 'linkspeedraw'],
    read: readBandwidth,
    example: 'Mbit',
  },
  loss: { names: ['loss', 'packet_loss', 'packetloss'], read: readShare, example: 'percent' },
  up: { names: ['host_bandwidth_up', 'bandwidth_up', 'bandwidthup'], read: readBandwidth, example: 'Mbit' },
  down: { names: ['host_bandwidth_down', 'bandwidth_down', 'bandwidthdown'], read: readBandwidth, example: 'Mbit' },
};
type Quantity = keyof typeof QUANTITIES;

/** Of the Topology Zoo and of Shadow. */
const USUAL_UNITS = { linkspeedraw: 'bit', packet_loss: 'fraction', packetloss: 'fraction' };
const SHADOW_1_UNITS = { latency: 'ms', jitter: 'ms', bandwidthup: 'KiB/s', bandwidthdown: 'KiB/s' };

/** Units that a scenario's values lack, as multiples of one that they have. */
const MULTIPLES = new Map<string, readonly [factor: number, unit: string]>([
  ['km', [FIBRE_NS_PER_KM, 'ns']],
  ['fraction', [100, '%']],
  ['KiB/s', [8 * 1024, 'bit']],
  ['Kibit', [1024, 'bit']],
  ['Mibit', [1024 ** 2, 'bit']],
  ['Gibit', [1024 ** 3, 'bit']],
  ['Tbit', [1000, 'Gbit']],
]);

/** The digits and the unit. */
export const AMOUNT = /^\+?((?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?) ?([a-z%/]*)$/i;
export const NO_VALUE = /^(?:|nan|none)$/i;

export class Quantities {
  /** By attribute. Those that the scenario names come first. */
  private readonly meanings = new Map<string, { readonly quantity: Quantity; readonly unit: string | undefined }>();

  /** `given`: units by attribute. That of an unknown attribute also says what it is. Throws a TableError. */
  constructor({ nodes, edges }: Graph, given: Readonly<Record<string, string>>) {
    const present = new Set([...edges, ...nodes].flatMap(({ attributes }) => [...attributes.keys()]));
    for (const [written, unit] of Object.entries(given)) {
      const name = written.toLowerCase();
      if (!present.has(name)) throw new TableError(`units names ${written}, which no edge or node has`);
      const quantity = quantityNamed(name) ?? quantityIn(unit);
      if (!quantity) throw new TableError(`${unit} is not a unit such as ms, km, Mbit, percent or fraction`);
      this.meanings.set(name, { quantity, unit });
    }
    const usual = new Map(Object.entries({ ...USUAL_UNITS, ...(present.has('bandwidthup') && SHADOW_1_UNITS) }));
    for (const name of present) {
      // As in delay_ms.
      const [, stem = '', suffix = ''] = /^(.+)[_ ]\(?(\w+)\)?$/.exec(name) ?? [];
      const hasUnit = quantityIn(suffix) !== undefined;
      const quantity = quantityNamed((hasUnit ? stem : name).replace(/^(?:link|propagation)_/, ''));
      if (!quantity || this.meanings.has(name)) continue;
      this.meanings.set(name, { quantity, unit: hasUnit ? suffix : usual.get(name) });
    }
  }

  /** Throws a TableError. */
  of(part: GraphNode | GraphEdge, quantity: Quantity): number | undefined {
    const name = this.attributeOf(part, quantity);
    if (name === undefined) return undefined;
    const { attributes, line } = part;
    const { unit } = this.meanings.get(name)!;
    const text = plainSpelling(attributes.get(name)!);
    const [, digits, own] = AMOUNT.exec(text) ?? [];
    if (!digits) throw new TableError(`${name}: expected a number of 0 or more, not ${JSON.stringify(text)}`, line);
    if (Number(digits) === 0) return 0;
    if (!own && !unit) {
      const example = `units: { ${name}: ${QUANTITIES[quantity].example} }`;
      throw new TableError(`${name} ${text} has no unit; name it in topology, as in ${example}`, line);
    }
    const value = read(quantity, Number(digits), own || unit!);
    if (typeof value !== 'number') throw new TableError(`${name}: ${value.problem}`, line);
    return value;
  }

  /** The first attribute that states the quantity. */
  attributeOf({ attributes }: GraphNode | GraphEdge, wanted: Quantity): string | undefined {
    for (const [name, { quantity }] of this.meanings) {
      if (quantity === wanted && !NO_VALUE.test(plainSpelling(attributes.get(name) ?? ''))) return name;
    }
    return undefined;
  }
}

const ALL = Object.keys(QUANTITIES) as Quantity[];
const quantityNamed = (name: string) => ALL.find((quantity) => QUANTITIES[quantity].names.includes(name));
const quantityIn = (unit: string) => ALL.find((quantity) => typeof read(quantity, 1, unit) === 'number');

function read(quantity: Quantity, amount: number, unit: string): Spelled {
  const [factor, base] = MULTIPLES.get(unit) ?? [1, unit];
  return QUANTITIES[quantity].read(`${(amount * factor).toFixed(9).replace(/\.?0+$/, '')} ${base}`);
}
