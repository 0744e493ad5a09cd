// The table of fault kinds. The scenario key, the option of `netreel fault add`, the editor schema, the reference page
// and the rules that nodes receive all follow from a kind's row.

import type { FaultEffect, FaultRule } from '@netreel/host';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { z } from 'zod';
import { type FaultOptions, type FaultParameter, count, faultDuration } from './fault-keys.js';
import { bandwidth, names, oneOf, percentage, share, whole } from './values.js';

/** What one rule of a kind adds to the selectors of its fault. `id` defaults to the kind's name. */
export type PartialRule = Pick<FaultRule, 'effect'>
  & Partial<Pick<FaultRule, 'id' | 'from' | 'to' | 'chancePpm' | 'count'>>;

/** Where rules apply: between nodes, there or at containers' veths, to whole hosts, or in the embedded DNS. */
export type FaultScope = 'underlay' | 'traffic' | 'host' | 'dns';

export interface FaultKindRow<Value extends z.ZodType = z.ZodType> {
  readonly scope: FaultScope;
  readonly description: string;
  readonly value: Value;
  /** A valid value, as YAML. */
  readonly example: string;
  readonly parameters?: readonly FaultParameter[];
  /** The value is a list of hosts, which must exist. */
  readonly namesHosts?: true;
  rules(value: z.output<Value>, options: FaultOptions): PartialRule[];
}

export const ALWAYS_PPM = 1_000_000;
/** txqueuelen of an Ethernet device. */
const QUEUE_LENGTH = 1000;
const SLOW_DNS_NS = 2 * SECOND;
const DNS_FAILURES = { servfail: 'SERVFAIL', nxdomain: 'NXDOMAIN', silent: 'silence', slow: '', stale: '',
  partial: '' } as const;

const row = <Value extends z.ZodType>(kind: FaultKindRow<Value>): FaultKindRow<Value> => kind;

const discarding = (effect: FaultEffect, description: string) => row({
  scope: 'traffic', description, value: count.or(oneOf(['all'])), example: 'all',
  rules: (count) => [{ effect, ...(count === 'all' ? {} : { count }) }],
});

const onHosts = (effect: FaultEffect, description: string) => row({
  scope: 'host', description, value: names, example: 'host1', namesHosts: true, rules: (from) => [{ effect, from }],
});

const onContainers = (action: 'kill' | 'pause', description: string) => row({
  scope: 'host', description, value: names, example: 'web', parameters: ['every'],
  rules: (containers, { every = 0 }) => containers.map((container, index) =>
    ({ id: `${action}-${index + 1}`, effect: { kind: 'container', container, action, everyNs: every } })),
});

