// Finds how far back a loss reaches. A variant that has lost writes runs again in a system that has older data: the
// workloads write, pause until the disk has settled, and write again. That run decides the impact, and no verdict.

import {
  type CellFacts,
  SETTLING_NS,
  type Subject,
  type Timing,
  failuresAmong,
  faultOf,
  judgeRun,
  judgeVariant,
  lossesOf,
  ofKind,
} from '@netreel/drill';
import { SECOND } from '@netreel/sim';
import type { VariantRunner } from '../runs/runs.js';
import { type VariantRun, runUntilRecovery, runVariant } from './variant.js';

/**
 * The least time for which the workloads write again. Linux keeps a changed file unsynced for 30 s, so the longer time
 * shows nearly all that a group can lose with its power.
 */
const AGAIN_NS = { usual: 3 * SECOND, group: 25 * SECOND } as const;

/** `earlier` are the other variants of its cell that are done. */
export async function withOlderData(
  runs: VariantRunner,
  result: VariantRun,
  earlier: readonly VariantRun[],
): Promise<VariantRun> {
  const { facts } = result;
  if (facts === undefined || facts.upgrade !== undefined || !isOpenQuestion(facts, earlier)) return result;
  const older = await runWithOlderData(runs, facts);
  if (older === undefined) return result;
  const known = { ...facts, withOlderData: lostIn(older) };
  return { ...result, ...judgeVariant(known), facts: known };
}

const failuresOf = (facts: CellFacts) => failuresAmong(judgeRun(facts).symptoms);
const lostIn = (facts: CellFacts) => lossesOf(facts, failuresOf(facts));

/** A folder that is removed takes all its data. Once a cell has lost older writes, a loss of all needs no proof. */
function isOpenQuestion(facts: CellFacts, earlier: readonly VariantRun[]): boolean {
  // Of the variants with a fixed moment, only those at a step of a write can be planned again.
  if (facts.variant.at !== undefined && !facts.variant.isHard) return false;
  const proven = earlier
    .flatMap((each) => each.facts?.withOlderData ?? [])
    .filter(({ lostNs }) => lostNs >= SETTLING_NS)
    .map(({ workload }) => workload);
  const open = lostIn(facts).filter(
    ({ workload, lostNs, keptNs }) => lostNs >= 0 && (keptNs !== undefined || !proven.includes(workload)),
  );
  return open.length > 0 && ofKind(failuresOf(facts), 'lost-data').length === 0;
}

/** Undefined if the system is not healthy after such a pause even without a fault. */
async function runWithOlderData(runs: VariantRunner, facts: CellFacts): Promise<CellFacts | undefined> {
  const { target, fault, plan, variant, run, restarted, uncached } = facts;
  const { facts: usual } = await runs.run(timingWithPause(facts));
  const control = usual && runs.controlOf(usual);
  if (control?.problems.length !== 0) return undefined;
  const subject: Subject = { target, fault, plan, control };
  const steps = variant.at === undefined ? [variant] : (faultOf(subject).inWrite?.(subject) ?? []);
  const same = steps.find(({ name }) => name === variant.name);
  if (same === undefined) return undefined;
  // Only a second look gets past an outage or a cache to the writes.
  const execute = (restarted ?? uncached) === undefined ? runUntilRecovery : runVariant;
  return (await execute(runs, subject, same, run.timing.afterNs <= plan.withinNs)).facts;
}

/** The pause begins at the usual moment of the fault, which then comes as long after a write as it did before. */
function timingWithPause(facts: CellFacts): Timing {
  const { timing, workloads } = facts.control;
  const againNs = ofKind(failuresOf(facts), 'group-loss').length > 0 ? AGAIN_NS.group : AGAIN_NS.usual;
  const intervalNs = Math.max(SECOND, ...workloads.map(({ load }) => load?.intervalNs ?? 0));
  const laterNs = SETTLING_NS + Math.ceil(againNs / intervalNs) * intervalNs;
  return { ...timing, warmupNs: timing.warmupNs + laterNs, pause: { afterNs: -laterNs, forNs: SETTLING_NS } };
}
