// The rows of the fault kinds that drop, delay or change messages. They join the table of faults/kinds.ts.

import type { FaultEffect } from '@netreel/host';
import { MILLISECOND } from '@netreel/sim';
import { z } from 'zod';
import { QUEUE_LENGTH, QUEUE_PARAMETER, count, faultDuration } from './keys.js';
import { type PatternRow, row } from './row.js';
import { bandwidth, flag, oneOf, share, whole } from '../values.js';

export const ALWAYS_PPM = 1_000_000;
const SHARES = ['5%', '10%', '20%', '40%', '80%'];

const discarding = (effect: FaultEffect, description: string, drawn: readonly PatternRow[] = []) =>
  row({
    scope: 'traffic',
    family: 'network',
    description,
    drawn,
    value: count.or(oneOf(['all'])),
    example: 'all',
    rules: (count) => [{ effect, ...(count === 'all' ? {} : { count }) }],
  });

/** By their keys. */
export const TRAFFIC_FAULTS = {
  drop: discarding({ kind: 'loss' }, 'Drop all matching messages, or the next N of each sender', [
    {
      name: 'one-way',
      rank: 2,
      needsTwoHosts: true,
      description: 'Messages from one host to another are dropped',
      draw: ({ victim, peer }) => ({ drop: 'all', from: [victim], to: [peer()] }),
    },
    {
      name: 'lost-news',
      rank: 7,
      weight: 2,
      needsTwoHosts: true,
      description: 'Gossip is dropped',
      draw: ({ stream, gossip }) => ({ drop: stream.chance(3, 4) ? 'all' : 1 + stream.below(5), ...gossip() }),
    },
  ]),
  reject: discarding({ kind: 'reset' }, 'Like drop, and answer TCP with a reset'),
  loss: row({
    scope: 'traffic',
    family: 'network',
    description: 'Drop this percentage of messages',
    value: share,
    example: '10%',
    rules: (chancePpm) => [{ effect: { kind: 'loss' }, chancePpm }],
    drawn: [
      {
        name: 'loss',
        rank: 5,
        weightForPrograms: 1,
        description: 'A host loses 5 to 80 % of what it sends',
        draw: ({ victim, pick }) => ({ loss: pick(SHARES), from: [victim] }),
      },
      {
        name: 'udp-loss',
        rank: 6,
        description: 'A host loses 5 to 80 % of the UDP that it sends',
        draw: ({ victim, pick }) => ({ loss: pick(SHARES), protocol: 'udp', from: [victim] }),
      },
    ],
  }),
  bursts: row({
    scope: 'traffic',
    family: 'network',
    description: 'Drop messages in bursts (Gilbert-Elliott model)',
    value: z.strictObject({
      begin: share.describe('Probability that a message starts a burst'),
      end: share.describe('Probability that a message ends it'),
      lost: share.optional().describe('Loss during a burst (default: 100%)'),
      between: share.optional().describe('Loss between bursts (default: none)'),
    }),
    example: '{ begin: 1%, end: 20% }',
    rules: ({ begin, end, lost = ALWAYS_PPM, between = 0 }) => [
      { effect: { kind: 'burst-loss', beginPpm: begin, endPpm: end, badLossPpm: lost, goodLossPpm: between } },
    ],
  }),
  delay: row({
    scope: 'traffic',
    family: 'network',
    description: 'Add latency',
    value: faultDuration,
    example: '20ms',
    ownParameters: {
      jitter: faultDuration.describe('With delay: variation of the delay'),
      distribution: oneOf(['uniform', 'normal', 'pareto', 'paretonormal']).describe(
        'With jitter: uniform (the default), normal, pareto or paretonormal',
      ),
      correlation: share.describe('With jitter: correlation between consecutive delays'),
    },
    rules: (delayNs, { jitter = 0, distribution = 'uniform', correlation = 0 }) => [
      { effect: { kind: 'delay', delayNs, jitterNs: jitter, distribution, correlationPpm: correlation } },
    ],
    drawn: [
      {
        name: 'late-news',
        rank: 8,
        weight: 6,
        needsTwoHosts: true,
        overtakes: true,
        description: 'Gossip is delayed',
        draw: ({ pick, gossip }) => ({ delay: pick(['500ms', '2s', '5s', '10s']), ...gossip() }),
      },
      {
        name: 'delay',
        rank: 10,
        description: 'What a host sends is delayed by 20 ms to 3 s',
        draw: ({ victim, pick }) => ({ delay: pick(['20ms', '200ms', '1s', '3s']), from: [victim] }),
      },
    ],
  }),
  duplicate: row({
    scope: 'traffic',
    family: 'network',
    description: 'Deliver this percentage of messages twice',
    value: share,
    example: '5%',
    ownParameters: { after: faultDuration.describe('With duplicate: delay of the second packet (default: none)') },
    rules: (chancePpm, { after = 0 }) => [{ effect: { kind: 'duplicate', delayNs: after }, chancePpm }],
    drawn: [
      {
        name: 'duplicate',
        rank: 12,
        description: 'What a host sends is duplicated',
        draw: ({ victim, pick }) => ({ duplicate: pick(SHARES), after: pick(['1ms', '1s', '5s']), from: [victim] }),
      },
    ],
  }),
  reorder: row({
    scope: 'traffic',
    family: 'network',
    description: 'Hold back this percentage of messages, so that later ones overtake them',
    value: share,
    example: '5%',
    parameters: ['by'],
    rules: (chancePpm, { by = MILLISECOND }) => [{ effect: { kind: 'reorder', delayNs: by }, chancePpm }],
    drawn: [
      {
        name: 'mixed-news',
        rank: 9,
        weight: 2,
        needsTwoHosts: true,
        description: 'Gossip is reordered',
        draw: ({ pick, gossip }) => ({ reorder: pick(['50%', '80%']), by: pick(['1s', '5s']), ...gossip() }),
      },
      {
        name: 'reorder',
        rank: 11,
        description: 'What a host sends is reordered',
        draw: ({ victim, pick }) => ({ reorder: pick(SHARES), by: pick(['10ms', '500ms', '2s']), from: [victim] }),
      },
    ],
  }),
  corrupt: row({
    scope: 'traffic',
    family: 'network',
    description: 'Change bytes in this percentage of frames',
    value: share,
    example: '1%',
    parameters: ['bytes'],
    rules: (chancePpm, { bytes = 1 }) => [{ effect: { kind: 'corrupt', bytes }, chancePpm }],
  }),
  bandwidth: row({
    scope: 'traffic',
    family: 'network',
    description: 'Limit the bandwidth between each pair of nodes',
    value: bandwidth,
    example: '10Mbit',
    ownParameters: { queue: QUEUE_PARAMETER },
    rules: (bitsPerSecond, { queue = QUEUE_LENGTH }) => [{ effect: { kind: 'bandwidth', bitsPerSecond, queue } }],
  }),
  mtu: row({
    scope: 'traffic',
    family: 'network',
    description: 'Drop IP packets larger than this',
    value: whole(68, 65_535),
    example: '1400',
    ownParameters: { icmp: flag.describe('With mtu: notify senders by ICMP instead of dropping silently') },
    rules: (mtu, { icmp = false }) => [{ effect: { kind: 'mtu', mtu, answers: icmp } }],
  }),
};
