// A veth pair: what one end transmits, the other receives a moment later. The only hop inside a host that goes through
// the agenda, which also keeps any path through bridges and stacks from nesting without end.

import { type Handler, MICROSECOND } from '@netreel/sim';
import { type Frame, splitTrain } from '@netreel/wire';
import type { Crossing } from '../contract.js';
import { NetDevice } from './device.js';

export const VETH_DELAY_NS = 10 * MICROSECOND;

/** Where a link ends that leads out of the simulation. */
export interface Outlet {
  take(frame: Frame): boolean;
  /** The link is gone. */
  closed(): void;
}

export class VethDevice extends NetDevice implements Handler<Frame> {
  /** The other end, once something has gone there. */
  private peer: VethDevice | undefined = undefined;
  /** Gets what arrives here before the namespace does, and owns what it says that it takes. */
  outlet: Outlet | undefined = undefined;

  transmit(frame: Frame): void {
    this.core.flowCache.trace?.leaves(this, frame);
    // Faults befall single segments.
    if (frame.segments > 1 && this.core.crossing !== undefined) return this.transmitSegments(frame);
    if (!this.admits(frame)) return;
    this.sent(frame);
    if (this.core.crossing !== undefined) this.cross(this.core.crossing, frame);
    else this.arriveAfter(frame, 0);
  }

  /** Whether a frame would just be counted and cross, given that the link is up and has carrier. */
  isPlainFor(frame: Frame): boolean {
    const { core } = this;
    return this.queue === undefined && core.crossing === undefined && core.tap === undefined && this.fits(frame);
  }

  /** Counts a frame as sent, and returns the other end. The caller keeps the frame, and delivers a copy there. */
  transmitShared(frame: Frame): VethDevice {
    this.sent(frame);
    return this.otherEnd();
  }

  /** With carrier there is one. */
  private otherEnd(): VethDevice {
    return this.peer ??= this.core.device(this.row.peer) as VethDevice;
  }

  private arriveAfter(frame: Frame, afterNs: number): void {
    const peer = this.otherEnd();
    this.core.port.defer(VETH_DELAY_NS + afterNs, peer, frame);
    const { account } = frame;
    if (account === undefined) return;
    // As in Linux, a frame stays its socket's while it is bridged, and not once an IP layer has received it.
    if (peer.bridge === undefined || peer.bridge.row.hasMac(frame.view, frame.start)) {
      frame.account = undefined;
    } else if (account.queuedBytes > 0) {
      account.chargeFor(frame, VETH_DELAY_NS);
    }
  }

  private cross(crossing: Crossing, frame: Frame): void {
    const { port } = this.core;
    const lostTo = crossing.cross(this.row, frame, (each, afterNs) => this.arriveAfter(each, afterNs),
      (answer) => port.schedule(port.now() + VETH_DELAY_NS, this, answer));
    if (lostTo !== undefined) this.dropOut('fault', frame, lostTo);
  }

  /** The frame has crossed to this end. */
  fire(frame: Frame): void {
    this.receive(frame);
  }

  receive(frame: Frame): void {
    if (this.arrive(frame)) this.enter(frame);
  }

  protected override enter(frame: Frame): void {
    const { core, outlet } = this;
    if (outlet === undefined) {
      // A namespace without rules reaches its sockets in less time than reading a flow's key takes.
      const isShort = frame.flowHint === undefined && this.bridge === undefined && this.stack.filter?.active !== true;
      return isShort ? this.passUp(frame) : core.flowCache.passUp(this, frame);
    }
    frame.flowHint = undefined;
    for (const each of frame.segments > 1 ? splitTrain(frame, core.pool) : [frame]) {
      if (!outlet.take(each)) this.passUp(each);
    }
  }

  override close(): void {
    super.close();
    this.outlet?.closed();
    this.outlet = undefined;
  }
}
