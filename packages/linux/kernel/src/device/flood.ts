// The copies of a frame that a bridge floods. Those that cross plain veths all arrive at one moment, so they share an
// agenda entry and a frame until then. Otherwise containers that start together would take quadratic memory.

import { type Handler, reportFailure } from '@netreel/sim';
import type { Frame } from '@netreel/wire';
import type { Device, KernelCore } from '../contract.js';
import { VETH_DELAY_NS, VethDevice } from './veth.js';

export class Flood implements Handler<Frame> {
  private readonly receivers: VethDevice[] = [];

  private constructor(private readonly core: KernelCore) {}

  /**
   * Transmits a copy of `frame` through `port`, as a part of `flood` if it can. Returns the flood that the next copy
   * may join. Any other transmission ends a flood, which keeps the order of arrivals.
   */
  static transmit(core: KernelCore, port: Device, frame: Frame, flood: Flood | undefined): Flood | undefined {
    if (!(port instanceof VethDevice && port.isPlainFor(frame))) {
      port.transmit(core.pool.copy(frame));
      return undefined;
    }
    const receiver = port.transmitShared(frame);
    if (flood === undefined) core.port.defer(VETH_DELAY_NS, (flood = new Flood(core)), core.pool.copy(frame));
    flood.receivers.push(receiver);
    return flood;
  }

  fire(frame: Frame): void {
    const { pool } = this.core;
    for (const receiver of this.receivers) {
      try {
        receiver.receive(pool.copy(frame));
      } catch (error) {
        reportFailure('an event', error);
      }
    }
    pool.release(frame);
  }
}
