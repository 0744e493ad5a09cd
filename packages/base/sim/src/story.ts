// What the replay of a recording tells. All times are milliseconds since 1970, by the recorder's clock.

/** The difference between two recorded states. Its steps run from `fromMs` until a moment after `atMs`. */
export interface RecordedChange {
  readonly fromMs: number;
  readonly atMs: number;
  /** Such as `host1: tun0 appeared, with a route to 172.18.0.0/17`. */
  readonly text: string;
}

export interface StoryEffect {
  /** `exposed`: a port has opened to the internet. */
  readonly kind: 'broken' | 'unknown' | 'exposed';
  /** Such as `app → db:5432`; for `exposed` such as `cache 6379/tcp`. Empty if no single connection is known. */
  readonly connections: readonly string[];
  /** Empty for `exposed`. */
  readonly cause: string;
  /** Null if it lasts to the end of the replay. */
  readonly untilMs: number | null;
  /** The change that ended it. */
  readonly endedBy: string | null;
  /** Of an outage that lasts to the end: the cause that has taken the place of the first. */
  readonly lastCause?: { readonly atMs: number; readonly text: string } | undefined;
}

export interface Story {
  readonly fromMs: number;
  readonly toMs: number;
  /** How many different connections were traced. */
  readonly connections: number;
  /** Every change in order, also those without effects. The first has what was wrong from the start. */
  readonly entries: readonly {
    readonly atMs: number;
    readonly change: string;
    readonly effects: readonly StoryEffect[];
  }[];
}
