// The intermediate functional block: frames that an ingress filter redirects pass its qdiscs, and then go on.

import type { Handler } from '@netreel/sim';
import type { Frame } from '@netreel/wire';
import { NetDevice } from './device.js';

export class IfbDevice extends NetDevice implements Handler<Frame> {
  transmit(frame: Frame): void {
    if (!this.admits(frame)) return;
    this.countReceived(frame.segments, frame.wireLength);
    // Linux drops what the namespace itself sends here, such as its router solicitations.
    if (frame.redirectedFrom === 0) return void this.dropIn('not-for-us', frame);
    this.sent(frame);
    // The qdisc that hands the frame over must not be entered again.
    this.core.port.defer(0, this, frame);
  }

  fire(frame: Frame): void {
    const origin = this.core.device(frame.redirectedFrom);
    frame.redirectedFrom = 0;
    if (origin?.resume === undefined) this.dropIn('device-gone', frame);
    else origin.resume(frame);
  }

  receive(frame: Frame): void {
    this.dropIn('not-for-us', frame);
  }
}