/** Within a scope, the rules of one fault apply in the order of this table. */
export const FAULT_TABLE = {
  partition: row({
    scope: 'underlay', description: 'Drop all messages between these groups of nodes',
    value: z.array(names).min(2, 'a partition has two groups or more'), example: '[[host1], [host2, host3]]',
    rules: (groups) => groups.flatMap((from, a) => groups.flatMap((to, b): PartialRule[] =>
      (a === b ? [] : [{ id: `${a}-${b}`, effect: { kind: 'loss' }, from, to }]))),
  }),
  drop: discarding({ kind: 'loss' }, 'Drop all matching messages, or the next N of each sender'),
  reject: discarding({ kind: 'reset' }, 'Like drop, and answer TCP with a reset'),
  loss: row({
    scope: 'traffic', description: 'Drop this percentage of messages', value: share, example: '10%',
    rules: (chancePpm) => [{ effect: { kind: 'loss' }, chancePpm }],
  }),
  bursts: row({
    scope: 'traffic', description: 'Drop messages in bursts (Gilbert-Elliott model)',
    value: z.strictObject({
      begin: share.describe('Probability that a message starts a burst'),
      end: share.describe('Probability that a message ends it'),
      lost: share.optional().describe('Loss during a burst (default: 100%)'),
      between: share.optional().describe('Loss between bursts (default: none)'),
    }),
    example: '{ begin: 1%, end: 20% }',
    rules: ({ begin, end, lost = ALWAYS_PPM, between = 0 }) =>
      [{ effect: { kind: 'burst-loss', beginPpm: begin, endPpm: end, badLossPpm: lost, goodLossPpm: between } }],
  }),
  delay: row({
    scope: 'traffic', description: 'Add latency', value: faultDuration, example: '20ms',
    parameters: ['jitter', 'distribution', 'correlation'],
    rules: (delayNs, { jitter = 0, distribution = 'uniform', correlation = 0 }) =>
      [{ effect: { kind: 'delay', delayNs, jitterNs: jitter, distribution, correlationPpm: correlation } }],
  }),
  duplicate: row({
    scope: 'traffic', description: 'Deliver this percentage of messages twice', value: share, example: '5%',
    parameters: ['after'],
    rules: (chancePpm, { after = 0 }) => [{ effect: { kind: 'duplicate', delayNs: after }, chancePpm }],
  }),
  reorder: row({
    scope: 'traffic', description: 'Hold back this percentage of messages, so that later ones overtake them',
    value: share, example: '5%', parameters: ['by'],
    rules: (chancePpm, { by = MILLISECOND }) => [{ effect: { kind: 'reorder', delayNs: by }, chancePpm }],
  }),
  corrupt: row({
    scope: 'traffic', description: 'Change bytes in this percentage of frames', value: share, example: '1%',
    parameters: ['bytes'],
    rules: (chancePpm, { bytes = 1 }) => [{ effect: { kind: 'corrupt', bytes }, chancePpm }],
  }),
  bandwidth: row({
    scope: 'traffic', description: 'Limit the bandwidth between each pair of nodes', value: bandwidth,
    example: '10Mbit', parameters: ['queue'],
    rules: (bitsPerSecond, { queue = QUEUE_LENGTH }) => [{ effect: { kind: 'bandwidth', bitsPerSecond, queue } }],
  }),
  mtu: row({
    scope: 'traffic', description: 'Drop IP packets larger than this', value: whole(68, 65_535), example: '1400',
    parameters: ['icmp'],
    rules: (mtu, { icmp = false }) => [{ effect: { kind: 'mtu', mtu, answers: icmp } }],
  }),
  dns: row({
    scope: 'dns', description: 'Break the embedded DNS: servfail, nxdomain, silent, slow, stale (answers as when the ' +
      'fault began) or partial (omits one address)',
    value: oneOf(['servfail', 'nxdomain', 'silent', 'slow', 'stale', 'partial']), example: 'nxdomain',
    parameters: ['by'],
    rules: (mode, { by = mode === 'slow' ? SLOW_DNS_NS : 0, about, container = [] }) => [{ effect: { kind: 'dns',
      failure: DNS_FAILURES[mode], delayNs: by, stale: mode === 'stale', missing: mode === 'partial' ? 1 : 0,
      names: about === undefined ? [] : [about], clients: container } }],
  }),
  'power-loss': onHosts({ kind: 'power-loss' }, 'Power off these hosts; they boot from disk when the fault ends'),
  pause: onHosts({ kind: 'pause' }, 'Suspend these hosts as SIGSTOP would; overdue timers fire when the fault ends'),
  clock: row({
    scope: 'host', description: 'Set the clock rate of the hosts in from; below 100% is slow', example: '90%',
    value: percentage.refine((ppm) => ppm >= 10_000, 'a clock goes at 1% or more; use pause to stop a host'),
    rules: (ratePpm) => [{ effect: { kind: 'clock', ratePpm } }],
  }),
  'kill-engine': onHosts({ kind: 'engine-killed' },
    'Kill dockerd on these hosts; containers keep running without DNS and proxies until it restarts'),
  kill: onContainers('kill', 'Kill these containers'),
  freeze: onContainers('pause', 'Pause these containers'),
  'link-down': row({
    scope: 'host', description: 'Take down links of the hosts in from: eth0, docker0, or a container\'s by its name',
    value: names, example: 'eth0',
    rules: (links) => links.map((link, index) =>
      ({ id: `link-down-${index + 1}`, effect: { kind: 'link-down', link } })),
  }),
  neighbours: row({
    scope: 'host', description: 'Limit the size of the neighbour table (gc_thresh3)', value: count, example: '128',
    rules: (rows) => [{ effect: { kind: 'neighbour-limit', rows } }],
  }),
  exhaust: row({
    scope: 'host', description: 'Leave no free ports, or no free addresses on network (default: bridge)',
    value: oneOf(['ports', 'addresses']), example: 'ports',
    rules: (resource, { network }) => [{ effect: resource === 'ports' ? { kind: 'ports-taken' }
      : { kind: 'addresses-taken', network: network?.[0] ?? 'bridge' } }],
  }),
};

export type EffectName = keyof typeof FAULT_TABLE;
export const EFFECTS = Object.keys(FAULT_TABLE) as EffectName[];
