// What a namespace's tools read that no table holds: counters, and the time that is left to what expires.

import type { Ipv4 } from '@netreel/wire';
import type { FlowCounters } from './filter/flow-room.js';
import type { ChainRow, FlowRow, IpVersion, RuleRow } from './filter/tables.js';
import type { RuleCounters } from './filter/trail.js';
import type { Kernel } from './kernel.js';
import type { KernelMessage } from './log.js';
import type { QdiscCounters, QdiscDetails } from './qdisc/discipline.js';
import type { LinkRow } from './tables.js';
import type { TcpDiagnostics } from './transport/tcp-diagnostics.js';
import type { WireguardDevice } from './wireguard/device.js';

/** A path's MTU as a router has told it. */
export interface LearntMtu {
  readonly mtu: number;
  readonly restNs: number;
}

/** The secret keys and the counters of a WireGuard device. An absent key is empty. */
interface WireguardState {
  readonly privateKey: string;
  peer(publicKey: string): Readonly<{ presharedKey: string; receivedBytes: number; sentBytes: number }>;
}

/** A reading is undefined where nothing has been counted. */
export interface Gauges {
  qdisc(link: LinkRow, handle: number): Readonly<QdiscCounters> | undefined;
  qdiscDetails(link: LinkRow, handle: number): QdiscDetails | undefined;
  /** Of a rule, or of a built-in chain's policy. */
  rule(version: IpVersion, row: RuleRow | ChainRow): Readonly<RuleCounters> | undefined;
  /** The link must be a WireGuard device. */
  wireguard(link: LinkRow): WireguardState | undefined;
  learntMtu(target: Ipv4): LearntMtu | undefined;
  /** A snapshot of the TCP sockets, by their numbers. Undefined in a recorded past. */
  tcp(): ReadonlyMap<number, TcpDiagnostics> | undefined;
  /** How many flows are tracked, and what a full table has cost. */
  flows(): Readonly<FlowCounters & { count: number }> | undefined;
  /** Of the whole kernel. */
  messages(): readonly KernelMessage[] | undefined;
  /** Nanoseconds until a tracked flow or a balanced connection ends, if nothing comes. */
  restOfFlow(row: FlowRow): number;
  restOfConnection(connection: number): number;
}

/** The gauges of one namespace of a live kernel. */
export function gaugesOf(kernel: Kernel, netns: string): Gauges {
  const stack = kernel.stacks.get(netns);
  return {
    qdisc: ({ index }, handle) => kernel.devices.get(index)?.queue?.countersOf(handle),
    qdiscDetails: ({ index }, handle) => kernel.devices.get(index)?.queue?.detailsOf(handle),
    rule: (version, row) => (version === 4 ? stack?.filter : stack?.filter6)?.rules.countersOf(row),
    wireguard: ({ index }) => kernel.devices.get(index) as WireguardDevice | undefined,
    learntMtu: (target) => stack?.routes?.learntMtu(target),
    tcp: () => stack?.diagnoseTcp() ?? new Map(),
    flows: () =>
      stack?.filter && { ...stack.filter.flows.counters, count: kernel.tables.filters.get(netns)?.flows.size ?? 0 },
    messages: () => kernel.log.messages,
    restOfFlow: (row) => stack?.filter?.flows.restOf(row) ?? 0,
    restOfConnection: (connection) => stack?.balancer.restOf(connection) ?? 0,
  };
}
