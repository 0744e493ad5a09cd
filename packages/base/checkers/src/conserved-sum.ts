// The check `conserved-sum`: transfers move amounts between accounts, so every read finds the same total.

import { type ClientOperation, sumOf } from './history.js';
import { type Anomaly, anomalyOf, describeValue, isAnsweredRead, nameOperation } from './anomaly.js';

/** Without `total`, the earliest read sets it. Undefined if nothing is wrong. */
export function findChangedSum(history: readonly ClientOperation[], total?: number): Anomaly | undefined {
  // Where the clients do not read, the balances need to add up only in the end.
  const hasClientReads = history.some(({ type, phase }) => type === 'read' && phase === undefined);
  const reads = history
    .filter((each) => isAnsweredRead(each) && (hasClientReads || each.phase === 'first' || each.phase === 'final'))
    .sort((a, b) => a.end - b.end);
  const wanted = total ?? sumOf(reads[0]?.result);
  const wrong = reads.find(({ result }) => sumOf(result) !== wanted || wanted === undefined);
  if (wrong === undefined) return undefined;
  const sum = sumOf(wrong.result);
  if (sum === undefined) {
    const returned = describeValue(wrong.result ?? null);
    return anomalyOf('wrong sum', `${nameOperation(wrong)} returned ${returned}, not balances`, wrong, []);
  }
  const lastRight = reads.filter(({ end }) => end < wrong.start).at(-1);
  const between = history.filter(
    ({ type, outcome, start, end }) =>
      type !== 'read' && outcome !== 'failed' && start <= wrong.end && end >= (lastRight?.start ?? 0),
  );
  const last = sumOf(reads.at(-1)!.result);
  const later = reads.at(-1) === wrong ? '' : `; the last read found ${String(last)}`;
  return anomalyOf('wrong sum', `${nameOperation(wrong)} found ${sum} in all, not ${wanted!}${later}`, wrong, [
    ...between.slice(-8),
    ...(lastRight === undefined ? [] : [lastRight]),
  ]);
}
