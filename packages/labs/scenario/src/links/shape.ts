// The keys of an entry of `underlay.links`, and those of `underlay.topology`.

import { VALUES } from '@netreel/network-history';
import type { LinkQueue, QueueLength } from '@netreel/sim';
import { plainSpelling, readSize, readWhole } from '@netreel/text';
import { z } from 'zod';
import { bandwidth, duration, flag, share, text, word } from '../values.js';

export const SWITCHES_MAX = 1_000;
export const SWITCHED_DIRECTIONS_MAX = 10_000;
const QUEUE_PACKETS_MAX = 100_000;
const QUEUE_BYTES_MAX = 100_000_000;

export const latency = duration.refine((ns) => ns > 0, 'a latency must be more than 0');

const LENGTHS = `1 to ${QUEUE_PACKETS_MAX} packets, a size up to ${QUEUE_BYTES_MAX / 1e6}MB`;

function readLength(plain: string): QueueLength | undefined {
  const [packets, bytes] = [readWhole(plain.replace(/ ?(p|packets?)$/i, '')), readSize(plain)];
  if (typeof packets === 'number' && packets >= 1 && packets <= QUEUE_PACKETS_MAX)
    return { kind: 'pfifo', limit: packets };
  return typeof bytes === 'number' && bytes <= QUEUE_BYTES_MAX ? { kind: 'bfifo', limit: bytes } : undefined;
}

function refuse(context: z.RefinementCtx, message: string): never {
  context.addIssue({ code: 'custom', message });
  return z.NEVER;
}

const queue = text.transform((given, context): LinkQueue => {
  const plain = plainSpelling(given);
  if (/^fq[-_ ]?codel$/i.test(plain)) return { kind: 'fq_codel' };
  if (/^codel$/i.test(plain)) return { kind: 'codel' };
  return (
    readLength(plain)
    ?? refuse(context, `${JSON.stringify(given)} is not a queue; expected ${LENGTHS}, codel or fq_codel`)
  );
});

const ecnThreshold = text.transform(
  (given, context): QueueLength =>
    readLength(plainSpelling(given))
    ?? refuse(context, `${JSON.stringify(given)} is not a queue's length; expected ${LENGTHS.replace(',', ' or')}`),
);

const burst = text.transform((given, context): number => {
  const bytes = readSize(plainSpelling(given));
  return typeof bytes === 'number' && bytes <= QUEUE_BYTES_MAX
    ? bytes
    : refuse(context, `${JSON.stringify(given)} is not a burst; expected a size up to ${QUEUE_BYTES_MAX / 1e6}MB`);
});

export const linkShape = z
  .strictObject({
    'between': z
      .tuple([text, text])
      .optional()
      .describe('Two hosts, switches or underlay networks, or router; each direction has its own queue'),
    'from': text.optional().describe('With to: one direction. Alone: the uplink of this host or network'),
    'to': text.optional().describe('Alone: the downlink of this host or network'),
    'latency': latency.optional().describe('One-way delay; that of an uplink or downlink adds to the rest of the path'),
    'bandwidth': bandwidth.optional().describe('The rate that all its traffic shares; default: no limit'),
    'queue': queue
      .optional()
      .describe('Tail drop after so many packets or a size such as 64kB, codel or fq_codel (default: 1000)'),
    'ecn-threshold': ecnThreshold
      .optional()
      .describe('Marks packets with ECN while the queue holds more than so many packets, or a size such as 30kB'),
    'police': z
      .strictObject({
        rate: bandwidth.describe('The rate at which the bucket fills'),
        burst: burst.describe('The size of the bucket, such as 100kB'),
      })
      .optional()
      .describe('A token bucket before the queue, which drops what exceeds it and delays nothing'),
    'loss': share.optional().describe('The share of packets that it loses at random'),
    'jitter': duration
      .optional()
      .describe('The delay varies evenly by up to this much either way; packets keep their order'),
    'trace': word
      .optional()
      .describe(
        'A recorded history of one path, as the fault replay takes it. It begins with the first workload, and repeats',
      ),
    'values': z
      .enum(VALUES)
      .optional()
      .describe('With trace: what the series or columns without a telling name measure'),
    'optional': flag.optional().describe('With trace: its outages may miss all work, and the run still passes'),
  })
  .refine(({ trace, optional }) => trace !== undefined || optional === undefined, 'optional needs a trace')
  .refine(({ trace, values }) => trace !== undefined || values === undefined, 'values needs a trace')
  .refine(
    ({ between, from, to }) => (between === undefined) !== ((from ?? to) === undefined),
    'a link has either between, or one or both of from and to',
  );

export type LinkShape = z.output<typeof linkShape>;

export const namesOf = ({ between, from, to }: LinkShape): (string | undefined)[] => between ?? [from, to];

/** A key for each direction that an entry covers. */
export function directionsOf(entry: LinkShape): string[] {
  const [from, to] = namesOf(entry);
  return [[from, to], ...(entry.between ? [[to, from]] : [])].map((ends) => JSON.stringify(ends));
}

export const topologyShape = z.strictObject(
  {
    file: word.describe('GraphML or GML. Each node becomes a switch, and each edge a link'),
    attach: z.record(z.string(), word).optional().describe('By host, network or router: the label or id of its node'),
    latency: latency.optional().describe('Of edges that have neither a latency nor coordinates at both ends'),
    stretch: z.coerce
      .number<number | string>()
      .min(1)
      .max(100)
      .optional()
      .describe('How many times as long as the great circle a cable is (default: 1, with a warning)'),
    bandwidth: bandwidth.optional().describe('Of edges that state none; default: no limit'),
    queue: queue.optional().describe('Of each edge with a bandwidth (default: 1000)'),
    units: z
      .record(z.string(), word)
      .optional()
      .describe('By attribute: the unit of its bare numbers, such as ms, km, Mbit, percent or fraction'),
    ignore: z.array(word).optional().describe('Attributes of edges that have no effect, and get no warning'),
  },
  { error: ({ code }) => (code === 'invalid_type' ? 'expected { file: FILE, attach: { HOST: NODE } }' : undefined) },
);

export type TopologyShape = z.output<typeof topologyShape>;
