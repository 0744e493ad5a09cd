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

/** The tags of statements that would not have waited on a real server, and may set a timeout for one that would. */
const PREPARES = /^(?:SET|BEGIN|START)\b/;

export class Waiting {
  private readonly beganAt = new Map<Client, number>();
  /** Until the connection has run a statement that may need a lock. */
  private readonly waitedMs = new WeakMap<Client, number>();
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
      return ms > 0 ? setTimeout(reportTimeout, ms, name) : [];
    });
    this.timers.set(client, [told, fails, ...doubts]);
    this.beganAt.set(client, Date.now());
    this.watch(holder);
  }

  ends(client: Client): void {
    for (const timer of this.timers.get(client) ?? []) clearTimeout(timer);
    this.timers.delete(client);
    const waitedMs = Date.now() - (this.beganAt.get(client) ?? Infinity);
    if (waitedMs > (this.waitedMs.get(client) ?? 0)) this.waitedMs.set(client, waitedMs);
    this.beganAt.delete(client);
  }

  /** The connection has run statements with these tags, which may have set a timeout that its wait has outlasted. */
  ran(client: Client, tags: readonly string[], setting: (name: string) => string): void {
    const waitedMs = this.waitedMs.get(client);
    if (waitedMs === undefined) return;
    for (const name of WAIT_TIMEOUTS) {
      const ms = Number(setting(name));
      if (ms > 0 && ms <= waitedMs) reportTimeout(name);
    }
    if (!tags.every((tag) => PREPARES.test(tag))) this.waitedMs.delete(client);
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

const reportTimeout = (name: string): void => reportCaveat('setting-of-answers', 'postgres', name);

const tooLong = ({ name }: Client, ms: number): Complaint => ({
  code: '55P03',
  text: `canceling statement: ${name} has kept a transaction open for more than ${ms / 1000} s`,
  detail: ONE_AT_A_TIME,
  hint: 'A program that waits for a second connection while its first one is in a transaction waits for itself.',
});
