// pnpm reference generates this file from the shapes of scenarios.

/** A test command that has a place of its own. */
export interface CommandElsewhere {
  /** The command line. */
  readonly run: string;
  /** Its container or host (default: the workload's). */
  readonly from?: string;
}

/** Test commands by their kinds. */
export interface CommandTemplate {
  /** A name, for messages. */
  readonly template?: string;
  /** One of them runs once, before all others and without faults. */
  readonly first?: TestCommands;
  /** Drivers that run any number of times, also beside each other. */
  readonly parallel?: TestCommands;
  /** Drivers that run any number of times, beside no other driver. */
  readonly serial?: TestCommands;
  /** Drivers of which one runs once and to its end, in a run without any other driver. */
  readonly singleton?: TestCommands;
  /** Checks that run beside the drivers. */
  readonly anytime?: TestCommands;
  /** One of them runs last, without faults, after the commands that still run are killed. */
  readonly eventually?: TestCommands;
  /** One of them runs last, without faults, if all commands have ended by themselves. */
  readonly finally?: TestCommands;
}

/** One command line or several. */
export type TestCommands = string | CommandElsewhere | readonly (string | CommandElsewhere)[];
