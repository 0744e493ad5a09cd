// The ends of a feed that show neither a failure nor a pass: a member that a fault has cut off, a reader that has hung
// up, and a reader that was refused to the end.

import type { SideEffect } from '../aftermath/circumstances.js';
import { type ClientHistory, type ClientOperation, followsWork } from '../history.js';
import { type Doubt, type Verdict, undecided } from '../verdict.js';
import { laggingReadersOf } from './check.js';

export function weighFeed(
  history: ClientHistory,
  judge: (history: ClientHistory) => Verdict,
  sideEffects: readonly SideEffect[],
): Verdict {
  const judgeAs = (changed: readonly ClientOperation[], change: Partial<ClientOperation>): Verdict =>
    judge({
      ...history,
      operations: history.operations.map((each) => (changed.includes(each) ? { ...each, ...change } : each)),
    });
  const result = judge(history);
  if (result.verdict === 'passed') {
    const refused = lastRefusalsOf(history);
    const { anomaly } = refused.length === 0 ? result : judgeAs(refused, { phase: 'final', outcome: 'ok' });
    return anomaly === undefined ? result : undecided(anomaly, doubtOfRefusal(refused[0]!));
  }
  const finals = history.operations.filter(isAcceptedFinal);
  const hungUp = finals.filter(({ subscription }) => subscription?.hasHungUp);
  const cutOff = onCutOffMembers(history, finals, sideEffects);
  if (hungUp.length + cutOff.length === 0) return result;
  const rest = judgeAs([...hungUp, ...cutOff], { phase: 'repeated' });
  if (rest.verdict !== 'passed') return rest;
  return undecided(result.anomaly, hungUp.length > 0 ? doubtOfHangUp(hungUp[0]!) : doubtOfCutOff(cutOff[0]!));
}

/** The last attempt of each reader none of whose final subscriptions was accepted. Auditors do not count. */
function lastRefusalsOf({ operations }: ClientHistory): ClientOperation[] {
  const workers = workersOf(operations);
  const attempts = operations.filter((each) => each.subscription && followsWork(each) && workers.has(each.client));
  const ended = new Set(attempts.filter(isAcceptedFinal).map(({ client }) => client));
  const lastAttempts = new Map(attempts.filter(({ client }) => !ended.has(client)).map((each) => [each.client, each]));
  return [...lastAttempts.values()].filter(({ outcome }) => outcome !== 'ok');
}

const isAcceptedFinal = ({ phase, outcome }: ClientOperation): boolean => phase === 'final' && outcome === 'ok';

/** The other readers are auditors, which begin after the work and stay on one member. */
const workersOf = (operations: readonly ClientOperation[]): Set<number> =>
  new Set(operations.filter(({ phase }) => phase === undefined).map(({ client }) => client));

/** The final subscriptions that lag on a member whose traffic a fault still kept from it, while another had all. */
function onCutOffMembers(
  { operations, feed }: ClientHistory,
  finals: readonly ClientOperation[],
  sideEffects: readonly SideEffect[],
): ClientOperation[] {
  const workers = workersOf(operations);
  const audits = finals.filter(({ client }) => !workers.has(client));
  const blocked = audits.filter(({ client, target = '', end }) => {
    const { start } = operations.find((each) => each.client === client)!;
    return sideEffects.some(
      ({ kind, from, until, spares = [] }) =>
        kind === 'blocked' && from <= end && until > start && !spares.includes(target),
    );
  });
  if (blocked.length === 0) return [];
  const lagging = laggingReadersOf(operations, feed!);
  if (audits.every(({ client }) => lagging.has(client))) return [];
  const cutOff = new Set(blocked.filter(({ client }) => lagging.has(client)).map(({ target }) => target));
  return finals.filter(({ client, target }) => lagging.has(client) && cutOff.has(target));
}

const doubtOfRefusal = ({ client, reason }: ClientOperation): Doubt => ({
  reason: `no server took the subscription of reader ${client} in the end: ${reason!}`,
  remedy: 'make the server accept that position, or say by `expired` how it reports one that is gone',
  isTolerated: true,
});

const doubtOfHangUp = ({ client, subscription }: ClientOperation): Doubt => ({
  reason: `reader ${client} hung up: ${subscription!.ending ?? 'it had reached a limit'}`,
  remedy: 'publish fewer or smaller events',
  isTolerated: false,
});

const doubtOfCutOff = ({ target }: ClientOperation): Doubt => ({
  reason: `a fault kept traffic from ${target!} to the end`,
  remedy: 'end the fault by `for` or `lift`',
  isTolerated: true,
});
