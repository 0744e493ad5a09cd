// Chooses the recorded changes that a story names for the beginning and the end of an outage.

import { SAME_TIME_MS, type State } from '../record/stretch.js';
import { isActive } from '@netreel/clone';
import { type Difference, textOf } from './differences.js';
import { type Edge, START_MS } from './periods.js';
import type { Sentence } from './table-differences.js';

const NO_CHANGE = 'no change was seen';
/** From the stop of a container to its start with other settings, or under another engine. */
const DEPLOYMENT_MS = 60_000;
/** A task's host can show its end this long before a manager shows the update that ended it. */
const UPDATE_LAG_MS = 15_000;

interface Placed {
  readonly place: number;
  readonly sentences: readonly Sentence[];
}

const concerns = (sentence: Sentence, ends: readonly string[]): boolean =>
  sentence.ends?.some((end) => ends.includes(end)) ?? true;

const endsWithRole = (sentences: readonly Sentence[], wanted: Sentence['role']): string[] =>
  sentences.flatMap(({ role, ends = [] }) => (role === wanted ? ends : []));

export class Blame {
  /** `differences` has the one that leads to each state. */
  constructor(
    private readonly states: readonly State[],
    private readonly differences: readonly Difference[],
  ) {}

  /** With the new settings for which a container was stopped, or after which it failed. */
  ofStart(start: Edge): string {
    const { atMs, place, ends } = start;
    if (place === undefined) return this.withoutBlame(start);
    const own = this.own(place, ends);
    const isAftermath = own.every(({ role, text }) => role === 'result' || text === '');
    const other = (isAftermath && this.settingsBefore(atMs, endsWithRole(own, 'result'))) || this.sequel(place, ends);
    return this.textAt(place, own) + this.aside(other, atMs);
  }

  ofEnd(end: Edge, start: Edge): string | null {
    const { atMs, place, ends } = end;
    if (place === undefined) return atMs - start.atMs > 2 * SAME_TIME_MS ? (this.suspects(end) ?? null) : null;
    const own = this.own(place, ends);
    const earlier = this.settingsBefore(this.states[place]!.atMs, endsWithRole(own, 'result'));
    const toldPlace = start.place === undefined ? 0 : (this.sequel(start.place, ends)?.place ?? start.place);
    const isRepair = earlier && earlier.place > toldPlace && this.states[earlier.place]!.atMs > start.atMs;
    const untold = own.filter(({ role }) => role !== 'setting' || place !== toldPlace);
    return this.textAt(place, untold) + this.aside(isRepair ? earlier : undefined, atMs);
  }

  /** The new settings with which the containers or tasks that stop in a state come back. */
  sequel(from: number, ends: readonly string[]): Placed | undefined {
    const { states, differences } = this;
    const own = this.own(from, ends);
    const containers = endsWithRole(own, 'stop');
    const services = own.some(({ role }) => role === 'setting') ? [] : own.flatMap(({ follows }) => follows?.[0] ?? []);
    const [stopped, limitMs] = containers.length > 0 ? [containers, DEPLOYMENT_MS] : [services, UPDATE_LAG_MS];
    if (stopped.length === 0) return undefined;
    for (let place = from + 1; (states[place]?.atMs ?? Infinity) - states[from]!.atMs < limitMs; place++) {
      const sentences = differences[place]!.sentences.filter(
        (each) => each.role === 'setting' && concerns(each, stopped),
      );
      if (sentences.length > 0) return { place, sentences };
      const { cluster } = states[place]!;
      if ([...cluster.containers, ...cluster.services].some((each) => isActive(each) && stopped.includes(each.name)))
        break;
    }
    return undefined;
  }

  private settingsBefore(atMs: number, ends: readonly string[]): Placed | undefined {
    return this.between(atMs - START_MS, atMs)
      .map(({ place, sentences }) => ({
        place,
        sentences: sentences.filter((each) => each.role === 'setting' && each.ends && concerns(each, ends)),
      }))
      .filter(({ sentences }) => sentences.length > 0)
      .at(-1);
  }

  private aside(other: Placed | undefined, atMs: number): string {
    if (other === undefined) return '';
    const apartMs = this.states[other.place]!.atMs - atMs;
    const seconds = Math.max(1, Math.round(Math.abs(apartMs) / 1000));
    return `; ${seconds} s ${apartMs > 0 ? 'later' : 'earlier'}, ${textOf(other.sentences)}`;
  }

  /** Of several changes at once, those that concern these names and addresses. */
  private own(place: number, ends: readonly string[]): Sentence[] {
    const own = this.differences[place]!.sentences.filter((each) => ends.length === 0 || concerns(each, ends));
    // A manager and the task's host report the end of a task and its reason in any order.
    const names = own.flatMap(({ follows = [] }) => follows);
    const near = names.length === 0 ? [] : this.around(this.states[place]!.atMs);
    return [...near.filter(({ endsTasksOf = '' }) => names.includes(endsTasksOf)), ...own];
  }

  private textAt(place: number, own: readonly Sentence[]): string {
    return textOf(own) || this.differences[place]!.text || NO_CHANGE;
  }

  private between(fromMs: number, toMs: number): Placed[] {
    return this.states.flatMap(({ atMs }, place) =>
      fromMs < atMs && atMs < toMs ? { place, sentences: this.differences[place]!.sentences } : [],
    );
  }

  private around(atMs: number): Sentence[] {
    return this.between(atMs - SAME_TIME_MS, atMs + SAME_TIME_MS).flatMap(({ sentences }) => sentences);
  }

  private suspects({ atMs, ends, isOfProgram }: Edge): string | undefined {
    const text = textOf(this.around(atMs).filter((each) => concerns(each, ends) && (each.ends ?? !isOfProgram)));
    return text === '' ? undefined : `at about that time: ${text}`;
  }

  private withoutBlame(start: Edge): string {
    const { atMs, ends } = start;
    const suspects = this.suspects(start);
    const rest = (suspects ? `; ${suspects}` : '') + this.aside(this.settingsBefore(atMs - SAME_TIME_MS, ends), atMs);
    return rest === '' ? NO_CHANGE : `no change is known to be the cause${rest}`;
  }
}
