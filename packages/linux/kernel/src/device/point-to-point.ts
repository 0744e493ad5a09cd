// The base of devices without a link layer, which carry bare IP packets. Towards stacks, qdiscs and taps their frames
// keep an Ethernet header whose MACs are zero, as those of `lo` do. The link's own MAC must be 0.

import { ETHERNET, ETHERTYPE, type Frame, read16, writeEthernetHeader } from '@netreel/wire';
import { NetDevice } from './device.js';

export abstract class PointToPointDevice extends NetDevice {
  /** Takes one packet, never a train, that starts at its IP header. Owns the frame. */
  protected abstract transmitPacket(packet: Frame): void;

  transmit(frame: Frame): void {
    this.core.flowCache.abandonTrace();
    if (frame.segments > 1) return this.transmitSegments(frame);
    if (!this.admits(frame)) return;
    const type = read16(frame.buffer, frame.start + ETHERNET.TYPE);
    if (type !== ETHERTYPE.ipv4 && type !== ETHERTYPE.ipv6) {
      this.dropOut('unknown-ethertype', frame);
      return;
    }
    this.sent(frame);
    frame.start += ETHERNET.LENGTH;
    this.transmitPacket(frame);
  }

  receive(frame: Frame): void {
    this.core.flowCache.abandonTrace();
    if (this.arrive(frame)) this.enter(frame);
  }

  protected override enter(frame: Frame): void {
    this.stack.receive(this, frame);
  }

  /** Hands a copy of an IP packet to the namespace. */
  receivePacket(packet: Uint8Array): void {
    const frame = this.core.pool.take(ETHERNET.LENGTH + packet.length);
    const type = (packet[0] ?? 0) >> 4 === 6 ? ETHERTYPE.ipv6 : ETHERTYPE.ipv4;
    writeEthernetHeader(frame.buffer, frame.start, 0, 0, type);
    frame.buffer.set(packet, frame.start + ETHERNET.LENGTH);
    this.receive(frame);
  }

  override countSent(frames: number, sizeBytes: number): void {
    super.countSent(frames, sizeBytes - ETHERNET.LENGTH);
  }

  override countReceived(frames: number, sizeBytes: number): void {
    super.countReceived(frames, sizeBytes - ETHERNET.LENGTH);
  }
}
