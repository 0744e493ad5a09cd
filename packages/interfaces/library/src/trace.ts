// The answer of a trace as tests see it, with times in milliseconds.

import type { Trace as TraceInNs } from '@netreel/lab';
import { millisecondsOf } from './duration.js';

/** `partial`: some connections work. `unknown`: the lab does not simulate what decides. */
export type TraceState = 'open' | 'closed' | 'partial' | 'unknown';

/** The answer of {@link Lab.trace}: the fields of `netreel trace --json`, with times in milliseconds. */
export interface Trace {
  /** The sender's name. */
  readonly from: string;
  /** Such as `db:5432`. */
  readonly target: string;
  /** A target without a port is pinged. */
  readonly protocol: 'tcp' | 'udp' | 'ping';
  /** The moment of the trace. */
  readonly at: number;
  /** Whether the lab lets the connection through. */
  readonly state: TraceState;
  /** `unconfirmed`: nothing in the clone of a real server blocks it, and the server was not seen to use it. */
  readonly verdict: 'working' | 'unconfirmed' | 'doubtful' | 'broken';
  /** What shows on a real server that it works; null if nothing does. */
  readonly success: string | null;
  /** What a real server shows to be wrong with it. */
  readonly signs: readonly { readonly kind: string; readonly text: string }[];
  /** The first obstacle, as an id and a sentence; null if there is none. */
  readonly cause: { readonly id: string; readonly text: string } | null;
  /** Who has resolved the name; null for an address. */
  readonly resolvedBy: string | null;
  /** One branch for each address of the name, and for each task behind a virtual address. */
  readonly path: readonly TraceBranch[];
  /** The event after which the answer holds, and its command or fault; null if the connection has always worked. */
  readonly since: { readonly at: number; readonly event: string; readonly because: string | null } | null;
  /** The changes that remove the obstacle. */
  readonly fixes: readonly TraceFix[];
  /** What the trace could not take into account. */
  readonly caveats: readonly string[];
}

/** The connections to one address, or to one task behind a virtual address. */
export interface TraceBranch {
  /** With the port. */
  readonly address: string;
  /** The container or host behind the address. */
  readonly server?: string;
  /** Whether these connections work. */
  readonly state: TraceState;
  /** The devices that the request passed, such as `bridge of back`. */
  readonly there: readonly { readonly host: string; readonly place: string }[];
  /** The devices that the reply passed. */
  readonly back: readonly { readonly host: string; readonly place: string }[];
  /** Where the packet was lost, and the drop reason. */
  readonly end?: { readonly host: string; readonly place: string; readonly reason: string; readonly isReply: boolean };
  /** The client's address as the server sees it. */
  readonly clientAddress?: string;
  /** The path's MTU in bytes. */
  readonly mtu?: number;
}

/** A change that removes an obstacle. */
export interface TraceFix {
  /** The change as a sentence. */
  readonly text: string;
  /** A line to type on that host. */
  readonly command?: { readonly host: string; readonly line: string };
  /** The same change in a Compose file. */
  readonly compose?: string | undefined;
  /** The state in a trial of this fix, and the next obstacle; null if no trial was possible. */
  readonly tried: { readonly state: TraceState; readonly next: Trace['cause'] } | null;
  /** How many other fixes must come first. */
  readonly after: number;
}

/** @internal */
export const inMilliseconds = ({ at, since, ...trace }: TraceInNs): Trace => ({
  ...trace,
  at: millisecondsOf(at),
  since: since && { ...since, at: millisecondsOf(since.at) },
});
