// When the faults of an application begin and end, and from when each run's seed holds.

import { type Application, type Budget, GRAIN_NS } from '@netreel/schedules';
import { MILLISECOND, SECOND, type SimTime } from '@netreel/sim';
import type { FaultSpan } from '@netreel/trials';
import type { ApplicationFacts } from './application-facts.js';

/** The longest default fault of a program is this many times the shortest. */
const LENGTHS_RATIO = 32;

const up = (ns: number): number => Math.ceil(ns / GRAIN_NS) * GRAIN_NS;
const down = (ns: number): number => Math.floor(ns / GRAIN_NS) * GRAIN_NS;

/** By default the last third of the span is quiet, or a fifth if no step follows. */
const quietNsOf = ({ stated, span, survey }: ApplicationFacts): number =>
  stated.quiet ?? (span.to - up(survey.readyAt)) / (span.hasFinalSteps ? 3 : 5);

/** The end of the wait that holds the quiet phase; undefined if the span outlasts its wait. */
const waitEndOf = ({ wait, to, hasFinalSteps }: FaultSpan): SimTime | undefined =>
  wait !== undefined && (hasFinalSteps || to <= wait[1]) ? wait[1] : undefined;

/** Faults begin in the first three quarters of the time before the quiet phase. */
export function timesOf(
  base: Budget,
  facts: ApplicationFacts,
): Pick<Budget, 'between' | 'lastingNs'> & Pick<Application, 'workAt' | 'healedAt' | 'setUpEndsAt'> {
  const { stated, span, survey, hasPrograms } = facts;
  const from = up(survey.readyAt);
  // A workload that ends before the wait does leaves the rest of the wait to the quiet phase.
  const calmAt = Math.min(
    span.to - (stated.quiet === undefined ? (span.to - from) / 5 : 0),
    (waitEndOf(span) ?? span.to) - quietNsOf(facts),
  );
  const wishedAt = Math.max(down(calmAt), from + SECOND);
  const [first, last] = stated.between ?? [from, from + down(((wishedAt - from) * 3) / 4)];
  // Who names only times within the set-up wants faults there.
  const between = [last >= from ? Math.max(first, from) : first, last] as const;
  const longestNs = Math.max(wishedAt - between[0], SECOND);
  const lastingNs = stated.lasting ?? (hasPrograms ? [up(longestNs / LENGTHS_RATIO), longestNs] : base.lastingNs);
  const healedAt = Math.max(wishedAt, last + (stated.lasting?.[1] ?? (stated.between === undefined ? 0 : SECOND)));
  // A workload that is over before the span was part of the set-up.
  const starts = Object.values(span.workloads).flatMap(([start, end]) => (end > span.from ? start : []));
  const workAt = Math.floor(Math.min(between[0], span.from, ...starts) / MILLISECOND) * MILLISECOND;
  const { setUp } = span;
  return {
    between,
    lastingNs,
    healedAt,
    workAt,
    ...(setUp && setUp.endsAt <= between[0] && { setUpEndsAt: setUp.endsAt }),
  };
}

/** How much longer the scenario's wait must be, so that the quiet phase follows `overAt`. */
export function lackingWaitNs(facts: ApplicationFacts, overAt: SimTime): number {
  const lackingNs = overAt + quietNsOf(facts) - (waitEndOf(facts.span) ?? Infinity);
  return Math.max(Math.ceil(down(lackingNs) / SECOND), 0) * SECOND;
}
