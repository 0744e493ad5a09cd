// Packets of one kind between two places, counted.

import type { Flow, Station } from './api.js';
import { placeAfter } from './sorted.js';

/** What is known of a packet, however it became known. */
export interface Sent {
  readonly at: number;
  readonly from: Station;
  readonly to: Station;
  /** Why it was lost; empty for one that arrived. */
  readonly lost: string;
  readonly isLate?: true;
}

/** `sent`: in the order of their moments. */
export function flowsBetween(sent: readonly Sent[], from: number, to: number): Flow[] {
  const flows = new Map<string, { -readonly [K in keyof Flow]: Flow[K] }>();
  for (let place = placeAfter(sent, from - 1); place < sent.length; place++) {
    const { at, from: source, to: target, lost, isLate } = sent[place]!;
    if (at > to) break;
    const key = `${source.join('/')} ${target.join('/')} ${lost} ${isLate}`;
    const flow = flows.get(key);
    if (flow === undefined) flows.set(key, { from: source, to: target, lost, count: 1, ...(isLate && { isLate }) });
    else flow.count++;
  }
  return [...flows.values()];
}
