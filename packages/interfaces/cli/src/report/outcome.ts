// The last lines of a run: what held, what did not, how much happened, the hash of it all.

import { formatTime } from '@netreel/sim';
import { type Outcome, doubtLines, hasPassed, undecidedCountOf } from '@netreel/lab';
import { anomalyLines } from '@netreel/views';
import { caveatLines } from './caveats.js';
import { measureLines } from './measure-lines.js';
import { visible } from './visible.js';
import { wayLines } from './way-lines.js';

/** `reproduce`: the command that brings the same run. */
export function outcomeLines(outcome: Outcome, reproduce?: string): string[] {
  const failed = outcome.checks.filter((check) => !check.held);
  const held = outcome.checks.length - failed.length;
  const undecided = undecidedCountOf(outcome.checks);
  return [
    '',
    ...measureLines(outcome.measures),
    ...caveatLines(outcome.caveats),
    ...outcome.checks.flatMap(({ name, evidence }) => (evidence ? `✓ ${name}: ${visible(evidence.text)}` : [])),
    ...failureLines(outcome),
    `${markOf(outcome.verdict === 'held', undecided)} ${held} checks held, ${failed.length} failed`
      + undecidedRemark(undecided),
    ...(failed.length + undecided === 0 || reproduce === undefined ? [] : [`again    ${reproduce}`]),
    `run      ${outcome.run}`,
    `ran      ${formatTime(outcome.virtualNs)} of virtual time in ${(outcome.wallMs / 1000).toFixed(1)} s ` +
      `(${outcome.mode})`,
    `events   ${outcome.events} records, ${outcome.frames} frames over the underlay`,
    ...wayLines(outcome.ways),
    `history  ${outcome.history}`,
    ...computingLines(outcome),
  ];
}

/** The mark of a run, or of several. */
export const markOf = (hasHeld: boolean, undecidedCount: number): string =>
  (!hasHeld ? '✗' : undecidedCount > 0 ? '?' : '✓');

/** Ends a summary line, whose other counts include the undecided ones. */
export const undecidedRemark = (count: number): string => (count === 0 ? '' : ` (${count} undecided)`);

export const computingLines = (...outcomes: readonly Outcome[]): string[] =>
  outcomes.some(({ computing }) => computing === 'measured')
    ? ['cpu      measured: verify and fork repeat a run exactly, but its seed alone does not'] : [];

/** Each check that failed or is undecided, with its causes. */
export function failureLines({ checks }: Pick<Outcome, 'checks'>): string[] {
  return checks.filter((check) => !hasPassed(check)).flatMap((check) => [
    `${check.undecided ? '?' : '✗'} ${check.name}: ${check.detail}`,
    ...(check.anomaly === undefined ? [] : anomalyLines(check.anomaly)).map((line) => `      ${visible(line)}`),
    ...doubtLines(check).map((line) => `      ${visible(line)}`),
    ...(check.because ?? []).map((line) => `      because ${line}`)]);
}
