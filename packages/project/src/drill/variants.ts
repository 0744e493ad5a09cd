// Runs the variants of one cell. Each has a short run first, and a long one only if the system has not recovered by
// then and still could.

import { causesOf } from '../findings/causes.js';
import type { Cause } from '../findings/finding.js';
import { cannotRecover, cellOf, emptyCell, faultMoment } from './cell.js';
import { STEADY_NS, failureLines } from './control.js';
import { DRILL_FAULTS } from './faults.js';
import { totalOf } from './requests.js';
import type { DrillRuns, Run } from './runs.js';
import type { Timing } from './script.js';
import type { Subject, Variant } from './subject.js';
import type { Cell, CellState } from './table.js';

export interface JudgedVariant {
  readonly name: string;
  readonly cell: Cell;
  readonly run: Run | undefined;
  readonly causes: readonly Cause[];
}

const WORST_FIRST: readonly CellState[] = ['unfinished', 'not-recovered', 'check-failed', 'recovered', 'unaffected'];

/** The plain variant comes first. `onJudged` hears of each at once. */
export async function judgeVariants(runs: DrillRuns, subject: Subject, onJudged: (each: JudgedVariant) => void):
  Promise<JudgedVariant[]> {
  const judge = async (variant: Variant): Promise<JudgedVariant> => {
    const result = await judgeVariant(runs, subject, variant);
    onJudged(result);
    return result;
  };
  const row = DRILL_FAULTS[subject.fault];
  const plain = row.plain(subject);
  const first = await judge(plain);
  const seen = first.run?.verdict.observation;
  // No variant starts a container that has no policy for it.
  const neverStarts = first.causes.some(({ rule }) => rule === 'no-restart-policy');
  const varies = subject.plan.full !== undefined || subject.fault === 'redeploy';
  if (seen === undefined || neverStarts || !varies) return [first];
  return [first, ...await Promise.all(row.more?.(subject, plain, seen).map(judge) ?? [])];
}

export function worstOf(variants: readonly JudgedVariant[]): JudgedVariant {
  return [...variants].sort(({ cell: a }, { cell: b }) => WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state)
    || (b.recoveryNs ?? 0) - (a.recoveryNs ?? 0) || totalOf(b.requests).outageNs - totalOf(a.requests).outageNs)[0]!;
}

async function judgeVariant(runs: DrillRuns, subject: Subject, variant: Variant): Promise<JudgedVariant> {
  const { control, plan } = subject;
  const { isIdle, graceNs = 0 } = variant;
  const at = faultMoment(subject, variant);
  const injections = variant.steps.map(({ afterNs, step }) => ({ at: at + afterNs, step }));
  const lastingNs = isIdle ? variant.lastingNs : Math.max(plan.lastingNs, variant.lastingNs, graceNs);
  const shortTiming: Timing = { ...control.timing, lastingNs, ...(isIdle && { isIdle }) };
  const short = judged(subject, variant, shortTiming, await runs.run(shortTiming, injections));
  if (isFinal(short, variant)) return short;
  const timing = { ...shortTiming, afterNs: plan.withinNs + STEADY_NS };
  // Idling is itself a fault, so the run that it is compared with has steady requests.
  const usualTiming = isIdle ? { ...control.timing, afterNs: timing.afterNs } : timing;
  const [usual, run] = await Promise.all([runs.run(usualTiming), runs.run(timing, injections)]);
  const longControl = runs.controlOf(usualTiming, usual.verdict);
  if (longControl?.problems.length === 0) return judged({ ...subject, control: longControl }, variant, timing, run);
  const problems = (longControl?.problems ?? failureLines(usual.verdict))
    .map((each) => `a longer run fails even without a fault: ${each}`);
  const cell = emptyCell(subject, variant, 'unfinished', problems);
  return { name: variant.name, cell, run, causes: causesOf(subject, cell, timing, undefined) };
}

function judged(subject: Subject, variant: Variant, timing: Timing, run: Run): JudgedVariant {
  const cell = cellOf(subject, variant, timing, run.verdict);
  return { name: variant.name, cell, run, causes: causesOf(subject, cell, timing, run.verdict.observation) };
}

function isFinal({ cell, run }: JudgedVariant, variant: Variant): boolean {
  const seen = run?.verdict.observation;
  if (seen === undefined || cell.state === 'check-failed') return true;
  return cell.state === 'not-recovered' ? cannotRecover(cell, variant, seen) : seen.isSettled;
}
