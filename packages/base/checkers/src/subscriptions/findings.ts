// The anomalies of a feed that a check has found.

import type { Anomaly } from '../anomaly.js';
import type { ClientOperation } from '../history.js';
import type { FeedLog } from './feed-log.js';
import { type Place, showPlaces } from './show.js';

/** Causes come before their usual consequences. */
const KINDS = [
  'two values at one position',
  'invented event',
  'event before the start',
  'step back',
  'duplicated event',
  'gap',
  'gap at the start',
  'early expiry',
  'lost tail',
] as const;

type Kind = (typeof KINDS)[number];

export class Findings {
  /** The readers whose final subscriptions lack events that may still come. */
  readonly lagging = new Set<number>();
  private readonly found = new Map<Kind, Anomaly>();

  constructor(private readonly log: FeedLog) {}

  /** The first anomaly of each kind. */
  get anomaly(): Anomaly | undefined {
    const [first, ...others] = KINDS.flatMap((kind) => this.found.get(kind) ?? []);
    return first && { ...first, ...(others.length > 0 && { others }) };
  }

  report(kind: Kind, detail: string, wrong: Place, others: readonly Place[] = [], trim?: ClientOperation): void {
    if (this.found.has(kind)) return;
    const shown = [...others.slice(0, 2), ...others.slice(2).slice(-1), ...(trim ? [{ by: trim, index: 0 }] : [])];
    this.found.set(kind, { kind, detail, operations: showPlaces(this.log, wrong, shown) });
  }
}
