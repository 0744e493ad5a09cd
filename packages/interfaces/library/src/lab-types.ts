// What the methods of a lab take and return.

import type { Duration } from './duration.js';
import type { Tables } from './tables.js';

/** An active fault. */
export interface HeldFault extends AsyncDisposable {
  /** Its name. */
  readonly id: string;
  /** Removes the fault. Does nothing if it has already ended. */
  lift(): Promise<void>;
}

/** Timeout and interval of a retry loop. */
export interface Patience {
  /** Timeout, in virtual time. */
  readonly within: Duration;
  /** Virtual time between two attempts: a second by default. */
  readonly every?: Duration;
}

/** The name of a built-in check. */
export type CheckName =
  | 'tables-agree'
  | 'unique-addresses'
  | 'derived-state'
  | 'plugins-agree'
  | 'containers-start'
  | 'unique-names'
  | 'no-leaks';
/** A custom check: receives the tables of all nodes, and returns a failure message or undefined. */
export type OwnCheck = (lab: Tables) => string | undefined;
