// Ways of packets as somebody would draw them: from one place to another, over these devices, and what became of them.

import type { SimTime } from '@netreel/sim';
import { type Hop, type Trace, type Traces, lossOf } from './traces.js';

/** A node and the container on it; an empty name is the host itself. */
export type Station = readonly [node: number, container: string];

export interface Packet {
  readonly at: SimTime;
  /** In tcpdump's words. */
  readonly text: string;
  readonly from: Station;
  readonly to: Station;
  /** Why it was lost; empty for one that arrived. */
  readonly lost: string;
  readonly hops: readonly Hop[];
  readonly cause: { readonly node: number; readonly sequence: number };
}

export class PacketTeller {
  /** Whose an address is: the container that took packets for it in. */
  private readonly holders = new Map<number, Station>();

  constructor(private readonly names: readonly string[], private readonly traces: Traces) {}

  /** Packets that set out by then, in that order; they are told once. */
  takeUntil(until: SimTime): Packet[] {
    const traces = this.traces.take(until);
    for (const { hops, target } of traces) {
      const last = hops[hops.length - 1]!;
      if (last.direction === 'in' && ownerOf(last.place) !== '') this.holders.set(target, stationOf(last));
    }
    return traces.map((trace) => this.packetOf(trace)).sort((one, other) => one.at - other.at);
  }

  private packetOf(trace: Trace): Packet {
    const { hops: all, text, target, cause } = trace;
    const loss = lossOf(trace);
    const seen = all.filter((hop) => hop.direction !== 'lost' || hop === loss);
    const hops = seen.length === 0 ? all : seen;
    const last = loss ?? hops[hops.length - 1]!;
    // What is lost between two hosts was on its way to another one than the last that saw it.
    const beyond = loss === undefined ? undefined : /^on the wire to (.+)$/.exec(loss.place)?.[1];
    // Bridges of different hosts use the same addresses.
    const holder = this.holders.get(target);
    const to = beyond === undefined ? stationOf(last)
      : holder !== undefined && this.names[holder[0]] === beyond ? holder : [this.names.indexOf(beyond), ''] as const;
    return { at: hops[0]!.at, text, from: stationOf(hops[0]!), to, lost: loss?.reason ?? '', hops,
      cause: { node: cause.causeNode, sequence: cause.causeSequence } };
  }
}

/** `web` of `eth0 of web`; empty for devices of the host itself. */
const ownerOf = (place: string): string => / of (?:balancer of |network )?(.+)$/.exec(place)?.[1] ?? '';
const stationOf = ({ node, place }: Hop): Station => [node, ownerOf(place)];
