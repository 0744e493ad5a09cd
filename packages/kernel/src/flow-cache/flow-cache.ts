// An exact-match flow cache at veths and NICs. Packets of a cached flow skip the lookups of bridges, tunnels, routes,
// rules and IPVS and repeat their effects. Histories, counters and timing equal those of the slow path.

import type { FlowCacheMode } from '@netreel/sim';
import type { Frame } from '@netreel/wire';
import type { KernelCore, KernelPort } from '../contract.js';
import type { NetDevice } from '../device/device.js';
import type { KernelEvent } from '../events.js';
import { FlowKey } from './flow-key.js';
import { Shortcut } from './shortcut.js';
import { Trace } from './trace.js';

/** Packets of a flow between two traces. A trace costs as much as several packets, which short flows never repay. */
const MISSES_A_TRACE = 16;
/** A full cache is flushed. */
const FLOWS_MAX = 4096;

/** All other events flush the cache. Sockets lie behind the end of a shortcut, and tracked flows have guards. */
const KEEPS_CACHE: ReadonlySet<KernelEvent['type']> = new Set([
  'SocketBound', 'Socket6Bound', 'SocketClosed', 'TcpStateChanged', 'Tcp6StateChanged', 'FlowCreated', 'FlowChanged',
  'FlowExpired', 'ConnectionBalanced', 'BalancedConnectionChanged', 'BalancedConnectionExpired',
]);

/** Shared by all kernels: a key is used before the next frame is read. */
const key = new FlowKey();

export class FlowCache {
  mode: FlowCacheMode = 'on';
  /** Packets that took a shortcut. */
  hits = 0;
  /** Set while a traced packet is on the slow path. */
  trace: Trace | undefined = undefined;
  /** By the hash of a flow's key: its shortcut, or how many of its packets have missed. */
  private readonly flows = new Map<number, Shortcut | number>();

  constructor(private readonly core: Pick<KernelCore, 'port' | 'tap'>) {}

  /** `port`, with events that invalidate this cache. */
  watching(port: KernelPort): KernelPort {
    return { ...port, emit: (event) => {
      if (KEEPS_CACHE.has(event.type)) this.abandonTrace();
      else this.flush();
      port.emit(event);
    } };
  }

  /** Does what `ingress.passUp(frame)` does. */
  passUp(ingress: NetDevice, frame: Frame): void {
    // Taps see a frame at every device; trains are cheap already.
    if (this.mode === 'off' || this.core.tap !== undefined || frame.segments > 1
      || !key.read(frame, ingress.row.index)) return ingress.passUp(frame);
    const flow = this.flows.get(key.hash) ?? 0;
    if (typeof flow === 'number') this.miss(ingress, frame, flow + 1);
    else if (flow.ingress === ingress && key.equals(flow.key) && flow.take(frame, this.core.port.now())) this.hits++;
    else this.miss(ingress, frame, frame.length > flow.sizeBytes ? MISSES_A_TRACE : 1);
  }

  /** The packet on the slow path does something that later ones cannot repeat. */
  abandonTrace(): void {
    this.trace = undefined;
  }

  flush(): void {
    this.abandonTrace();
    if (this.flows.size > 0) this.flows.clear();
  }

  private miss(ingress: NetDevice, frame: Frame, misses: number): void {
    if (this.flows.size >= FLOWS_MAX) this.flush();
    this.flows.set(key.hash, misses % MISSES_A_TRACE);
    if (misses === MISSES_A_TRACE || this.mode === 'eager') this.learn(ingress, frame);
    else ingress.passUp(frame);
  }

  private learn(ingress: NetDevice, frame: Frame): void {
    const { hash } = key;
    const shortcut = new Shortcut(ingress, key.copy(), frame.length, frame.start);
    this.trace = new Trace(frame, shortcut, key.isTunnelled, (complete) => {
      this.trace = undefined;
      if (complete !== undefined) this.flows.set(hash, complete);
    });
    try {
      ingress.passUp(frame);
    } finally {
      this.trace = undefined;
    }
  }
}
