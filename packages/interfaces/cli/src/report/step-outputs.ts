// The whole output of a step's command, for `--json`.

import type { StepResult } from '@netreel/world';

/** Of each stream of one step. */
const OUTPUT_LENGTH_MAX = 1_000_000;

export interface StepOutput {
  /** Its number, from 1. */
  readonly step: number;
  /** As the terminal shows it, such as `host1 $ docker ps`. */
  readonly command: string;
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  /** How many characters are missing at the ends of the two streams; absent for none. */
  readonly omitted?: number;
}

/** `result` must be masked already, since a cut could leave a part of a secret that no mask finds. */
export function stepOutputOf(result: StepResult, command: string): StepOutput {
  const [stdout, stderr] = [result.stdout.slice(0, OUTPUT_LENGTH_MAX), result.stderr.slice(0, OUTPUT_LENGTH_MAX)];
  const omitted = result.stdout.length + result.stderr.length - stdout.length - stderr.length;
  const { index, exit } = result;
  return { step: index + 1, command, exit, stdout, stderr, ...(omitted > 0 && { omitted }) };
}
