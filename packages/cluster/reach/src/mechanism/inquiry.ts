// Where and when a check has failed, as the search for its mechanism needs it.

import type { SimTime } from '@netreel/sim';
import type { Target } from '../trace/target.js';

/** It is JSON. */
export type Inquiry = OfRequest | OfCommand | OfLostWrites;

interface Span {
  readonly from: SimTime;
  readonly until: SimTime;
}

/** The namespace of a container, or with an empty name that of the host. */
export interface Client {
  readonly host: string;
  readonly container: string;
}

/** A workload's request, which was sent at `from`. */
export interface OfRequest extends Span {
  readonly kind: 'request';
  readonly client: Client;
  readonly target?: Target | undefined;
  /** Its answer came too late, or not at all. */
  readonly isLate: boolean;
}

/** A command, or the last moments of a container. The latest trouble counts. */
export interface OfCommand extends Span {
  readonly kind: 'command';
  /** Its clients are the containers there that it starts, or executes something in. */
  readonly host?: string | undefined;
  /** The host's own shell is a client too. */
  readonly isShell?: boolean;
  /** These containers are clients too. */
  readonly containers?: readonly string[];
  /** The containers of these names are only looked at for broken connections. */
  readonly mentioned?: readonly string[];
  /** Workloads send from there, whose connections cannot be told from the command's. */
  readonly others?: readonly Client[];
  readonly needsLeader?: boolean;
  /** It has ended with an error, as a client does that gives up. */
  readonly isLate: boolean;
}

/** The span is that of the read which misses the writes. */
export interface OfLostWrites extends Span {
  readonly kind: 'lost-writes';
  readonly client: Client;
  /** No lost write began earlier. */
  readonly since: SimTime;
}
