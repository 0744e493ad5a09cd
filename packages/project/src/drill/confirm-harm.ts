// Further runs that may clear a variant of lasting harm. Only a suspicion pays for them.

import {
  type CellFacts,
  type RunFacts,
  type Subject,
  type SymptomKind,
  type Timing,
  type Variant,
  hasJobs,
  judgeRun,
  ofKind,
  usualTimingOf,
} from '@netreel/drill';
import { MINUTE } from '@netreel/sim';
import type { Run, VariantRunner } from './runs.js';

/** Executes the variant's run with another timing. */
type Repeat = (timing: Timing) => Promise<Run>;

const OTHER_SEEDS = [1, 2];
/** Most queues deliver a job again within this time. */
export const SOON_NS = 2 * MINUTE;

/** Adds those runs to the facts. */
export async function withComparisons(
  runs: VariantRunner,
  { control, plan }: Subject,
  given: CellFacts,
  repeat: Repeat,
): Promise<CellFacts> {
  const {
    run: { timing },
    variant: { conditions },
  } = given;
  let facts = given;
  const suspects = (kind: SymptomKind): boolean => judgeRun(facts).harms.some((each) => each.kind === kind);
  const healthy = ({ facts: usual }: Run): RunFacts[] =>
    usual && runs.controlOf(usual).problems.length === 0 ? [usual] : [];
  if (suspects('change') || suspects('harmed-write')) {
    const [sameTiming] = healthy(await runs.run(usualTimingOf(given, given.run), undefined, conditions));
    facts = { ...facts, sameTiming };
  }
  const mayComeLate = hasJobs(control);
  for (const readBackNs of [Math.min(SOON_NS, plan.redeliveryNs), ...(mayComeLate ? [plan.redeliveryNs] : [])]) {
    const isOpen = ofKind(judgeRun(facts).harms, 'harmed-write').some(
      ({ harm, writes }) => harm !== 'doubled' && (readBackNs <= SOON_NS || writes[0]!.acknowledgedAt !== undefined),
    );
    if (!isOpen || readBackNs <= timing.readBackNs!) continue;
    facts = { ...facts, prolonged: (await repeat({ ...timing, readBackNs })).facts ?? facts.prolonged };
  }
  for (const offset of OTHER_SEEDS) {
    if (!suspects('change') || timing.afterNs <= plan.withinNs) break;
    facts = {
      ...facts,
      otherSeeds: [
        ...(facts.otherSeeds ?? []),
        ...healthy(await runs.run(control.timing, undefined, undefined, runs.script.written.seed + offset)),
      ],
    };
  }
  return facts;
}

/** A job that is struck may come again, and then be done twice. */
export function readBackTimeOf({ control, plan }: Subject, { at }: Variant): Pick<Timing, 'readBackNs'> {
  const isJobStruck = at !== undefined && hasJobs(control);
  return isJobStruck ? { readBackNs: Math.max(control.timing.readBackNs!, Math.min(SOON_NS, plan.redeliveryNs)) } : {};
}
