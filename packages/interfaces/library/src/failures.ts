// What a test sees when something in its lab did not go as it should: what happened, how to have it again, and where to
// look.

import { complaintOf } from '@netreel/lab';
import { formatTime } from '@netreel/sim';
import { type ExplainedCheck, causeLines, hasPassed } from '@netreel/views';
import type { FailureCause, FailureMechanism } from './types/cause.js';

/** The result of a command line. */
export interface Result {
  /** Exit status: 0 on success; -1 after a timeout. */
  readonly exit: number;
  /** What it wrote to standard output, with the newline at its end. */
  readonly stdout: string;
  /** What it wrote to standard error. */
  readonly stderr: string;
  /** Milliseconds of virtual time since the start of the lab. */
  readonly at: number;
}

/** Where something failed. */
export interface FailurePlace {
  readonly seed: number;
  /** When what failed began, and when it ended, in nanoseconds. */
  readonly since: number;
  readonly now: number;
  /** The command that runs the test again. */
  readonly again: string;
  /** Name of the recording. */
  readonly run: string;
  /** Whether commands can execute it again, as `why-lost` does: not with programs that only the test has. */
  readonly isRepeatable: boolean;
}

/** A command that exited with a status other than 0, or timed out. Thrown by {@link Host.run}. */
export class CommandFailed extends Error {
  override readonly name = 'CommandFailed';
  /** Exit status; -1 after a timeout. */
  readonly exit: number;
  /** What it wrote to standard output. */
  readonly stdout: string;
  /** What it wrote to standard error. */
  readonly stderr: string;
  /** Milliseconds of virtual time since the start of the lab. */
  readonly at: number;
  /** The lab's seed: the same test with it fails in the same way. */
  readonly seed: number;

  /** `host` and `line`: where the command ran, and its text. */
  constructor(
    readonly host: string,
    readonly line: string,
    result: Result,
    place: FailurePlace,
  ) {
    const said = lastLines(result.stderr === '' ? result.stdout : result.stderr);
    const end = result.exit === -1 ? 'did not end in time' : `exit status ${result.exit}`;
    super([`${host} $ ${line}`, ...said, `${end}, ${whereabouts(place)}`, ...wayBack(place)].join('\n  '));
    this.exit = result.exit;
    this.stdout = result.stdout;
    this.stderr = result.stderr;
    this.at = result.at;
    this.seed = place.seed;
  }
}

/** A check of the whole lab that did not hold. Thrown by {@link Lab.check}. */
export class CheckFailed extends Error {
  override readonly name = 'CheckFailed';
  /** Milliseconds of virtual time since the start of the lab. */
  readonly at: number;
  /** The lab's seed: the same test with it fails in the same way. */
  readonly seed: number;
  /** Of a workload: what its failure needs, if repetitions of the test's steps have shown that. */
  declare readonly cause?: FailureCause;
  /** With a cause: how the failure came about, where the history shows that. */
  declare readonly mechanism?: FailureMechanism;

  /** `check`: its name; `complaint`: what is wrong. */
  constructor(
    readonly check: string,
    readonly complaint: string,
    place: FailurePlace,
  ) {
    super([`${check}: ${complaint}`, whereabouts(place), ...wayBack(place)].join('\n  '));
    this.at = place.now / 1_000_000;
    this.seed = place.seed;
  }
}

const LINES_MAX = 20;

function lastLines(text: string): readonly string[] {
  const lines = text.replace(/\n+$/, '').split('\n');
  const left = lines.length - LINES_MAX;
  if (left > 0) return [`… ${left} lines before`, ...lines.slice(left)];
  return lines.length === 1 && lines[0] === '' ? [] : lines;
}

/**
 * The lines of each check that failed or is undecided, with its cause.
 * @internal
 */
export const failedChecks = (
  checks: readonly (ExplainedCheck & {
    readonly name: string;
    readonly held: boolean;
    readonly detail: string;
    readonly undecided?: { readonly reason: string; readonly remedy: string };
  })[],
): readonly string[] =>
  checks
    .filter((check) => !hasPassed(check))
    .flatMap((check) => [
      ...lastLines(`${check.undecided ? '? ' : ''}${check.name}: ${complaintOf(check)}`),
      ...causeLines(check).map((line) => `  ${line}`),
    ]);

const whereabouts = ({ now, seed }: FailurePlace): string => `at ${formatTime(now)}, seed ${seed}`;

function wayBack({ again, seed, run, since, now, isRepeatable }: FailurePlace): readonly string[] {
  const span = since < now ? ` --from ${formatTime(since)} --to ${formatTime(now)}` : '';
  const looks = [...(isRepeatable ? [`why-lost ${run}${span}`] : []), `map ${run} ${formatTime(now)}`];
  return [
    `again    NETREEL_SEED=${seed} ${again}`,
    ...looks.map((look, place) => `${place === 0 ? 'look' : '    '}     npx --no netreel ${look}`),
  ];
}
