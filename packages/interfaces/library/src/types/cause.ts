// The cause of a failed check, as a test sees it.

/** What a check needs to fail, proved by repetitions of its run. */
export interface FailureCause {
  /** The ids of a smallest set of faults with which it fails. Empty if it fails without any. */
  readonly faults: readonly string[];
  /** Other such sets. */
  readonly or: readonly (readonly string[])[];
  /** The known bugs of Docker whose fix lets it pass. */
  readonly bugs: readonly string[];
  /** A repetition without one of the faults neither failed nor passed the check. */
  readonly isUndecided?: true;
  /** Each fault that was switched off, and the bugs and commands that are needed. */
  readonly suspects: readonly {
    readonly kind: 'fault' | 'bug' | 'command';
    readonly id: string;
    readonly name: string;
    /** The places in `[faults, ...or]` of the sets that have it. Empty if it is not needed. */
    readonly sets: readonly number[];
    /** The check in the repetition that lacked only this one. */
    readonly without: { readonly state: 'passed' | 'failed' | 'undecided'; readonly figure?: string };
  }[];
}

/** How a check came to fail, as the history shows it. */
export interface FailureMechanism {
  /** Such as `half-open`, `lost-name` or `late-answers`. */
  readonly kind: string;
  /** The client and then the server, as far as they are known. */
  readonly services: readonly string[];
  readonly text: string;
}
