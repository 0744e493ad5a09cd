// What the functions of a workload get, and what its test commands have done.

/** What the function of an operation gets. Each has the members that concern it. */
export interface OperationCall {
  /** One of the workload's `to`. */
  readonly target: string;
  readonly key: string;
  /** A number that no other operation writes. A `release` gets that of its `acquire`. */
  readonly value: number;
  /** For `cas`: the value that it must find. */
  readonly old: unknown;
  /** For `transfer`: two accounts and the amount. */
  readonly from: string;
  readonly to: string;
  readonly amount: number;
  /** For `subscribe`: the last position that the reader has, and the number that follows it. */
  readonly after?: string;
  readonly next?: string;
  /** For `trim`: the oldest position to keep. */
  readonly position?: string;
  /** From 1; client 0 makes the first and the final reads. */
  readonly client: number;
  /** Unique, as an idempotency key. */
  readonly id: string;
}

/**
 * An operation that runs in the test. It returns the result; a `cas`, `transfer`, `acquire` or `release` returns false
 * if it declined, and a `dequeue` null or undefined if the queue is empty. If it throws, the outcome is unknown.
 */
export type OperationFunction = (call: OperationCall) => unknown;

/** One run of a test command, with times in milliseconds. */
export interface CommandRun {
  readonly kind: 'first' | 'parallel' | 'serial' | 'singleton' | 'anytime' | 'eventually' | 'finally';
  /** Its command line. */
  readonly run: string;
  readonly host: string;
  /** Empty for the host itself. */
  readonly container: string;
  readonly start: number;
  readonly end: number;
  /** `killed` and `unstarted` come from faults, `stopped` and `timed-out` from the workload. */
  readonly ending: 'exited' | 'killed' | 'unstarted' | 'stopped' | 'timed-out';
  readonly exit: number;
  /** The end of both streams. */
  readonly output: string;
}
