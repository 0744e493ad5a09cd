// Notices clients of an outside service that hang for good, or repeat a write.
//
// A client hangs if one call is still open and it makes none of its usual later ones. A write is repeated if the
// service acts on it again after a lost response, which an idempotency key prevents. A few surplus calls may be chance,
// and count for nothing. A call that is never repeated is left to `writes.ts`, which knows what was acknowledged.

import { routeOf } from '@netreel/host';
import type { OutsideCall } from '@netreel/observe';
import { callWords, callsTo, longestWaitsOf } from '../facts/calls.js';
import type { CellFacts, RunFacts } from '../facts/facts.js';
import type { Subject } from '../facts/subject.js';
import type { TracedWrite } from '../facts/trails.js';
import { roughly } from './amounts.js';
import type { Judge, Symptom } from './symptom.js';

export interface RepeatedWrite {
  /** The first one without an answer. */
  readonly call: OutsideCall;
  readonly surplus: number;
  /** Present if its text shows which write it was. */
  readonly write?: TracedWrite;
}

/** Fewer further writes, or a smaller share of the unanswered ones, may be chance. */
const SURPLUS_MIN = { count: 2, share: 1 / 3 } as const;

export const judgeCalls: Judge = (facts) => {
  const stuck = stuckClientsOf(facts).map((service): Symptom => ({
    kind: 'silence',
    service,
    text: `${service} runs, but never calls ${facts.target.name} again`,
  }));
  const repeated = repeatedWritesOf(facts).map(({ call, surplus }): Symptom => ({
    kind: 'repeated-write',
    service: call.client,
    call,
    surplus,
    text: `${call.client} has repeated ${callWords(call)}`,
  }));
  const notes = longestWaitsOf(facts)
    .filter(({ ending }) => ending !== 'open')
    .map(({ client, waitedNs }) => `${client} waited up to ${roughly(waitedNs)} for a call`);
  return { symptoms: [...stuck, ...repeated], notes };
};

/** The clients that wait for a hanging call, and make no other as they would. */
function stuckClientsOf(facts: CellFacts): string[] {
  const callsLater = (run: RunFacts, client: string): boolean =>
    callsTo(facts, run).some(
      (each) => each.client === client && each.fault === '' && each.at > run.faultAt + facts.plan.lastingNs,
    );
  return longestWaitsOf(facts)
    .filter(({ ending }) => ending === 'open')
    .map(({ client }) => client)
    .filter((client) => callsLater(facts.control, client) && !callsLater(facts.run, client));
}

function repeatedWritesOf(facts: CellFacts): RepeatedWrite[] {
  if (facts.variant.effect !== 'unconfirmed-calls') return [];
  const usual = effectiveWrites(facts, facts.control);
  return [...effectiveWrites(facts, facts.run)].flatMap(([route, writes]) => {
    const surplus = surplusOf(writes, usual.get(route) ?? []);
    return surplus > 0 ? [{ call: writes.find(isUnanswered)!, surplus }] : [];
  });
}

/**
 * The writes on which the service acts, by client and route. Of those with one key, it acts on the
 * first.
 */
function effectiveWrites(subject: Subject, run: RunFacts): Map<string, OutsideCall[]> {
  const writes = callsTo(subject, run).filter(({ isWrite }) => isWrite);
  const byKey = Map.groupBy(writes, ({ idempotencyKey }) => idempotencyKey);
  return Map.groupBy(
    writes.filter((each) => each.idempotencyKey === '' || byKey.get(each.idempotencyKey)![0] === each),
    (call) => `${call.client} ${routeOf(call)}`,
  );
}

const isUnanswered = ({ fault, ending }: OutsideCall): boolean => fault !== '' && ending !== 'answered';

/**
 * Equal content shows a repetition only where writes usually differ. Elsewhere their number does.
 */
function surplusOf(writes: readonly OutsideCall[], usual: readonly OutsideCall[]): number {
  const unanswered = writes.filter(isUnanswered).length;
  if (unanswered === 0 || usual.length === 0) return 0;
  const equals = (calls: readonly OutsideCall[]) => [...Map.groupBy(calls, ({ digest }) => digest).values()];
  const repeated = equals(writes)
    .filter(([first]) => isUnanswered(first!))
    .reduce((sum, { length }) => sum + length - 1, 0);
  const least = SURPLUS_MIN.share * unanswered;
  if (equals(usual).length === usual.length && repeated >= least) return repeated;
  const surplus = writes.length - usual.length;
  return surplus >= Math.max(least, SURPLUS_MIN.count) ? surplus : 0;
}
