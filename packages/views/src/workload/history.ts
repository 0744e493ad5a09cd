// The history that a workload's clients printed: reading it, judging it, and its summary for people.

import { type ClientHistory, type ClientOperation, DECLINED, type LoadRecord, describeFailures,
  summarise } from '@netreel/programs';
import { MICROSECOND } from '@netreel/sim';
import type { Anomaly } from './anomaly.js';
import { findChangedSum } from './conserved-sum.js';
import { findNonLinearizable } from './linearizable.js';
import { findLostWrites } from './lost-writes.js';
import type { KnownType, Model } from './models.js';

/** The checks of a history, by the names that scenarios use. */
export const WORKLOAD_CHECKS = ['linearizable', 'no-lost-writes', 'conserved-sum'] as const;

export interface HistoryQuestion {
  readonly check: typeof WORKLOAD_CHECKS[number];
  readonly model?: Model | undefined;
  readonly total?: number | undefined;
}

/** What `load --clients` printed; undefined for any other output. */
export function readClientHistory(output: string): ClientHistory | undefined {
  return output.startsWith('{"data":') && output.endsWith('}\n') ? JSON.parse(output) as ClientHistory : undefined;
}

/** Undefined only if the workload came to its end and its history passes the check. */
export function judgeClientHistory({ data, keys, operations: recorded, unfinished }: ClientHistory,
  { check, model, total }: HistoryQuestion): Anomaly | undefined {
  // Messages need not name the only key, which the operations may not even use.
  const operations = keys.length > 1 || model !== undefined ? recorded : recorded.map(withoutKey);
  const found = check === 'linearizable' ? findNonLinearizable(operations, model ?? data as KnownType)
    : check === 'no-lost-writes' ? findLostWrites(operations) : findChangedSum(operations, total);
  if (unfinished === undefined) return found;
  const cut = unfinished.indexOf(': ');
  const kind = unfinished.slice(0, cut);
  // An answer that the client could not read is no evidence against the system.
  return found !== undefined && kind !== 'unreadable answer' ? found
    : { kind, detail: unfinished.slice(cut + 2), operations: [] };
}

function withoutKey(operation: ClientOperation): ClientOperation {
  const copy = { ...operation };
  delete copy.key;
  return copy;
}

/** The clients' operations as requests. Each round that a client spent waiting in vain is one more failure. */
export function loadOf({ operations, roundNs, timeoutNs }: ClientHistory): LoadRecord {
  const reasons = new Map<string, number>();
  const requests = operations.filter(({ phase }) => phase === undefined).flatMap((operation) => {
    const { start, end, reason = '' } = operation;
    if (isAnswered(operation)) return [{ at: start, result: Math.floor((end - start) / MICROSECOND) }];
    // Reasons differ in their numbers, such as a value or a port.
    const general = reason.replace(/(?<!^HTTP |^exit |\d)\d+/g, 'N');
    if (!reasons.has(general)) reasons.set(general, reasons.size);
    return Array.from({ length: Math.max(1, Math.round((end - start) / roundNs)) },
      (_, round) => ({ at: start + round * roundNs, result: -1 - reasons.get(general)! }));
  }).sort((a, b) => a.at - b.at);
  return { target: '', beganAt: requests[0]?.at ?? 0, intervalNs: roundNs, timeoutNs, reasons: [...reasons.keys()],
    requests: requests.map(({ result }) => result), sentAt: requests.map(({ at }) => at) };
}

const isAnswered = ({ outcome, reason }: ClientOperation): boolean => outcome === 'ok' || reason === DECLINED;

/** A line for each type of operation, and one with the reasons of failures. */
export function describeClientHistory(history: ClientHistory): string {
  const worked = history.operations.filter(({ phase }) => phase === undefined);
  const types = [...new Set(worked.map(({ type }) => type))].sort();
  const width = Math.max(...types.map((type) => type.length));
  const lines = types.map((type) => {
    const outcomes = worked.filter((each) => each.type === type)
      .map(({ outcome, reason }) => (reason === DECLINED ? DECLINED : outcome));
    const counts = ['ok', DECLINED, 'failed', 'unknown'].flatMap((outcome) => {
      const count = outcomes.filter((each) => each === outcome).length;
      return count > 0 || outcome === 'ok' ? [`${count} ${outcome}`] : [];
    });
    return `${type.padEnd(width)}  ${counts.join(', ')}`;
  });
  const summary = summarise(loadOf({ ...history, roundNs: Number.MAX_SAFE_INTEGER }));
  const commonest = Object.fromEntries(Object.entries(summary.failed).sort(([, a], [, b]) => b - a).slice(0, 3));
  if (summary.answered < summary.sent) lines.push(`not ok: ${describeFailures({ ...summary, failed: commonest })}`);
  return lines.map((line) => `${line}\n`).join('');
}
