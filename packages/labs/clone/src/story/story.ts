// Tells which connections stopped and started working, by tracing those that each recorded change can concern.

import { type OpenedRun, copierOf } from '@netreel/lab';
import { traceStates } from '@netreel/reach';
import { MILLISECOND, type Story, type StoryEffect } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import { type Host, isUp, labelOf } from '../cluster.js';
import { isActive } from '../evidence/directory.js';
import { outageOf } from '../plan/setup.js';
import { type Moment, visitMoments } from '../record/moments.js';
import { NOT_RECORDED, type State } from '../record/stretch.js';
import { type Difference, textOf } from './differences.js';
import { type Watched, peersIn, watchedIn } from './watched.js';

type Found = NonNullable<ReturnType<typeof traceStates>[number]>;

/** A time in which one connection was broken, unknown or exposed. */
interface Period {
  readonly kind: StoryEffect['kind'];
  readonly label: string;
  readonly cause: string;
  /** The states in which it began and ended. */
  readonly first: number;
  readonly ends: readonly string[];
  end?: { readonly atMs: number; readonly by: string | null };
  lastCause?: StoryEffect['lastCause'];
}

interface Track {
  watched: Watched;
  /** The containers and addresses that its packets have reached. */
  reached: readonly string[];
  hasWorked: boolean;
  /** It was seen to be closed or absent, so that it opens when it first works. */
  wasClosed: boolean;
  trouble?: Period | undefined;
  /** The id of the cause that the last trace found. */
  causeId?: string | undefined;
}

/** A program may need this long to listen, and its clients wait for it. */
const START_MS = 30_000;

/** `differences` has the one that leads to each state. */
export async function storyOf(
  opened: OpenedRun,
  states: readonly State[],
  differences: readonly Difference[],
  moments: readonly Moment[],
  endMs: number,
): Promise<Story> {
  const teller = new Teller(states, differences);
  await visitMoments(opened, moments, (moment, fold) => teller.visit(moment, fold));
  return { fromMs: states[0]!.atMs, toMs: endMs, connections: teller.keys.size, entries: teller.entries() };
}

class Teller {
  readonly keys = new Set<string>();
  private readonly tracks = new Map<string, Track>();
  private readonly periods: Period[] = [];
  /** Those of connections that had not worked before. */
  private readonly starts = new Set<Period>();
  /** By the label of a container or service whose connections fail without a known cause. */
  private readonly unexplained = new Map<string, Period>();
  private readonly peers: ReturnType<typeof peersIn>;

  constructor(
    private readonly states: readonly State[],
    private readonly differences: readonly Difference[],
  ) {
    this.peers = peersIn(states);
  }

  visit(moment: Moment, fold: LabFold): void {
    const due =
      moment.lateNs > 0
        ? [...this.tracks.values()].filter(({ trouble }) => trouble)
        : this.concerned(moment.place, fold);
    const found =
      due.length === 0
        ? []
        : traceStates(
            copierOf(fold)(),
            moment.at,
            due.map(({ watched }) => watched),
          );
    due.forEach((track, index) => this.note(track, found[index], moment));
    if (moment.lateNs === 0) this.noteCounters(moment);
  }

  entries(): Story['entries'] {
    const { states, differences } = this;
    const told = states.map((): Period[] => []);
    for (const period of this.periods) {
      const isStart =
        this.starts.has(period) && period.end !== undefined && period.end.atMs - states[period.first]!.atMs < START_MS;
      if (!isStart || period.first === 0) told[period.first]!.push(period);
    }
    return told.flatMap((periods, place) => {
      const change =
        place === 0
          ? 'the replay begins'
          : this.changeFor(
              place,
              periods.flatMap(({ ends }) => ends),
            );
      const isWorthALine = place === 0 || periods.length > 0 || differences[place]!.text !== '';
      return isWorthALine ? { atMs: states[place]!.atMs, change, effects: effectsOf(periods) } : [];
    });
  }

  /** Of several changes at once, those that concern these names and addresses. */
  private changeFor(place: number, ends: readonly string[]): string {
    const { sentences, text } = this.differences[place]!;
    const own = sentences.filter((each) => ends.length === 0 || (each.ends?.some((end) => ends.includes(end)) ?? true));
    return textOf(own) || text || 'no change was seen';
  }

  private concerned(place: number, fold: LabFold): Track[] {
    const { ends } = this.differences[place]!;
    const present = new Map(watchedIn(this.states[place]!, fold, this.peers).map((each) => [each.key, each]));
    const due = new Set<Track>();
    for (const [key, watched] of present) {
      if (!this.tracks.has(key)) {
        const track = { watched, reached: [], hasWorked: false, wasClosed: this.wasAbsent(watched, place) };
        this.tracks.set(key, track);
        due.add(track);
      }
      this.keys.add(key);
    }
    for (const [key, track] of this.tracks) {
      const watched = present.get(key) ?? track.watched;
      // A broken connection may no longer lead to its server, whose changes still concern it.
      const known = [...track.watched.ends, ...watched.ends, ...track.reached, ...(track.trouble?.ends ?? [])];
      const isConcerned = known.some((each) => ends?.has(each) ?? true);
      track.watched = watched;
      if (!present.has(key) && !watched.isKept) this.note(track, undefined, { place, lateNs: 0 });
      else if (isConcerned || track.trouble?.kind === 'unknown') due.add(track);
    }
    return [...due];
  }

