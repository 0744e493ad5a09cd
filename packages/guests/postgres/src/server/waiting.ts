// Connections wait while another one is in a transaction that it cannot leave: PGlite has one session. The log
// tells who waits for whom, and nobody waits for ever, not even when an application waits for itself.

import { reportCaveat } from '../caveat.js';
import type { Complaint } from '../wire/write.js';
import type { Client } from './client.js';
import { IDLE_IN_TRANSACTION } from './idle-timers.js';
import type { Log } from './log.js';

export interface WaitingTimes {
  /** After this the log tells. PostgreSQL's deadlock_timeout. */
  readonly toldAfterMs: number;
  /** After this the waiting statement fails. */
  readonly failsAfterMs: number;
  /** After this without a word the transaction that others wait for is ended. */
  readonly endsAfterMs: number;
}

export const WAITING: WaitingTimes = { toldAfterMs: 1000, failsAfterMs: 10_000, endsAfterMs: 60_000 };

export const ONE_AT_A_TIME =
  'This PostgreSQL runs in a simulated container: one transaction at a time, all others wait.';

/** These would end a wait for a lock. Here nobody knows whether the real server would have waited. */
export const WAIT_TIMEOUTS = ['lock_timeout', 'statement_timeout'] as const;

export class Waiting {
  private readonly timers = new Map<Client, NodeJS.Timeout[]>();
  private idle: { readonly holder: Client; readonly timer: NodeJS.Timeout } | undefined;

  constructor(
    private readonly times: WaitingTimes,
    private readonly log: Log,
    private readonly timeoutMsOf: (client: Client, name: (typeof WAIT_TIMEOUTS)[number]) => number,
  ) {}

  begins(client: Client, holder: Client): void {
    const { toldAfterMs, failsAfterMs } = this.times;
    const told = setTimeout(
      () =>
        this.log(
          client.pid,
          'LOG',
          `${client.name} has waited ${toldAfterMs} ms for the ` + `transaction of ${holder.name}. ${ONE_AT_A_TIME}`,
        ),
      toldAfterMs,
    );
    const fails = setTimeout(() => client.fail(tooLong(holder, failsAfterMs)), failsAfterMs);
    const doubts = WAIT_TIMEOUTS.flatMap((name) => {
      const ms = this.timeoutMsOf(client, name);
      return ms > 0 ? setTimeout(() => reportCaveat('setting-of-answers', 'postgres', name), ms) : [];
    });
    this.timers.set(client, [told, fails, ...doubts]);
    this.watch(holder);
  }

  ends(client: Client): void {
    for (const timer of this.timers.get(client) ?? []) clearTimeout(timer);
    this.timers.delete(client);
  }

  /** Others wait for it: it has to go on. */
  watch(holder: Client): void {
    if (this.idle?.holder === holder) return;
    this.rests();
    const { endsAfterMs } = this.times;
    const timer = setTimeout(() => {
      this.idle = undefined;
      this.log(holder.pid, 'FATAL', `terminating connection due to idle-in-transaction timeout. ${ONE_AT_A_TIME}`);
      holder.end({ ...IDLE_IN_TRANSACTION, detail: ONE_AT_A_TIME });
    }, endsAfterMs);
    this.idle = { holder, timer };
  }

  /** The transaction went on, or is over. */
  rests(): void {
    clearTimeout(this.idle?.timer);
    this.idle = undefined;
  }
}

const tooLong = ({ name }: Client, ms: number): Complaint => ({
  code: '55P03',
  text: `canceling statement: ${name} has kept a transaction open for more than ${ms / 1000} s`,
  detail: ONE_AT_A_TIME,
  hint: 'A program that waits for a second connection while its first one is in a transaction waits for itself.',
});
