// A fault that outlasts the work may keep a member from the events that another member has.

import type { Span } from '../evidence.js';
import type { ClientHistory, ClientOperation } from '../history.js';
import { laggingReadersOf } from './check.js';

/** Makes the final subscriptions that lag on such a member unknown. */
export function excuseCutOffMembers(history: ClientHistory, faults: readonly Span[]): ClientHistory {
  const { operations, feed } = history;
  // An auditor is a reader that begins after the work, and stays on one member.
  const workers = new Set(operations.filter(({ phase }) => phase === undefined).map(({ client }) => client));
  const finals = operations.filter(({ phase, outcome }) => phase === 'final' && outcome === 'ok');
  const audits = finals.filter(({ client }) => !workers.has(client));
  const metFault = ({ client, end }: ClientOperation): boolean => {
    const { start } = operations.find((each) => each.client === client)!;
    return faults.some(({ from, until }) => from <= end && until > Math.max(from, start));
  };
  const disturbed = audits.filter(metFault);
  if (disturbed.length === 0) return history;
  const lagging = laggingReadersOf(operations, feed!);
  if (audits.every(({ client }) => lagging.has(client))) return history;
  const cutOff = new Set(disturbed.filter(({ client }) => lagging.has(client)).map(({ target }) => target));
  const excused = new Set(finals.filter(({ client, target }) => lagging.has(client) && cutOff.has(target)));
  return {
    ...history,
    operations: operations.map((each) =>
      excused.has(each) ? { ...each, outcome: 'unknown', reason: 'It lagged while a fault lasted' } : each,
    ),
  };
}
