// How far back a loss of acknowledged writes reaches.

import { type LostSpan, lostSpanOf, provenWritesOf } from '@netreel/checkers';
import { NEVER, SECOND } from '@netreel/sim';
import { STEADY_NS } from '../facts/control.js';
import { type CellFacts, requestsEndOf } from '../facts/facts.js';
import { lostWritesOf } from '../facts/groups.js';
import type { Loss, LossReach } from '../facts/loss.js';
import { readBackOf } from '../facts/trails.js';
import { faultMoment } from '../facts/variant.js';
import { type Symptom, ofKind, workloadOf } from './symptom.js';

/** Linux writes data back within 35 s, and a snapshot that is made once a minute needs longer. */
export const SETTLING_NS = 65 * SECOND;

/** One loss for each workload whose symptoms say which writes are lost. */
export function lossesOf(facts: CellFacts, symptoms: readonly Symptom[]): Loss[] {
  const faultAt = faultMoment(facts, facts.variant);
  // Workloads end up to a second before their nominal end.
  const lateAt = requestsEndOf(facts.run) - STEADY_NS - SECOND;
  return [...new Set(symptoms.flatMap((each) => workloadOf(each) ?? []))].flatMap((workload): Loss[] => {
    const own = symptoms.filter((each) => workloadOf(each) === workload);
    const span = readBackSpanOf(facts, workload, own) ?? groupSpanOf(own) ?? historySpanOf(own);
    if (span === undefined) return [];
    const { from, until, keptAt } = span;
    const reach = { lostNs: faultAt - from, ...(keptAt !== undefined && { keptNs: faultAt - keptAt }) };
    const older = facts.withOlderData?.find((each) => each.workload === workload);
    const ends = until <= faultAt ? 'at-fault' : until < lateAt ? 'later' : 'never';
    const total = isTotal(facts, workload, own) && { isTotal: true as const };
    return [{ workload, ends, ...total, ...(older && older.lostNs >= 0 ? widest(reach, older) : reach) }];
  });
}

function isTotal(facts: CellFacts, workload: string, symptoms: readonly Symptom[]): boolean {
  const faultAt = faultMoment(facts, facts.variant);
  const lost = ofKind(symptoms, 'harmed-write').flatMap(({ harm, writes }) => (harm === 'doubled' ? [] : writes));
  const older = readBackOf(facts.run, workload)?.writes.filter(
    ({ acknowledgedAt = NEVER }) => acknowledgedAt <= faultAt,
  );
  return !!older?.length && older.every(({ number }) => lost.some((each) => each.number === number));
}

/** The two runs need not meet a periodic sync in the same phase. */
function widest(first: LossReach, older: LossReach): LossReach {
  const lostNs = Math.max(first.lostNs, older.lostNs);
  if (older.keptNs === undefined) return { lostNs };
  // Where only one run has seen the loss end, that end may be its phase.
  const olderNs = first.keptNs === undefined ? Math.max(older.keptNs, SETTLING_NS) : older.keptNs;
  const bounds = [first.keptNs ?? 0, olderNs, lostNs + SETTLING_NS];
  return { lostNs, keptNs: Math.min(...bounds.filter((ns) => ns > lostNs)) };
}

function readBackSpanOf(facts: CellFacts, workload: string, symptoms: readonly Symptom[]): LostSpan | undefined {
  const harms = ofKind(symptoms, 'harmed-write').filter(({ harm }) => harm !== 'doubled');
  if (harms.length === 0) return undefined;
  const record = (facts.prolonged && readBackOf(facts.prolonged, workload)) ?? readBackOf(facts.run, workload)!;
  // A job is proved by its trail, and any other write by a page.
  const proven = harms.every(({ harm }) => harm === 'unfinished')
    ? record.writes.filter(({ acknowledgedAt }) => acknowledgedAt !== undefined)
    : provenWritesOf(record);
  return lostSpanOf(
    harms.flatMap(({ writes }) => writes.map(({ sentAt }) => sentAt)),
    // The write under `once` is of another kind, and may lie in another store.
    proven.filter(({ number }) => number > 0).map(({ sentAt }) => sentAt),
  );
}

function groupSpanOf(symptoms: readonly Symptom[]): LostSpan | undefined {
  const group = ofKind(symptoms, 'group-loss')[0]?.group;
  return (
    group
    && lostSpanOf(
      lostWritesOf(group).map(({ start }) => start),
      group.writes.map(({ start }) => start),
    )
  );
}

const historySpanOf = (symptoms: readonly Symptom[]): LostSpan | undefined =>
  ofKind(symptoms, 'check').find(({ check }) => check.lost)?.check.lost;
