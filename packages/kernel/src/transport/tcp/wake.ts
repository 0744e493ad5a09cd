// When a waiting reader learns of new bytes. On Linux, interrupt moderation and the scheduler take some time, and the
// segments that arrive meanwhile are read together. test/linux/reads.test.ts compares the result with measurements.

import { MICROSECOND } from '@netreel/sim';
import type { Connection } from './connection.js';

/** From the first unread byte to the reader's wake-up. */
export const WAKE_LATENCY_NS = 30 * MICROSECOND;
/** About one full packet of GRO, which Linux passes up at once. The reader of such a stream is not asleep. */
const BATCH_BYTES = 60 * 1024;

/** Bytes, or the end of the stream, have become readable. */
export function announceData(connection: Connection): void {
  const { wakeTimer } = connection;
  if (connection.receiveRing.length >= BATCH_BYTES) {
    wakeTimer.disarm();
    connection.owner?.wakeReader();
  } else if (!wakeTimer.armed) {
    wakeTimer.arm(connection.side.core.port.now() + WAKE_LATENCY_NS);
  }
}

/** The latency is over. A reader that was awake anyway may have taken the bytes already. */
export function wakeDue(connection: Connection): void {
  if (connection.receiveRing.length > 0 || connection.finReceived) connection.owner?.wakeReader();
}
