// Interfaces of a real program that are vxlan devices of the kernel, on a machine without TAP devices: frames come and
// go as datagrams, each by a system call of its own.

import type { Socket } from 'node:dgram';
import { VXLAN, encodeVxlan, readVni } from '@netreel/wire';
import { VXLAN_PORT } from './keeper-order.js';

/** So much may wait to be read. */
const WAITING_BYTES = 4 * 1024 * 1024;

export class VxlanInterfaces {
  private constructor(private readonly back: Socket) {}

  static async open(frames: Socket, back: Socket, frame: (place: number, bytes: Uint8Array) => void):
  Promise<VxlanInterfaces> {
    // One that is connected sends in half the time.
    await new Promise<void>((resolve) => { back.connect(VXLAN_PORT, '127.0.0.1', resolve); });
    // The kernel gives what it allows.
    frames.setRecvBufferSize(WAITING_BYTES);
    frames.on('message', (bytes) => {
      if (bytes.length > VXLAN.LENGTH) frame(readVni(bytes, 0) - 1, bytes.subarray(VXLAN.LENGTH));
    });
    return new VxlanInterfaces(back);
  }

  send(place: number, frame: Uint8Array): void {
    // What is lost on the way is lost, as on any wire.
    this.back.send(encodeVxlan({ vni: place + 1, payload: frame }), () => undefined);
  }
}
