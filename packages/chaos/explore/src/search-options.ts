// What the user of a search can choose.

export interface SearchOptions {
  /** Known bugs that are fixed in every run. */
  readonly fixedBugs?: readonly string[];
  /** Failures are attributed to bugs, but not shrunk. */
  readonly asFound?: boolean;
  /** Every schedule is random; coverage is only measured. */
  readonly unguided?: boolean;
  /** The search ends with its first finding. */
  readonly stopAtFirst?: boolean;
  /** Wall time for the whole search, shrinking included. */
  readonly timeMs?: number | undefined;
  /** Wall time for one schedule. */
  readonly runTimeMs?: number | undefined;
}
