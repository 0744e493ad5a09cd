// Checks that each subscription got the feed's events from its start on: all of them, once, and in their order.
//
// Positions may be sparse, so a gap is an event that a publisher or another reader has seen there. How soon an event
// comes is not checked, since a connection may have died unnoticed.

import type { Anomaly } from '../anomaly.js';
import type { ClientOperation, FeedTraits } from '../history.js';
import { FeedLog, type Sighting, type Subscribe, eventOf } from './feed-log.js';
import { Findings } from './findings.js';
import { type Place, listEntries, nameEntry, nameReader, nameWitness } from './show.js';
import { checkWithoutPositions } from './without-positions.js';

/** The first anomaly of each kind. */
export function findWrongEvents(
  operations: readonly ClientOperation[],
  traits: FeedTraits,
  allowsRepeats: boolean,
): Anomaly | undefined {
  return findingsOf(operations, traits, allowsRepeats).anomaly;
}

/** The readers whose final subscriptions lack events that may still come. */
export const laggingReadersOf = (operations: readonly ClientOperation[], traits: FeedTraits): ReadonlySet<number> =>
  findingsOf(operations, traits, true).lagging;

function findingsOf(operations: readonly ClientOperation[], traits: FeedTraits, allowsRepeats: boolean): Findings {
  const log = new FeedLog(operations, traits);
  if (traits.cursor !== undefined) return checkWithoutPositions(log, traits.cursor, allowsRepeats);
  return new FeedCheck(log, traits, allowsRepeats).findings;
}

interface ReaderState {
  readonly positions: Set<string>;
  /** When a trim may last have taken events from it. */
  overtakenAt: number;
}

class FeedCheck {
  readonly findings: Findings;

  constructor(
    private readonly log: FeedLog,
    private readonly traits: FeedTraits,
    private readonly allowsRepeats: boolean,
  ) {
    this.findings = new Findings(log);
    this.compareSightings();
    const readers = new Map<number, ReaderState>();
    for (const each of log.subscriptions) {
      if (!readers.has(each.client)) readers.set(each.client, { positions: new Set(), overtakenAt: -1 });
      const reader = readers.get(each.client)!;
      const last = this.follow(each, reader);
      if (each.subscription.hasExpired) this.checkExpiry(each, reader, last);
      if (each.phase === 'final' && each.outcome === 'ok') this.checkTail(each, reader, last);
    }
  }

  private compareSightings(): void {
    const atPosition = new Map<string, Sighting>();
    const ofChange = new Map<ClientOperation, Sighting>();
    for (const sighting of this.log.sightings) {
      const { position, change } = sighting;
      const [rival = sighting, twin = sighting] = [atPosition.get(position), ofChange.get(change)];
      atPosition.set(position, rival);
      ofChange.set(change, twin);
      const both = (first: Sighting): string => `${nameWitness(first)}, and ${nameWitness(sighting)}`;
      if (rival.change !== change) this.findings.report('two values at one position', both(rival), sighting, [rival]);
      if (twin.position !== position && !this.allowsRepeats)
        this.findings.report('duplicated event', both(twin), sighting, [twin]);
      if (change.outcome === 'failed')
        this.findings.report(
          'invented event',
          `${nameWitness(sighting)}, although its ${change.type} had failed`,
          sighting,
        );
    }
  }

  /** Returns the furthest position that the subscription has reached. */
  private follow(by: Subscribe, reader: ReaderState): string {
    const { log } = this;
    const { after, wasIdReset, events } = by.subscription;
    const request = wasIdReset
      ? `had all up to ${after} when an empty id reset its position`
      : `had asked for all after ${after}`;
    const received = new Set(events.map(([, , event]) => event));
    const positions = new Set(events.filter(([, , event]) => log.changes.has(event)).map(([, position]) => position));
    let last = after;
    reader.positions.add(after);
    for (const [index, [at, position, event]] of events.entries()) {
      if (log.rankOf(position) > log.rankOf(last)) {
        // A stranger's event may stand in the place of a known one. What comes late or elsewhere has another name.
        const passed = [...log.between(last, position), log.entries[log.rankOf(position)] ?? []].flat();
        const missed = passed.filter((each) => !positions.has(each.position) && !received.has(eventOf(each.change)));
        if (missed.length > 0) this.checkGap({ by, index }, last, missed);
        if (log.unplaced.length > 0 && !this.traits.announcesTrims && log.trimBeyond(last, at)) reader.overtakenAt = at;
        last = position;
      } else if (log.changes.has(event) && !(this.allowsRepeats && reader.positions.has(position))) {
        const got = `${nameReader(by)} got ${event} at position ${position}`;
        if (last === after) this.findings.report('event before the start', `${got}, and ${request}`, { by, index });
        else if (position === last) this.findings.report('duplicated event', `${got} twice`, { by, index });
        else this.findings.report('step back', `${got} after position ${last}`, { by, index });
      }
      reader.positions.add(position);
    }
    return last;
  }

  private checkGap(place: Place & { by: Subscribe }, last: string, missed: readonly Sighting[]): void {
    const { after, events } = place.by.subscription;
    const [at, position] = events[place.index]!;
    const trim = this.log.trimBeyond(last, at);
    const kept = this.keptBy(trim, missed);
    const lost = this.traits.announcesTrims ? missed : kept;
    if (lost.length === 0) return;
    const remark = kept.length < lost.length ? ', and was not told of the trim' : '';
    const detail = `${nameReader(place.by)} went from position ${last} to ${position} without ${listEntries(lost)}`;
    this.findings.report(last === after ? 'gap at the start' : 'gap', detail + remark, place, lost, trim);
  }

  private checkExpiry(by: Subscribe, reader: ReaderState, last: string): void {
    const { oldest, events } = by.subscription;
    const trim = this.log.trimBeyond(last, by.end);
    const kept = oldest === undefined ? [] : this.keptBy(trim, this.log.between(last, oldest));
    reader.overtakenAt = by.end;
    if (oldest === undefined ? trim !== undefined : kept.length === 0) return;
    const what = kept.length === 0 ? `position ${last}` : nameEntry(kept[0]!);
    const detail = `${nameReader(by)} was told that ${what} had expired, which no trim had passed`;
    this.findings.report('early expiry', detail, { by, index: events.length }, kept, trim);
  }

  private checkTail(by: Subscribe, reader: ReaderState, last: string): void {
    const { log } = this;
    const end = { by, index: by.subscription.events.length };
    const trim = log.trimBeyond(last, by.end);
    const tail = this.keptBy(trim, log.between(last));
    if (tail.length > 0) {
      this.findings.lagging.add(by.client);
      const detail = `${nameReader(by)} stayed at position ${last}, and never got ${listEntries(tail)}`;
      this.findings.report('lost tail', detail, end, tail, trim);
    }
    const newestAt = log.entries.reduce((latest, entry) => Math.max(latest, entry?.change.start ?? 0), 0);
    for (const change of log.unplaced.filter(({ start }) => start > reader.overtakenAt || start > newestAt)) {
      this.findings.lagging.add(by.client);
      const detail = `${eventOf(change)} was acknowledged, and no reader got it`;
      this.findings.report(change.end < newestAt ? 'gap' : 'lost tail', detail, end, [{ by: change, index: 0 }]);
    }
  }

  private keptBy(trim: ClientOperation | undefined, entries: readonly Sighting[]): Sighting[] {
    const { log } = this;
    return entries.filter(({ position }) => trim === undefined || log.rankOf(position) >= log.rankOf(trim.position!));
  }
}
