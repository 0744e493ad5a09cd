// What the clients of an outside service did under its fault, compared with the run without it.

import type { Observation, OutsideCall } from '@netreel/explore';
import { MINUTE } from '@netreel/sim';
import type { DrillFaultName, Subject } from '../drill/subject.js';

/** A call that is open after this time counts as one without a timeout. */
export const PATIENCE_NS = 2 * MINUTE;

const FAILING_AT_ONCE: readonly DrillFaultName[] = ['refuse', '503', '429'];
/** Under these the service acts, and its caller may not learn of it. */
const ACTING: readonly DrillFaultName[] = ['slow', 'lose-answer'];
/** Fewer further writes, or a smaller share of the unanswered ones, may be chance. */
const SURPLUS_MIN = { count: 2, share: 1 / 3 } as const;

const callsTo = ({ target }: Subject, { outside }: Observation): OutsideCall[] =>
  outside.calls.filter(({ service }) => service === target.name);

/** Those in the time of the fault, also of the run without it. */
export const callsUnderFault = (subject: Subject, seen: Observation): OutsideCall[] =>
  callsTo(subject, seen).filter(({ at }) => at >= seen.faultAt && at < seen.faultAt + subject.plan.lastingNs);

function grouped(calls: readonly OutsideCall[], keyOf: (call: OutsideCall) => string): Map<string, OutsideCall[]> {
  const groups = new Map<string, OutsideCall[]>();
  for (const call of calls) {
    if (!groups.has(keyOf(call))) groups.set(keyOf(call), []);
    groups.get(keyOf(call))!.push(call);
  }
  return groups;
}

const byClient = (calls: readonly OutsideCall[]) => grouped(calls, ({ client }) => client);

/** For each client, the hanging call for which it waited longest. */
export function longestWaitsOf(subject: Subject, seen: Observation): OutsideCall[] {
  if (subject.fault !== 'hang') return [];
  return [...byClient(callsTo(subject, seen).filter(({ fault }) => fault !== '')).values()]
    .map((calls) => calls.reduce((longest, each) => (each.waitedNs > longest.waitedNs ? each : longest)));
}

/** The clients that wait for a hanging call, and make no other as they would. */
export function stuckClientsOf(subject: Subject, seen: Observation): string[] {
  const callsLater = (run: Observation, client: string): boolean =>
    callsTo(subject, run).some((each) => each.client === client && each.fault === ''
      && each.at > run.faultAt + subject.plan.lastingNs);
  return longestWaitsOf(subject, seen).filter(({ ending }) => ending === 'open').map(({ client }) => client)
    .filter((client) => callsLater(subject.control.seen, client) && !callsLater(seen, client));
}

export interface ClientLoad {
  readonly client: string;
  readonly count: number;
  readonly usual: number;
}

export function loadsOf(subject: Subject, seen: Observation): ClientLoad[] {
  if (!FAILING_AT_ONCE.includes(subject.fault)) return [];
  const calls = byClient(callsUnderFault(subject, seen));
  return [...byClient(callsUnderFault(subject, subject.control.seen))]
    .map(([client, { length: usual }]) => ({ client, usual, count: calls.get(client)?.length ?? 0 }));
}

export interface RepeatedWrite {
  /** The first one without an answer. */
  readonly call: OutsideCall;
  readonly surplus: number;
}

export function repeatedWritesOf(subject: Subject, seen: Observation): RepeatedWrite[] {
  if (!ACTING.includes(subject.fault)) return [];
  const usual = effectiveWrites(subject, subject.control.seen);
  return [...effectiveWrites(subject, seen)].flatMap(([route, writes]) => {
    const surplus = surplusOf(writes, usual.get(route) ?? []);
    return surplus > 0 ? [{ call: writes.find(isUnanswered)!, surplus }] : [];
  });
}

/** The writes on which the service acts, by client and route. Of those with one key, it acts on the first. */
function effectiveWrites(subject: Subject, seen: Observation): Map<string, OutsideCall[]> {
  const writes = callsTo(subject, seen).filter(({ isWrite }) => isWrite);
  const byKey = grouped(writes, ({ idempotencyKey }) => idempotencyKey);
  return grouped(writes.filter((each) => each.idempotencyKey === '' || byKey.get(each.idempotencyKey)![0] === each),
    ({ client, method, path }) => `${client} ${method} ${path.replace(/[^/]*\d[^/]*/g, '*')}`);
}

const isUnanswered = ({ fault, ending }: OutsideCall): boolean => fault !== '' && ending !== 'answered';

/** Equal content shows a repetition only where writes usually differ. Elsewhere their number does. */
function surplusOf(writes: readonly OutsideCall[], usual: readonly OutsideCall[]): number {
  const unanswered = writes.filter(isUnanswered).length;
  if (unanswered === 0 || usual.length === 0) return 0;
  const equals = (calls: readonly OutsideCall[]) => [...grouped(calls, ({ digest }) => digest).values()];
  const repeated = equals(writes).filter(([first]) => isUnanswered(first!))
    .reduce((sum, { length }) => sum + length - 1, 0);
  const least = SURPLUS_MIN.share * unanswered;
  if (equals(usual).length === usual.length && repeated >= least) return repeated;
  const surplus = writes.length - usual.length;
  return surplus >= Math.max(least, SURPLUS_MIN.count) ? surplus : 0;
}
