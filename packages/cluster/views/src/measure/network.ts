// Measures of links, interfaces and TCP connections. A history holds no drops, queues or windows, so meters watch the
// nodes as they run.

import {
  type CallSink,
  CallWatch,
  type Metered,
  type NodeMaker,
  OverlayNode,
  type TcpPlace,
  type TcpQuantity,
  type TrafficPlace,
  type TrafficQuantity,
  attachMeters,
} from '@netreel/host';
import { type LabSpec, SECOND, type SimTime, formatTime } from '@netreel/sim';
import type { World } from '@netreel/world';
import { watchEnds, withEnds } from './ended-containers.js';
import type { Meter, MeterKind, Missing, Reading, Span } from './meter.js';
import { TcpLog } from './tcp-log.js';
import { TrafficLog } from './traffic-log.js';
import { WayLog } from './ways.js';

export interface NetworkSource {
  readonly place: TrafficPlace;
  readonly take: TrafficQuantity | 'rate' | 'mean-queue';
}

export interface TcpSource {
  readonly place: TcpPlace;
  readonly take: TcpQuantity;
}

const NETWORK_UNITS: Readonly<Record<NetworkSource['take'], string>> = {
  'bytes': 'B',
  'packets': '',
  'rate': 'bit/s',
  'drops': '',
  'queue': '',
  'mean-queue': '',
};

const TCP_UNITS: Readonly<Record<TcpSource['take'], string>> = {
  'cwnd': 'segments',
  'ssthresh': 'segments',
  'rtt': 's',
  'retransmissions': '',
  'pacing-rate': 'bit/s',
  'delivery-rate': 'bit/s',
};

export const network = {
  units: NETWORK_UNITS,
  meterOf: (source, taps, everyNs) => {
    const meter = taps.network.meter(source, everyNs);
    return 'owner' in source.place ? withEnds(meter, watchEnds(taps.history, [source.place.owner])) : meter;
  },
  watchesNodes: true,
  isTimeless: ({ take }) => take !== 'rate' && take !== 'mean-queue',
} satisfies MeterKind<NetworkSource>;

export const tcp = {
  units: TCP_UNITS,
  meterOf: (source, taps, everyNs) =>
    withEnds(taps.network.tcpMeter(source, everyNs), watchEnds(taps.history, [source.place.owner])),
  watchesNodes: true,
  isTimeless: () => true,
} satisfies MeterKind<TcpSource>;

export const NOT_WATCHED: Missing = { missing: 'the network of this run was not watched' };
/** With steady traffic, the grains at the ends of a span then change its sum by at most 2 %. */
const GRAINS_MIN = 50;
/** The grains at its ends only shift the span of a mean. */
const GRAINS_OF_MEAN_MIN = 2;

export class NetworkTap {
  /** Set by `logWays`. */
  wayLog: WayLog | undefined = undefined;
  private readonly metered: Metered[] = [];
  private readonly callSinks: CallSink[] = [];
  private calls: CallWatch | undefined = undefined;
  private world: World | undefined = undefined;
  private maker: NodeMaker | undefined = undefined;

  /** Whether a measure still waits for `watch`. */
  get isNeeded(): boolean {
    return (this.metered.some(({ kind }) => kind !== 'ways') || this.callSinks.length > 0) && this.world === undefined;
  }

  /** Whether a measure or the list of ways does. */
  get isWanted(): boolean {
    return this.metered.length + this.callSinks.length > 0 && this.world === undefined;
  }

  logWays(lab: LabSpec): void {
    this.wayLog = new WayLog(lab);
    this.metered.push({ kind: 'ways', sink: this.wayLog });
  }

  watchCalls(sink: CallSink): void {
    this.callSinks.push(sink);
  }

  /** Reports the calls that are still open. */
  end(at: SimTime): void {
    this.calls?.end(at);
  }

  /** Must be called before the world's first window. */
  watch(maker: NodeMaker, world: World): void {
    if (!this.isWanted) return;
    this.world = world;
    this.maker = maker;
    if (this.callSinks.length > 0) this.calls = CallWatch.add(maker, world.machines, this.callSinks);
    for (const [index, node] of maker.nodes) attachMeters(world.machines[index]!, node, this.metered);
    const { onReborn } = maker;
    maker.onReborn = (index, host) => {
      onReborn?.(index, host);
      attachMeters(world.machines[index]!, host, this.metered);
    };
  }

  /** The names of the nodes whose packets a shortcut has left out. */
  skippingNodes(): Set<string> {
    const skipping = [...(this.maker?.nodes ?? [])].filter(
      ([, node]) => !(node instanceof OverlayNode) && node.uplink.shortcuts.hasSkipped,
    );
    return new Set(skipping.map(([index]) => this.world!.machines[index]!.name));
  }

  meter({ place, take }: NetworkSource, everyNs = Infinity): Meter {
    const quantity = take === 'rate' ? 'bytes' : take === 'mean-queue' ? 'queue' : take;
    const log = new TrafficLog(quantity, () => this.world!.until);
    this.metered.push({ kind: 'traffic', place, sink: log });
    const read = (span: Span): Reading => {
      const spanNs = span.until - span.from;
      if (Math.min(spanNs, everyNs) < GRAINS_MIN * log.grainNs) return tooShort(GRAINS_MIN * log.grainNs);
      if (take === 'mean-queue') return { value: log.meanIn(span) };
      if (take === 'queue') return { value: log.peakIn(span) };
      return { value: take === 'rate' ? (8 * log.sumIn(span) * SECOND) / spanNs : log.sumIn(span) };
    };
    return () => {
      if (this.isNeeded) return NOT_WATCHED;
      if ('owner' in place && !log.isFound) {
        return { missing: `${place.owner} had no interface ${place.name} of its own, or no packet passed it` };
      }
      log.end();
      return log.doubt === undefined ? { read } : { missing: log.doubt };
    };
  }

  tcpMeter({ place, take }: TcpSource, everyNs = Infinity): Meter {
    const log = new TcpLog(take, () => this.world!.until);
    this.metered.push({ kind: 'tcp', place, sink: log });
    const read = (span: Span): Reading => {
      const leastNs = (take === 'retransmissions' ? GRAINS_MIN : GRAINS_OF_MEAN_MIN) * log.grainNs;
      if (Math.min(span.until - span.from, everyNs) < leastNs) return tooShort(leastNs);
      const value = log.valueIn(span);
      if (value !== undefined) return { value };
      return {
        missing: `no connection ${take === 'ssthresh' ? 'had left its first slow start' : 'sent data'} in that time`,
      };
    };
    return () => {
      if (this.isNeeded) return NOT_WATCHED;
      log.end();
      const port = place.port === undefined ? '' : ` with port ${place.port}`;
      return log.isFound
        ? { read }
        : { missing: `${place.owner} sent nothing over a TCP connection of its own${port}` };
    };
  }
}

const tooShort = (leastNs: number): Missing => ({
  missing: `with so much traffic, an interval must last at least ${formatTime(leastNs)}`,
});
