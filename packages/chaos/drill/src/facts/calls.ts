// The calls that the outside service of a row got.

import type { OutsideCall } from '@netreel/observe';
import { MINUTE } from '@netreel/sim';
import type { CellFacts, RunFacts } from './facts.js';
import type { Subject } from './subject.js';

/** A call that is open after this time counts as one without a timeout. */
export const PATIENCE_NS = 2 * MINUTE;

export const callsTo = ({ target }: Subject, { outside }: RunFacts): OutsideCall[] =>
  outside.calls.filter(({ service }) => service === target.name);

/** The calls in the time of the fault, also of the run without it. */
export const callsUnderFault = (subject: Subject, run: RunFacts): OutsideCall[] =>
  callsTo(subject, run).filter(({ at }) => at >= run.faultAt && at < run.faultAt + subject.plan.lastingNs);

export const byClient = (calls: readonly OutsideCall[]) => Map.groupBy(calls, ({ client }) => client);

/** For each client, the hanging call for which it waited longest. */
export function longestWaitsOf(facts: CellFacts): OutsideCall[] {
  if (facts.variant.effect !== 'unanswered-calls') return [];
  return [...byClient(callsTo(facts, facts.run).filter(({ fault }) => fault !== '')).values()].map((calls) =>
    calls.reduce((longest, each) => (each.waitedNs > longest.waitedNs ? each : longest)),
  );
}

export const callWords = ({ method, path }: OutsideCall): string =>
  method === '' ? 'a connection' : `${method} ${path}`;
