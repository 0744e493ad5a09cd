// Follows the watched connections through a replay, and traces those that each recorded change can concern.

import { isDeepStrictEqual } from 'node:util';
import { Directory, type Host, evidenceOf, isUp, labelOf, symptomOf, valuesOf } from '@netreel/clone';
import { type Evidence, MILLISECOND } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import type { Moment } from '../record/moments.js';
import type { State } from '../record/stretch.js';
import { type Found, ask } from './ask.js';
import type { CrashLoops } from './crash-loops.js';
import type { Difference } from './differences.js';
import { Judge, type Verdict } from './verdicts.js';
import { portsIn } from './watched-ports.js';
import { type Seen, type Watched, connectionsIn, seenIn } from './watched.js';

export interface Sample extends Verdict {
  /** The index of the state. */
  readonly place: number;
  readonly atMs: number;
  /** No change was recorded at that time. */
  readonly isLate: boolean;
  /** The names and addresses that the connection involves. */
  readonly ends: readonly string[];
}

export interface Track {
  watched: Watched;
  /** One for each change of the verdict. */
  readonly samples: Sample[];
  /** Its port did not exist in the state before its first. */
  readonly isNew: boolean;
  /** The containers and addresses that its packets have reached. */
  reached: readonly string[];
  /** Those that labels have ever routed over it. */
  sites: readonly string[];
}

interface Listing {
  readonly directory: Directory;
  readonly connections: readonly Watched[];
  readonly evidence: Evidence;
}

export class Tracks {
  readonly all = new Map<string, Track>();
  private readonly seen: Seen;
  private readonly judge: Judge;
  private listed: Listing | undefined;

  /** `differences` has the one that leads to each state. */
  constructor(
    private readonly states: readonly State[],
    private readonly differences: readonly Difference[],
    loops: CrashLoops,
  ) {
    this.judge = new Judge(loops);
    this.seen = seenIn(states);
  }

  visit(moment: Moment, fold: LabFold): void {
    const isDue = ({ samples }: Track): boolean =>
      samples.at(-1)!.state !== 'idle' && (moment.isLast || samples.at(-1)!.state !== 'open');
    const due = moment.lateNs > 0 ? [...this.all.values()].filter(isDue) : this.concerned(moment, fold);
    if (due.length === 0) return;
    const asked = due.map(({ watched }) => watched);
    const found = ask(fold, moment.at, asked, this.listed!.evidence);
    due.forEach((track, index) => this.note(track, found[index], moment));
  }

  private concerned(moment: Moment, fold: LabFold): Track[] {
    const [state, { ends }] = [this.states[moment.place]!, this.differences[moment.place]!];
    const directory = new Directory(state.cluster, state.atMs, this.listed?.directory);
    this.listed = this.listingOf(directory);
    this.judge.enter(directory, this.listed.evidence);
    const present = new Map<string, Watched>();
    for (const each of [...this.listed.connections, ...portsIn(directory, fold, this.seen)])
      present.set(each.key, { ...present.get(each.key), ...each });
    for (const [key, watched] of present) {
      if (!this.all.has(key))
        this.all.set(key, {
          watched,
          samples: [],
          reached: [],
          sites: [],
          isNew: this.wasAbsent(watched, moment.place),
        });
      const track = this.all.get(key)!;
      if (watched.sites) track.sites = [...new Set([...track.sites, ...watched.sites])];
    }
    return [...this.all].flatMap(([key, track]) => {
      const last = track.samples.at(-1);
      if (last?.state === 'idle' && !present.has(key)) return [];
      // A broken connection may no longer lead to its server, whose changes still concern it.
      const known = [...track.watched.ends, ...(present.get(key)?.ends ?? []), ...(last?.ends ?? []), ...track.reached];
      track.watched = present.get(key) ?? track.watched;
      if (present.has(key) || (track.watched.isKept && !this.isSuperseded(track))) {
        const isSettled = last?.state === 'open' || last?.state === 'broken';
        return isSettled && !known.some((each) => ends?.has(each) ?? true) ? [] : track;
      }
      this.note(track, undefined, moment);
      return [];
    });
  }

  /** Labels route to another port of its server now, or a newly published port has been taken back. */
  private isSuperseded({ watched: { door, server, target }, sites, isNew }: Track): boolean {
    const { connections, directory } = this.listed!;
    if (door === undefined) return sites.length > 0 && connections.some((each) => each.sites && each.server === server);
    const owner = isNew ? directory.parties.find((each) => labelOf(each) === server) : undefined;
    const published = new RegExp(`(^|:)${target.port}:|published=${target.port},`);
    return owner !== undefined && !valuesOf(owner, 'publish').some((each) => published.test(each));
  }

  /** A change of a host's firewall or routes leaves the list as it is. Time changes it only by the symptoms. */
  private listingOf(directory: Directory): Listing {
    const { listed } = this;
    const symptomsIn = (each: Directory) => each.parties.map((party) => symptomOf(each, party));
    const isSame =
      listed?.directory.isSameAs(directory) && isDeepStrictEqual(symptomsIn(listed.directory), symptomsIn(directory));
    if (isSame) return { ...listed!, directory };
    return { directory, connections: connectionsIn(directory, this.seen), evidence: evidenceOf(directory) };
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

  /** `found` is undefined if the copy lacks the sender, or if the sender no longer wants the connection. */
  private note(track: Track, found: Found | undefined, { place, lateNs }: Moment): void {
    const last = track.samples.at(-1);
    const earlier = last?.state === 'open' ? [] : (last?.ends ?? []);
    const ends = [...new Set([...track.watched.ends, ...track.reached, ...earlier])];
    track.reached =
      found?.branches.flatMap(({ server = [], there }) =>
        [server, ...there.map(({ container = [] }) => container)].flat(),
      ) ?? [];
    const verdict = this.judge.verdict(track.watched, found, last);
    const isSame = (['state', 'cause', 'isRecorded', 'isServed'] as const).every((key) => verdict[key] === last?.[key]);
    const atMs = this.states[place]!.atMs + Math.round(lateNs / MILLISECOND);
    if (!isSame) track.samples.push({ ...verdict, place, atMs, isLate: lateNs > 0, ends });
  }
}
