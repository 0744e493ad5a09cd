// What a server says about its own connections. A clone keeps it, and a trace compares it with what the copy shows.

import type { Probed } from './attempt.js';

/** The first four are observed, and the others declared. An `attempt` is no connection of the server's own. */
export type ConnectionSource =
  | 'log'
  | 'kernel'
  | 'health-check'
  | 'attempt'
  | 'setting'
  | 'depends-on'
  | 'link'
  | 'label';

export type FailureKind = 'refused' | 'timed-out' | 'no-route' | 'unknown-name' | 'reset';

/** `stall-of-large`: small packets pass. `error`: a program refuses. `unrouted`: a proxy leaves its upstream out. */
export type SignKind = 'stall' | 'stall-of-large' | 'error' | 'unrouted' | 'attempt';

/** What a server shows to be wrong with a connection, whatever its copy says. */
export interface Sign {
  readonly kind: SignKind;
  /** A sentence that holds no text of a user's, such as `db resends 4 kB in vain`. */
  readonly text: string;
  /** The connection fails for certain. */
  readonly isCertain?: boolean | undefined;
  /** Shows the sign on that host. */
  readonly command?: { readonly host: string; readonly line: string } | undefined;
  /** The likeliest comes first. */
  readonly causes?: readonly string[] | undefined;
}

/** Too weak for a sign, as sound servers have such too. It is shown for a question, and explains a failed attempt. */
export interface Hint extends Sign {
  /** As {@link KnownConnection.from}: who shows it. */
  readonly from: string;
  /** It is about the connection to this target, or about the requests for these sites, or else about all clients. */
  readonly target?: string | undefined;
  readonly serves?: readonly string[] | undefined;
}

export interface KnownConnection {
  /** A service, or `HOST/CONTAINER`. */
  readonly from: string;
  /** As `netreel trace` takes it, such as `db:5432`. */
  readonly target: string;
  readonly source: ConnectionSource;
  /** The variable, option or label. */
  readonly key?: string | undefined;
  /** The server shows that it still fails. Old errors and retries at a start do not count. */
  readonly failure?: FailureKind | undefined;
  /** What shows that it works, as a sentence: recent data in both directions. */
  readonly success?: string | undefined;
  readonly signs?: readonly Sign[] | undefined;
  /** The server shows an open connection, which may hang. */
  readonly isOpen?: boolean | undefined;
  /** It is only declared, and the sender may never make it. */
  readonly isUnconfirmed?: boolean | undefined;
  /** The sender is a reverse proxy, and this an upstream for these host names; empty if they are not known. */
  readonly serves?: readonly string[] | undefined;
  /** Traefik may take this address, though it shares only this other network with the upstream. */
  readonly sharedNetwork?: string | undefined;
}

/** A container or service that the server itself shows to be unwell. */
export interface Trouble {
  /** As {@link KnownConnection.from}. */
  readonly name: string;
  /** `failing`: its connections or its answers keep failing. A container that was stopped has not `crashed`. */
  readonly kind: 'crashed' | 'restarting' | 'unhealthy' | 'failing';
  /** Follows the name, as in `has exited with status 1`. It holds no text of a user's. */
  readonly text: string;
  /** Why Docker could not start it, in Docker's words and masked. */
  readonly error?: string | undefined;
}

export interface Evidence {
  readonly connections: readonly KnownConnection[];
  readonly troubles: readonly Trouble[];
  readonly hints?: readonly Hint[] | undefined;
  /** What was not looked at, a sentence each. */
  readonly unchecked: readonly string[];
  readonly probe?: Probed | undefined;
}
