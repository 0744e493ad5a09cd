// What comes out of a run of a search, as data: what failed, and by what one kind of failure is told from another.

import type { SimTime } from '@netreel/sim';
import type { Judgement } from '@netreel/views';
import type { Ending, Scenario, StepResult } from '@netreel/world';
import { evaluateSteps } from '@netreel/lab';
import type { Features } from './guidance/probe.js';
import type { Inventory } from './inventory.js';

/** By what one kind of failure is told from another. */
export interface FailureSignature {
  readonly check: string;
  /** What kind of trouble: the same words for the same kind, whatever the names and addresses. */
  readonly trouble: string;
}

/** A check that did not hold. */
export interface Failure extends FailureSignature {
  readonly detail: string;
  /** Since when. */
  readonly at: SimTime;
  /** When the check held again, if it did before the run ended. */
  readonly recoveredAt?: SimTime;
  /** It is a step that failed, and not a check of the lab. */
  readonly isStep?: true;
}

export interface Verdict {
  /** In the order of the checks; none when all held. */
  readonly failures: readonly Failure[];
  /** What has to happen sometimes, and did in this run; and what did not, which another run may make good. */
  readonly reached: readonly string[];
  readonly missed: readonly string[];
  readonly virtualNs: SimTime;
  /** When the longest wait began and ended: where there is room for faults. */
  readonly quiet: readonly [SimTime, SimTime];
  /** Of a life with several schedules: how many it had, and whether the lab was as before after the last. */
  readonly lived?: { readonly schedules: number; readonly isWhole: boolean };
  /** What each schedule covered. */
  readonly features?: readonly Features[];
  readonly inventory?: Inventory;
}

export function isSame(one: FailureSignature, other: FailureSignature): boolean {
  return one.check === other.check && one.trouble === other.trouble;
}

export function verdictOf(scenario: Scenario, results: readonly StepResult[], ending: Ending,
  judgements: readonly Judgement[], until: SimTime): Verdict {
  const isSometimes = ({ name }: Judgement): boolean => name.startsWith('sometimes ');
  const steps = evaluateSteps(scenario, results, ending).filter(({ held }) => !held)
    .map(({ name, detail, at = until }): Failure =>
      ({ check: name, trouble: troubleOf(name, detail, results), detail, at, isStep: true }));
  const lab = judgements.filter((each) => !each.held && !isSometimes(each))
    .map(({ name, detail, at = until, recoveredAt }): Failure =>
      ({ check: name, trouble: kindOf(detail), detail, at, ...(recoveredAt === undefined ? {} : { recoveredAt }) }));
  // Steps are numbered: another number is the same step once others are taken away.
  const failures = [...lab, ...steps].map((each) => ({ ...each, check: each.check.replace(/^step \d+: /, '') }));
  const coverage = judgements.filter(isSometimes);
  return { failures, reached: coverage.filter(({ held }) => held).map(({ name }) => name),
    missed: coverage.filter(({ held }) => !held).map(({ name }) => name), virtualNs: until,
    quiet: longestWait(results) };
}

/** The words before the colon, without what differs from run to run. */
export function kindOf(detail: string): string {
  return withoutNumbers(detail.split(':')[0]!);
}

/** What was expected of a step, and with which words its output ended: what came before differs from run to run. */
function troubleOf(name: string, detail: string, results: readonly StepResult[]): string {
  const place = Number(/^step (\d+): /.exec(name)?.[1] ?? 0) - 1;
  const result = results.find(({ index }) => index === place);
  if (result === undefined) return kindOf(detail);
  return result.complaints.map((complaint) => {
    const text = complaint.startsWith('stdout') ? result.stdout : result.stderr;
    const last = withoutNumbers(text.trim().slice(text.trim().lastIndexOf('\n') + 1));
    const exit = complaint.startsWith('exit') ? `exit ${result.exit}` : complaint.split(/, (?:was|but) /)[0]!;
    return last === '' ? exit : `${exit}, at last: ${last}`;
  }).join('; ');
}

function withoutNumbers(text: string): string {
  return text.replace(/\b[0-9a-z]*\d[0-9a-z.]*\b/g, '…').slice(0, 80);
}

function longestWait(results: readonly StepResult[]): readonly [SimTime, SimTime] {
  let longest: readonly [SimTime, SimTime] = [0, 0];
  for (const { step, startedAt, endedAt } of results) {
    if (step.kind === 'wait' && endedAt - startedAt > longest[1] - longest[0]) longest = [startedAt, endedAt];
  }
  return longest;
}
