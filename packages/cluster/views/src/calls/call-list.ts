// The times and results of like calls.

import type { Call } from '@netreel/host';
import type { SimTime } from '@netreel/sim';

export interface ListedCall {
  /** When it began. */
  readonly at: SimTime;
  readonly latencyNs: number;
  /** Undefined if it succeeded. */
  readonly failure: string | undefined;
}

export class CallList {
  private readonly calls: ListedCall[] = [];

  add({ startedAt: at, endedAt, isError, result }: Call): void {
    this.calls.push({ at, latencyNs: endedAt - at, failure: isError ? result : undefined });
  }

  /** In the order in which they began. */
  all(): readonly ListedCall[] {
    return this.calls.sort((a, b) => a.at - b.at);
  }
}
