// The log of a feed, as far as its publishers and readers have seen it. Events of other authors only mark positions.

import type { ClientOperation, FeedTraits, Subscription } from '../history.js';
import { isNumeric, sortAsReceived, sortNumerically } from './positions.js';

export type Subscribe = ClientOperation & { readonly subscription: Subscription };

/** An acknowledgement, or the event `index` of a subscription, which puts a change at a position. */
export interface Sighting {
  readonly position: string;
  readonly change: ClientOperation;
  readonly by: ClientOperation;
  readonly index: number;
  readonly at: number;
}

export const isSubscribe = (operation: ClientOperation): operation is Subscribe => operation.subscription !== undefined;
export const makesEvent = ({ type }: ClientOperation): boolean => type === 'publish' || type === 'delete';
export const deletionOf = (key: number): string => `the deletion of ${key}`;

/** What a reader gets for a publish or a delete. Each value has a key of its own, which is deleted once at most. */
export const eventOf = ({ type, value }: Pick<ClientOperation, 'type' | 'value'>): number | string =>
  type === 'delete' ? deletionOf(value as number) : (value as number);

export class FeedLog {
  readonly subscriptions: readonly Subscribe[];
  /** By their events. */
  readonly changes: ReadonlyMap<unknown, ClientOperation>;
  /** In the order of time. */
  readonly sightings: readonly Sighting[];
  /** By the rank of its position: the first sighting there. */
  readonly entries: readonly (Sighting | undefined)[];
  /** The acknowledged changes whose place in the log nobody knows. */
  readonly unplaced: readonly ClientOperation[];
  private readonly isOpaque: boolean;
  private readonly ranks: ReadonlyMap<string, number>;
  /** Those that may have taken effect. */
  private readonly trims: readonly ClientOperation[];
  private readonly readersAt = new Map<string, Set<number>>();

  constructor(operations: readonly ClientOperation[], traits: FeedTraits) {
    this.subscriptions = operations.filter(isSubscribe);
    this.changes = new Map(operations.filter(makesEvent).map((change) => [eventOf(change), change]));
    this.trims = operations.filter(({ type, outcome }) => type === 'trim' && outcome !== 'failed');
    this.sightings = operations.flatMap((each) => this.sightingsBy(each)).sort((a, b) => a.at - b.at);
    const firsts = new Map([...this.sightings].reverse().map((each) => [each.position, each]));
    for (const { position, by } of this.sightings) {
      if (isSubscribe(by)) this.readersAt.set(position, (this.readersAt.get(position) ?? new Set()).add(by.client));
    }
    const published = [...firsts.values()].sort((a, b) => a.change.start - b.change.start);
    const positions = [...new Set([...published.map(({ position }) => position), ...operations.flatMap(positionsIn)])];
    this.isOpaque = traits.isOpaque || !positions.every(isNumeric);
    const sorted = this.isOpaque ? sortAsReceived(positions, operations) : sortNumerically(positions);
    const isPlaced = (position: string): boolean => !this.isOpaque || this.readersAt.has(position);
    this.ranks = new Map(sorted.map((position, rank) => [position, rank]));
    this.entries = sorted.map((position) => (isPlaced(position) ? firsts.get(position) : undefined));
    const placed = new Set(this.sightings.filter(({ position }) => isPlaced(position)).map(({ change }) => change));
    this.unplaced = [...this.changes.values()].filter(
      (change) => change.outcome === 'ok' && change.phase !== 'first' && !placed.has(change),
    );
  }

  rankOf(position: string): number {
    return this.ranks.get(position)!;
  }

  /** The entries that certainly follow `after`, and precede `before` if that is given. */
  between(after: string, before?: string): Sighting[] {
    return this.entries
      .slice(this.rankOf(after) + 1, before === undefined ? undefined : this.rankOf(before))
      .flatMap((entry) => entry ?? [])
      .filter(({ position }) => this.isOrderKnown(after, position) && this.isOrderKnown(position, before ?? position));
  }

  /** The furthest trim that had begun by then, if it has passed `position`. */
  trimBeyond(position: string, at: number): ClientOperation | undefined {
    let furthest: ClientOperation | undefined;
    for (const trim of this.trims) {
      if (trim.start <= at && this.rankOf(trim.position!) > this.rankOf(furthest?.position ?? position))
        furthest = trim;
    }
    return furthest;
  }

  /** Trims can leave two opaque positions without a reader that has got both. */
  private isOrderKnown(one: string, other: string): boolean {
    if (!this.isOpaque || this.trims.length === 0 || !this.readersAt.has(one)) return true;
    return [...this.readersAt.get(one)!].some((client) => this.readersAt.get(other)?.has(client) !== false);
  }

  private sightingsBy(by: ClientOperation): Sighting[] {
    if (makesEvent(by) && by.position !== undefined)
      return [{ position: by.position, change: by, by, index: 0, at: by.end }];
    return (by.subscription?.events ?? []).flatMap(([at, position, event], index) => {
      const change = this.changes.get(event);
      return change === undefined ? [] : [{ position, change, by, index, at }];
    });
  }
}

function positionsIn({ position, subscription }: ClientOperation): string[] {
  const { after, oldest, events = [] } = subscription ?? {};
  return [position, after, oldest, ...events.map(([, each]) => each)].filter((each) => each !== undefined);
}