  /** A port may have been open for long when a recorder first reads the sockets of its owner. */
  private wasAbsent({ listener }: Watched, place: number): boolean {
    const before = this.states[place - 1];
    if (before === undefined || listener === undefined) return before !== undefined;
    const { hosts, containers } = before.cluster;
    const isUnread = ({ id, machine }: Host): boolean => id === listener && machine === undefined;
    return (
      !hosts.some(isUnread) && (before.hasInsides || !containers.some((each) => each.id === listener && isUp(each)))
    );
  }

  /** `found` is undefined if the connection's sender is gone, or no longer wants it. */
  private note(track: Track, found: Found | undefined, { place, lateNs }: Pick<Moment, 'place' | 'lateNs'>): void {
    const { watched, trouble, hasWorked } = track;
    const ends = [...watched.ends, ...track.reached];
    const kind =
      found === undefined || found.state === 'open' ? undefined : found.state === 'unknown' ? 'unknown' : 'broken';
    if (found === undefined) this.tracks.delete(watched.key);
    else
      track.reached = found.branches.flatMap(({ server = [], there }) =>
        [server, ...there.map(({ container = [] }) => container)].flat(),
      );
    const atMs = this.states[place]!.atMs + lateNs / MILLISECOND;
    if (trouble !== undefined && trouble.kind !== kind) {
      trouble.end = { atMs, by: lateNs > 0 ? null : this.changeFor(place, ends) };
      track.trouble = undefined;
    } else if (trouble?.kind === 'broken' && found!.cause!.id !== track.causeId) {
      const text = this.causeOf(watched, found!, place);
      trouble.lastCause = text === trouble.cause ? undefined : { atMs, text };
    }
    track.causeId = found?.cause?.id;
    if (kind === 'broken') track.wasClosed = true;
    if (kind !== undefined && track.trouble === undefined && (hasWorked || watched.isDeclared)) {
      this.periods.push(
        (track.trouble = {
          kind,
          label: watched.label,
          cause: this.causeOf(watched, found!, place),
          first: place,
          ends,
        }),
      );
      if (!hasWorked) this.starts.add(track.trouble);
    }
    if (found?.state !== 'open') return;
    track.hasWorked = true;
    if (!hasWorked && track.wasClosed && place > 0 && watched.exposure)
      this.periods.push({ kind: 'exposed', label: watched.exposure, cause: '', first: place, ends });
  }

  /** A fault only stands for a host's absence, and the copy no longer knows whose port it was. */
  private causeOf({ publisher }: Watched, { cause, state }: Found, place: number): string {
    const { containers, hosts } = this.states[place]!.cluster;
    const away = hosts.find(({ name }) => cause!.fault?.split('/')[0] === outageOf(name));
    if (away?.isEngineDown) return `the engine of ${away.name} is not running`;
    if (away?.blindness === NOT_RECORDED) return `${away.name} was down for all or a part of that time`;
    if (away)
      return away.contact === 'lost' && away.machine?.bootId
        ? `${away.name} is down`
        : `${away.name} or its engine is down, or cut off`;
    const isStopped = containers.some((each) => each.name === publisher && each.status !== 'paused' && !isActive(each));
    return isStopped && state === 'closed' ? `${publisher} is not running` : cause!.text;
  }

  /** The server's counters are the second witness. */
  private noteCounters({ place }: Moment): void {
    const { cluster, atMs } = this.states[place]!;
    const failing = new Map(
      [...cluster.containers, ...cluster.services].filter((each) => each.failing).map((each) => [labelOf(each), each]),
    );
    for (const [label, period] of this.unexplained) {
      if (!failing.has(label) && this.unexplained.delete(label)) period.end = { atMs, by: null };
    }
    for (const [label, { name }] of failing) {
      if (this.unexplained.has(label)) continue;
      const cause = `the kernel counts failed connections of ${name}, and no traced connection explains them`;
      const period: Period = { kind: 'unknown', label: '', cause, first: place, ends: [name] };
      this.unexplained.set(label, period);
      // A connection fails only after its time-out, when the outage may be over.
      const isExplained = this.periods.some(
        ({ kind, ends, end }) => kind !== 'exposed' && ends.includes(name) && atMs - (end?.atMs ?? atMs) < 4 * START_MS,
      );
      if (!isExplained) this.periods.push(period);
    }
  }
}

/** Joins the periods of one change that have the same cause and the same end. */
function effectsOf(periods: readonly Period[]): StoryEffect[] {
  const effects = new Map<string, StoryEffect & { readonly connections: string[] }>();
  for (const { kind, label, cause, end, ...period } of periods) {
    const lastCause = end === undefined ? period.lastCause : undefined;
    // What a clone has not seen is named for the place at which each connection meets it.
    const key = `${kind} ${end?.atMs} ${kind === 'unknown' && label !== '' ? '' : cause} ${lastCause?.text}`;
    const [untilMs, endedBy] = [end?.atMs ?? null, end?.by ?? null];
    if (!effects.has(key)) effects.set(key, { kind, connections: [], cause, untilMs, endedBy, lastCause });
    if (label !== '' && !effects.get(key)!.connections.includes(label)) effects.get(key)!.connections.push(label);
  }
  return [...effects.values()];
}
