// Ports that nobody on this machine has: a published port gets one, so that it keeps its number out here.

import { bindLoopback } from './loopback.js';
import { TcpForward } from './tcp-forward.js';
import { UdpForward } from './udp-forward.js';

/** A port of this machine's loopback that is free now: the wanted one, if it is. */
export async function freePort(protocol: 'tcp' | 'udp', wanted = 0): Promise<number> {
  const { port, listeners } = await bindLoopback([wanted], () => (protocol === 'tcp' ? new TcpForward(() => undefined)
    : new UdpForward({ connect: () => undefined, send: () => undefined, close: () => undefined })));
  for (const listener of listeners) listener.close();
  return port;
}
