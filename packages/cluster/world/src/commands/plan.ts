// A workload of a team's own test commands, as data: what may run, what one run has drawn, and how each command ended.

import { type Pauses, SECOND, type SimTime } from '@netreel/sim';

/** When a command may run. `timeline.ts` draws by these rules, and `timeline-runner.ts` keeps them. */
export const COMMAND_KINDS = ['first', 'parallel', 'serial', 'singleton', 'anytime', 'eventually', 'finally'] as const;

export type CommandKind = (typeof COMMAND_KINDS)[number];

export interface TestCommand {
  readonly kind: CommandKind;
  /** A command line. */
  readonly run: string;
  readonly host: string;
  /** Empty for the host itself. */
  readonly container: string;
}

/** One start of a command. For a driver or `anytime`, it is due so long after the end of `first`. */
export interface Turn {
  readonly command: TestCommand;
  readonly afterNs: number;
}

export interface CommandsPlan {
  /** A run draws its timeline from one of these. */
  readonly templates: readonly (readonly TestCommand[])[];
  /** In place of templates. */
  readonly timeline?: readonly Turn[];
  /** The mean time between two turns. */
  readonly intervalNs: number;
  /** See {@link timeLimitOf}. */
  readonly timeoutNs: number;
}

/** The key `test`: one serial command, which a drill counts as requests. */
export interface TestPlan {
  readonly service: string;
  /** The least time between the starts of two runs. Runs never overlap. */
  readonly intervalNs: number;
  readonly timeoutNs: number;
  readonly pause?: Pauses;
}

/**
 * `killed`: with its container, its engine or its host. `unstarted`: those were down or paused. `stopped`: by the
 * workload, before `eventually`. `timed-out`: by the workload, at the command's time limit.
 */
export type CommandEnding = 'exited' | 'killed' | 'unstarted' | 'stopped' | 'timed-out';

export interface CommandRun {
  readonly command: TestCommand;
  readonly startedAt: SimTime;
  readonly endedAt: SimTime;
  readonly ending: CommandEnding;
  readonly exit: number;
  /** The end of both streams. */
  readonly output: string;
}

export interface CommandsResult {
  /** Absent for the key `test`. */
  readonly timeline?: readonly Turn[];
  /** In the order of their ends. */
  readonly runs: readonly CommandRun[];
}

export const isDriver = ({ kind }: TestCommand): boolean =>
  kind === 'parallel' || kind === 'serial' || kind === 'singleton';

/** These run alone, and meet no fault. */
export const isAlone = ({ kind }: Pick<TestCommand, 'kind'>): boolean =>
  kind === 'first' || kind === 'eventually' || kind === 'finally';

/** A singleton is often a whole test suite. */
const SINGLETON_LIMIT_NS = 3600 * SECOND;

/** How long a command that runs alone may take, and how long any other may go on after the work. */
export const timeLimitOf = ({ kind }: Pick<TestCommand, 'kind'>, { timeoutNs }: CommandsPlan): number =>
  kind === 'singleton' ? Math.max(timeoutNs, SINGLETON_LIMIT_NS) : timeoutNs;

/** Such as `./audit.sh in client`. */
export const commandName = ({ run, host, container }: TestCommand): string =>
  container === '' ? `${run} on ${host}` : `${run} in ${container}`;
