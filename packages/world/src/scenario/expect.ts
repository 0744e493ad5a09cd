// Comparing how a command ended with what the scenario expects of it.

import type { CommandResult } from './session.js';
import type { Expectation, TextMatch } from './spec.js';

/** What did not hold, a line each; nothing when all did. A command without an expectation has to end with 0. */
export function complaintsAbout(expect: Expectation | undefined, result: CommandResult): readonly string[] {
  const complaints: string[] = [];
  const exit = expect?.exit ?? 0;
  if (result.exit !== exit) complaints.push(`exit ${exit} expected, was ${result.exit}${causeIn(result.stderr)}`);
  compare('stdout', expect?.stdout, result.stdout, complaints);
  compare('stderr', expect?.stderr, result.stderr, complaints);
  if (expect?.not?.matches(result.stdout) === true) complaints.push(
    `stdout must not match ${quoted(expect.not.source)}, but does`);
  return complaints;
}

function compare(name: string, match: TextMatch | undefined, text: string, complaints: string[]): void {
  if (match === undefined || match.matches(text)) return;
  complaints.push(
    `${name} should match ${quoted(match.source)}, was ${text === '' ? 'empty' : JSON.stringify(shortened(text))}`);
}

/** What has more than one line would tear the message apart. */
function quoted(source: string): string {
  return source.includes('\n') ? JSON.stringify(source) : source;
}

/** How Docker's client, shells and runtimes begin the line that says why they failed. */
const ERROR_LINE = /^(docker: |[\w.]*(Error|Exception)\b|(error|fatal|panic)\b)/i;
/** What Docker's client prints on its way: a pull's progress, and warnings. */
const PROGRESS_LINE = /^(Unable to find image |\S+: Pulling from |[0-9a-f]{12}: |Digest: |Status: |WARNING: )/;

/** The line of standard error that most likely says why a command failed. */
function causeIn(stderr: string): string {
  const lines = stderr.trim().split('\n').filter((line) => line !== '' && !PROGRESS_LINE.test(line));
  const line = lines.find((each) => ERROR_LINE.test(each)) ?? lines[0];
  return line === undefined ? '' : `: ${shortened(line)}`;
}

function shortened(text: string): string {
  return text.length > 400 ? `${text.slice(0, 400)}…` : text;
}
