// The messages that dmesg(1) shows.

import { SECOND, type SimTime } from '@netreel/sim';

/** net.core.message_burst and message_cost. */
const BURST = { messages: 10, intervalNs: 5 * SECOND };
const MESSAGES_MAX = 2000;

/** One line of the kernel's log. */
export interface KernelMessage {
  readonly sinceBootNs: number;
  readonly text: string;
}

export class KernelLog {
  /** The oldest first. */
  readonly messages: KernelMessage[] = [];
  private burstAt: SimTime = -Infinity;
  private burstCount = 0;

  constructor(private readonly bootedAt: SimTime) {}

  /** A warning of the network, of which only a burst is written in each interval. */
  warn(text: string, now: SimTime): void {
    if (now - this.burstAt > BURST.intervalNs) {
      const missed = this.burstCount - BURST.messages;
      if (missed > 0) this.write(`net_ratelimit: ${missed} callbacks suppressed`, now);
      this.burstAt = now;
      this.burstCount = 0;
    }
    if (++this.burstCount <= BURST.messages) this.write(text, now);
  }

  private write(text: string, now: SimTime): void {
    if (this.messages.push({ sinceBootNs: now - this.bootedAt, text }) > MESSAGES_MAX) this.messages.shift();
  }
}
