// Finds copies that end with different contents.

import { type Anomaly, anomalyOf, byKey, describeValue, finalReadsOf, nameOperation } from './anomaly.js';
import type { ClientOperation, Json } from './history.js';
import { itemsOf } from './models.js';

export const COPIES_DIFFER = 'copies differ';

/** `contentOf` is equal for copies that agree. Undefined if all final reads of each key do. */
export function findDivergence(
  history: readonly ClientOperation[],
  contentOf: (result: Json) => string,
): Anomaly | undefined {
  for (const operations of byKey(history)) {
    const [first, ...others] = finalReadsOf(operations);
    const other = others.find(({ result = null }) => contentOf(result) !== contentOf(first!.result ?? null));
    if (other !== undefined) return anomalyOf(COPIES_DIFFER, differenceOf(first!, other), other, [first!]);
  }
  return undefined;
}

function differenceOf(first: ClientOperation, other: ClientOperation): string {
  const [ours, theirs] = [itemsOf(first.result), itemsOf(other.result)];
  const [name, where] = [nameOperation(other), first.target ?? 'another one'];
  if (ours.length < 2 || [...ours].sort().join() !== [...theirs].sort().join()) {
    const [one, another] = [first, other].map(({ result = null }) => describeValue(result));
    return `${name} returned ${another!}, and that on ${where} ${one!}`;
  }
  const place = ours.findIndex((item, index) => item !== theirs[index]);
  const [one, another] = [ours, theirs].map((items) => describeValue(JSON.parse(items[place]!) as Json));
  return `${name} has its values in another order: number ${place + 1} is ${another!}, and on ${where} it is ${one!}`;
}
