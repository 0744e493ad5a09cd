// Tells a replay's outages in order. The recording says that they happened, and the copy says why, and what else broke.

import type { OpenedRun } from '@netreel/lab';
import type { Story, StoryEffect } from '@netreel/sim';
import { type Moment, visitMoments } from '../record/moments.js';
import { SAME_TIME_MS, type State } from '../record/stretch.js';
import { coverageOf } from './coverage.js';
import { type Difference, textOf } from './differences.js';
import { addSilences, failingStreaks } from './kernel-outages.js';
import { type Period, endMsOf, periodsOf } from './periods.js';
import { recordedOutages } from './recorded-outages.js';
import type { Sentence } from './table-differences.js';
import { type Track, Tracks } from './tracks.js';
import { WATCHED_KINDS } from './watched.js';

/** A cause that lasts less is a step on the way to the next. */
const CAUSE_MS_MIN = 1_000;
const NO_CHANGE = 'no change was seen';

/** `differences` has the one that leads to each state. */
export async function storyOf(
  opened: OpenedRun,
  states: readonly State[],
  differences: readonly Difference[],
  moments: readonly Moment[],
  endMs: number,
): Promise<Story> {
  const tracks = new Tracks(states, differences);
  await visitMoments(opened, moments, (moment, fold) => tracks.visit(moment, fold));
  const rank = ({ watched }: Track): number => WATCHED_KINDS.indexOf(watched.kind);
  const ranked = [...tracks.all.values()].sort((a, b) => rank(a) - rank(b));
  const byTrack = new Map(ranked.map((track) => [track, periodsOf(track)]));
  addSilences(states, byTrack);
  const traced = [...byTrack.values()].flat();
  const recorded = recordedOutages(states).filter((fact) => !traced.some((each) => tells(each, fact)));
  const periods = [...recorded, ...traced, ...failingStreaks(states, traced)].filter(
    ({ start }) => start.atMs <= endMs,
  );
  return {
    fromMs: states[0]!.atMs,
    toMs: endMs,
    connections: tracks.all.size,
    ...coverageOf(states, ranked),
    entries: new Teller(states, differences).entries(periods),
  };
}

const tells = (traced: Period, fact: Period): boolean =>
  traced.causes.some(({ text }) => text === fact.causes[0]!.text)
  && traced.start.atMs <= fact.start.atMs
  && endMsOf(traced) >= endMsOf(fact);

const concerns = (sentence: Sentence, ends: readonly string[]): boolean =>
  sentence.ends?.some((end) => ends.includes(end)) ?? true;

class Teller {
  constructor(
    private readonly states: readonly State[],
    private readonly differences: readonly Difference[],
  ) {}

  entries(periods: readonly Period[]): Story['entries'] {
    const byPlace = this.states.map((): Period[] => []);
    const unblamed: Period[][] = [];
    for (const period of [...periods].sort((a, b) => a.start.atMs - b.start.atMs)) {
      const { place, atMs } = period.start;
      if (place !== undefined) byPlace[place]!.push(period);
      else if (atMs - (unblamed.at(-1)?.[0]!.start.atMs ?? 0) < 1000) unblamed.at(-1)!.push(period);
      else unblamed.push([period]);
    }
    const changes = byPlace.flatMap((own, place) => {
      if (place > 0 && own.length === 0 && this.differences[place]!.text === '') return [];
      const change =
        place === 0
          ? 'the replay begins'
          : this.changeFor(
              place,
              own.flatMap(({ start }) => start.ends),
            );
      return { atMs: this.states[place]!.atMs, change, effects: this.effectsOf(own) };
    });
    const others = unblamed.map((own) => {
      const { atMs } = own[0]!.start;
      return {
        atMs,
        change: this.withoutBlame(
          atMs,
          own.flatMap(({ start }) => start.ends),
        ),
        effects: this.effectsOf(own),
      };
    });
    return [...changes, ...others].sort((a, b) => a.atMs - b.atMs);
  }

  /** Of several changes at once, those that concern these names and addresses. */
  private changeFor(place: number, ends: readonly string[]): string {
    const { sentences, text } = this.differences[place]!;
    const own = sentences.filter((each) => ends.length === 0 || concerns(each, ends));
    return textOf([...own.flatMap(({ follows = [] }) => this.reasonsFor(follows, place)), ...own]) || text || NO_CHANGE;
  }

  /** A manager and the task's host report the end of a task and its reason in any order. */
  private reasonsFor(names: readonly string[], place: number): Sentence[] {
    return names.length === 0
      ? []
      : this.around(this.states[place]!.atMs).filter(({ endsTasksOf = '' }) => names.includes(endsTasksOf));
  }

  private around(atMs: number): Sentence[] {
    return this.differences.flatMap(({ sentences }, place) =>
      Math.abs(this.states[place]!.atMs - atMs) < SAME_TIME_MS ? sentences : [],
    );
  }

  private withoutBlame(atMs: number, ends: readonly string[]): string {
    const text = textOf(this.around(atMs).filter((each) => concerns(each, ends)));
    return text === '' ? NO_CHANGE : `no change is known to be the cause; at about that time: ${text}`;
  }

  /** Joins the periods of one change that have the same causes and the same end. */
  private effectsOf(periods: readonly Period[]): StoryEffect[] {
    const effects = new Map<string, StoryEffect & { readonly connections: string[] }>();
    for (const { kind, label, causes, end } of periods) {
      const [first, ...later] = lasting(causes, end?.atMs).map(({ atMs, text }) => ({ atMs, text }));
      const [cause, untilMs] = [first?.text ?? '', end?.atMs ?? null];
      // What a clone has not seen is named for the place at which each connection meets it.
      const key = JSON.stringify([kind, untilMs, kind === 'unknown' && label !== '' ? '' : cause, later]);
      const endedBy = end?.place === undefined ? null : this.changeFor(end.place, end.ends);
      const rest = later.length > 0 && { laterCauses: later, lastCause: end ? undefined : later.at(-1) };
      if (!effects.has(key)) effects.set(key, { kind, connections: [], cause, untilMs, endedBy, ...rest });
      if (label !== '' && !effects.get(key)!.connections.includes(label)) effects.get(key)!.connections.push(label);
    }
    return [...effects.values()];
  }
}

/** The causes that last a while and differ from the one before; at least one. */
function lasting(causes: Period['causes'], endMs = Infinity): Period['causes'] {
  const long = causes.filter(({ atMs }, index) => (causes[index + 1]?.atMs ?? endMs) - atMs >= CAUSE_MS_MIN);
  return long.length === 0 ? causes.slice(0, 1) : long.filter(({ text }, index) => text !== long[index - 1]?.text);
}
