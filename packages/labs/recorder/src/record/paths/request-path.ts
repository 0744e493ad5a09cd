// Measures the path to a watched URL by the handshakes of its requests.

import type { Reply } from '../seen/request.js';
import type { Measurement } from './path-log.js';

/** An unanswered SYN is sent again after this time. */
const RESEND_MS = 1_000;

export class RequestPath {
  /** Until then, a firewall may keep the recorder out. */
  private hasAnswered = false;

  constructor(private readonly report: (measurement: Measurement, address: string) => void) {}

  /** Takes the requests in the order of their starts. */
  note(atMs: number, { kind, address, times = {} }: Reply): void {
    const { handshakeMs, answerMs } = times;
    const report = (counts: Omit<Measurement, 'atMs' | 'durationMs'>): void =>
      this.report({ atMs, durationMs: 0, ...counts }, address!);
    if (handshakeMs !== undefined) {
      this.hasAnswered = true;
      const first = handshakeMs < RESEND_MS ? { sent: 1, lost: 0, roundTripMs: handshakeMs } : { sent: 2, lost: 1 };
      report({ ...first, answerMs });
    } else if (this.hasAnswered && (kind === 'timed-out' || kind === 'no-route')) report({ sent: 1, lost: 1 });
  }
}
