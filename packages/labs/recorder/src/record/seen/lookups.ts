// Looks up the names of watched URLs, apart from their requests. getaddrinfo cannot be cancelled, and Node.js runs
// only two at once. So these take turns, which leaves one for the engines' names however many of them hang.

import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';

/** The addresses, or the code of the resolver's error. */
export type Answer = LookupAddress[] | string;

const FRESH_MS = 5_000;

export class Lookups {
  private readonly answers = new Map<string, Answer>();
  /** By the monotonic clock. Infinite while a lookup waits or runs. */
  private readonly dueMs = new Map<string, number>();
  private queue = Promise.resolve();
  private isClosed = false;

  constructor(private readonly resolve = (name: string) => lookup(name, { all: true })) {}

  /** The resolver's latest answer; undefined before its first. Starts a lookup if that is stale. */
  latest(host: string): Answer | undefined {
    if (isIP(host)) return [{ address: host, family: isIP(host) }];
    if (performance.now() >= (this.dueMs.get(host) ?? 0)) {
      this.dueMs.set(host, Infinity);
      this.queue = this.queue.then(() => this.refresh(host));
    }
    return this.answers.get(host);
  }

  close(): void {
    this.isClosed = true;
  }

  private async refresh(name: string): Promise<void> {
    if (this.isClosed) return;
    const answer = await this.resolve(name).catch(({ code = 'ENOTFOUND' }: NodeJS.ErrnoException) => code);
    this.answers.set(name, answer);
    this.dueMs.set(name, typeof answer === 'string' ? 0 : performance.now() + FRESH_MS);
  }
}
