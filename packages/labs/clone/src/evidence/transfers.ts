// What the statistics of one socket say about its connection.

import type { Sign } from '@netreel/sim';
import type { Transfer } from '../host/read-transfers.js';
import { SAME_EVENT_MS } from './complaint-line.js';
import { FRESH_MS } from './complaints.js';

/** With the shortest timeout, four resends in a row take three seconds. */
const BACKOFF_MIN = 4;
/** Every path carries a smaller packet. */
export const LARGE_BYTES = 1_200;
const WAIT_MS = 10_000;
const NARROW_PATH = 'a link on the path has a smaller MTU than the ends assume, and nothing tells them';

/** A client's socket whose last request was acknowledged, and then answered. */
export function isAnswered(socket: Transfer): boolean {
  const { ackedBytes, receivedBytes, sentAgoMs, receivedAgoMs, backoff, unreadBytes } = socket;
  const hasCarried = ackedBytes > 2 && receivedBytes - unreadBytes > 1 && backoff === 0;
  return hasCarried && sentAgoMs < FRESH_MS && receivedAgoMs < sentAgoMs + SAME_EVENT_MS;
}

/** `own` has the socket. A client that reads slowly closes its window, which is no stall. */
export function stallOf(socket: Transfer, own: string, other: string, isClient: boolean): Sign | undefined {
  const { backoff, queuedBytes, unackedSegments, receivedBytes, sentAgoMs, receivedAgoMs } = socket;
  // A lone FIN often finds its peer gone.
  if (backoff >= BACKOFF_MIN && unackedSegments > 0 && queuedBytes > 1) {
    const text = `${own} resends data to ${other} in vain, and ${queuedBytes} bytes wait`;
    const forgotten = 'a firewall or NAT on the path has forgotten the connection';
    return queuedBytes < LARGE_BYTES
      ? { kind: 'stall', text, causes: [forgotten] }
      : { kind: 'stall-of-large', text, causes: [NARROW_PATH, forgotten] };
  }
  if (
    isClient
    && socket.earlySegments > 0
    && receivedBytes < LARGE_BYTES
    && Math.min(sentAgoMs, receivedAgoMs) > WAIT_MS
  ) {
    const text = `${own} has got the end of an answer from ${other}, and not the large packets before it`;
    return { kind: 'stall-of-large', text, causes: [NARROW_PATH] };
  }
  if (isClient || socket.unreadBytes <= 1 || socket.ackedBytes > 1 || receivedAgoMs < WAIT_MS) return undefined;
  const text = `${own} has not read a request of ${other} for ${Math.round(receivedAgoMs / 1000)} s`;
  return { kind: 'stall', text, causes: [`the program in ${own} hangs, or all its workers are busy`] };
}
