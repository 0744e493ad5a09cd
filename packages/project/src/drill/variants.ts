// Runs the variants of one cell. Each has a short run first, and a long one only if the system has not recovered by
// then and still could.

import type { QuirkName } from '@netreel/sim';
import { bugBehind } from '../cluster/known-bugs.js';
import { longestReplacementNs } from '../cluster/tasks.js';
import { type CellFacts, causesOf, isVague } from '../findings/causes.js';
import type { Cause } from '../findings/finding.js';
import { cannotRecover, cellOf, emptyCell, faultMoment } from './cell.js';
import { STEADY_NS, failureLines } from './control.js';
import { totalOf } from './requests.js';
import { faultOf } from './rows.js';
import type { DrillRuns, Run } from './runs.js';
import type { Timing } from './script.js';
import type { Subject, Variant } from './subject.js';
import { type Cell, type CellState, hasFailed } from './table.js';

export interface JudgedVariant {
  readonly name: string;
  readonly cell: Cell;
  readonly run: Run | undefined;
  readonly causes: readonly Cause[];
}

type VariantRun = CellFacts & { readonly run: Run };

const WORST_FIRST: readonly CellState[] =
  ['unfinished', 'not-recovered', 'check-failed', 'skipped', 'recovered', 'unaffected'];

/** The plain variant comes first. `onJudged` hears of each at once. */
export async function judgeVariants(runs: DrillRuns, subject: Subject, onJudged: (each: JudgedVariant) => void):
  Promise<JudgedVariant[]> {
  const judge = async (variant: Variant): Promise<JudgedVariant> => {
    const result = await judgeVariant(runs, subject, variant);
    onJudged(result);
    return result;
  };
  const row = faultOf(subject);
  const plain = row.plain(subject);
  const first = await judge(plain);
  const seen = first.run?.verdict.observation;
  // No variant starts a container that has no policy for it.
  const neverStarts = first.causes.some(({ rule }) => rule === 'no-restart-policy');
  const varies = subject.plan.full !== undefined || subject.fault === 'redeploy';
  if (seen === undefined || neverStarts || !varies) return [first];
  const more = row.more?.(subject, plain, seen) ?? [];
  const results = await Promise.all(more.map(async (each) =>
    (await isFeasible(runs, subject, each) ? [await judge(each)] : [])));
  const notes = more.filter((_, index) => results[index]!.length === 0)
    .map(({ name }) => `the variant ${name} is left out: the workloads do not run that way even without a fault`);
  return [first, ...results.flat()]
    .map((each) => ({ ...each, cell: { ...each.cell, notes: [...each.cell.notes, ...notes] } }));
}

/** The outage of a broken release would hide that of every good one, so it counts only if it has no end. */
export function worstOf(variants: readonly JudgedVariant[]): JudgedVariant {
  const counted = variants.filter(({ name, cell }) => name !== 'broken' || hasFailed(cell));
  return counted.sort(({ cell: a }, { cell: b }) => WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state)
    || (b.recoveryNs ?? 0) - (a.recoveryNs ?? 0) || totalOf(b.requests).outageNs - totalOf(a.requests).outageNs)[0]!;
}

/** Some servers and workloads cannot do with slow requests or kept connections even without a fault. */
async function isFeasible(runs: DrillRuns, { control }: Subject, { conditions }: Variant): Promise<boolean> {
  if (conditions?.slowNs === undefined && conditions?.keepsAlive === undefined) return true;
  if (!runs.script.isSteady) return false;
  const { verdict } = await runs.run(control.timing, [], conditions);
  return runs.controlOf(control.timing, verdict)?.problems.length === 0;
}

async function judgeVariant(runs: DrillRuns, subject: Subject, variant: Variant): Promise<JudgedVariant> {
  const plan = { ...subject.plan, withinNs: subject.plan.withinNs + longestReplacementNs(subject) };
  const { run, ...facts } = await runVariant(runs, { ...subject, plan }, variant);
  const { cell } = facts;
  const causes = causesOf(facts);
  if (plan.full === undefined || facts.seen?.swarm === undefined || !causes.some(isVague)) {
    return { name: variant.name, cell, run, causes };
  }
  const bug = await bugBehind(runs.script.written.trial.bugs as readonly QuirkName[], async (bugs) => {
    const mended = { ...variant, conditions: { ...variant.conditions, bugs } };
    return !hasFailed((await runVariant(runs, { ...subject, plan }, mended)).cell);
  });
  return { name: variant.name, cell, run, causes: causesOf({ ...facts, bug }) };
}

async function runVariant(runs: DrillRuns, subject: Subject, variant: Variant): Promise<VariantRun> {
  const { control, plan } = subject;
  const { isIdle, graceNs = 0, conditions, reactionNs = { usual: 0, longest: 0 } } = variant;
  const at = faultMoment(subject, variant);
  const injections = variant.steps.map(({ afterNs, step }) => ({ at: at + afterNs, step }));
  const lastingNs = isIdle ? variant.lastingNs : Math.max(plan.lastingNs, variant.lastingNs, graceNs, reactionNs.usual);
  const tailNs = Math.max(control.timing.tailNs, variant.tailNs ?? 0);
  const shortTiming: Timing = { ...control.timing, lastingNs, tailNs, ...(isIdle && { isIdle }) };
  const short = judged(subject, variant, shortTiming, await runs.run(shortTiming, injections, conditions));
  if (isFinal(short)) return short;
  const afterNs = plan.withinNs + STEADY_NS;
  const timing = { ...shortTiming, lastingNs: Math.max(lastingNs, reactionNs.longest), afterNs };
  const run = await runs.run(timing, injections, conditions);
  // A swarm's cells differ in length, so each would need its own run without a fault.
  const long = control.seen.swarm && judged(subject, variant, timing, run);
  if (long !== undefined && !hasFailed(long.cell)) return long;
  // Idling is itself a fault, so the run that it is compared with has steady requests.
  const usualTiming = isIdle ? { ...control.timing, afterNs } : timing;
  const usual = await runs.run(usualTiming, [], conditions);
  const longControl = runs.controlOf(usualTiming, usual.verdict);
  if (longControl?.problems.length === 0) return judged({ ...subject, control: longControl }, variant, timing, run);
  const problems = (longControl?.problems ?? failureLines(usual.verdict))
    .map((each) => `a longer run fails even without a fault: ${each}`);
  return { ...short, timing, run, seen: undefined, cell: emptyCell(subject, variant, 'unfinished', problems) };
}

function judged(subject: Subject, variant: Variant, timing: Timing, run: Run): VariantRun {
  const cell = cellOf(subject, variant, timing, run.verdict);
  return { ...subject, variant, timing, run, cell, seen: run.verdict.observation };
}

function isFinal({ cell, seen, variant }: VariantRun): boolean {
  if (seen === undefined || cell.state === 'check-failed') return true;
  return cell.problems.length > 0 ? cannotRecover(cell, variant, seen) : seen.isSettled;
}
