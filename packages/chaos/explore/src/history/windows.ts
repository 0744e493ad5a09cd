// The windows that a search plays of its long replays: their order, their phases in the work, and their steps.

import { type HistoryPath, type TimeSpan, outagesOf } from '@netreel/host';
import { windowOf, writeDate, writeLength } from '@netreel/network-history';
import { scheduleStepOf } from '@netreel/scenario';
import { type FaultStep, type ScheduleStep, isFault } from '@netreel/schedules';
import { MILLISECOND, SECOND, type SimTime } from '@netreel/sim';
import { Episodes } from './episodes.js';
import type { LongReplay } from './long-replays.js';

/** A part of the replays, and when it begins in the lab. All replays count from their own beginning. */
export interface Window extends TimeSpan {
  readonly at: SimTime;
}

/** The paths of a history around a window, with the moments that they would have had in its run. */
export interface Surroundings {
  readonly at: SimTime;
  readonly lengthNs: number;
  readonly paths: readonly HistoryPath[];
}

/** Shorter work has its windows cut in tenths of a second. */
const COARSE_ROOM_NS = 10 * SECOND;
/** The multiples of these spread evenly over 0 to 1, however many are taken. */
const [GOLDEN, SILVER] = [(Math.sqrt(5) - 1) / 2, Math.SQRT2 - 1];
/** A first play leaves most of the work for what follows from the episode. */
const FIRST_PHASE = 0.2;

export class Windows {
  readonly lengthNs: number;
  /** Windows begin and end at its multiples. */
  readonly grainNs: number;
  private episodes: Episodes | undefined;
  private readonly turns: Window[] = [];
  /** By the rank of an episode: how often it has had a turn. */
  private readonly plays: number[] = [];

  /** `room` is the time of the lab in which they may play. */
  constructor(
    readonly replays: readonly LongReplay[],
    readonly room: readonly [SimTime, SimTime],
  ) {
    this.lengthNs = Math.max(...replays.map(({ history }) => history.lengthNs));
    this.grainNs = room[1] - room[0] >= COARSE_ROOM_NS ? SECOND : SECOND / 10;
  }

  /** Of the longest window. */
  get windowNs(): number {
    return Math.max(this.inGrains(this.room[1] - this.room[0]), this.grainNs);
  }

  /** Play p of the episode of rank r comes in the order of r * p * p, so about 3 in 5 turns are first plays. */
  ofTurn(turn: number): Window {
    const { plays, turns, replays, lengthNs } = this;
    const histories = replays.map(({ history }) => history);
    const episodes = (this.episodes ??= new Episodes(
      {
        paths: histories.flatMap(({ paths }) => paths),
        downtimes: histories.flatMap(({ downtimes }) => downtimes),
        lengthNs,
      },
      this.windowNs,
      this.grainNs,
    ));
    const costOf = (rank: number): number => (rank + 1) * ((plays[rank] ?? 0) + 1) ** 2;
    while (turns.length <= turn) {
      let next = episodes.at(plays.length) === undefined ? 0 : plays.length;
      for (let rank = 0; rank < plays.length; rank++) if (costOf(rank) < costOf(next)) next = rank;
      turns.push(this.around(episodes.at(next)!, plays[next] ?? 0));
      plays[next] = (plays[next] ?? 0) + 1;
    }
    return turns[turn]!;
  }

  /** The first play has all of the core. Later ones move it through the work, and by parts of a grain. */
  private around(core: TimeSpan, play: number): Window {
    const { room, grainNs, windowNs } = this;
    const slackNs = Math.max(windowNs - (core.untilNs - core.fromNs), play === 0 ? 0 : windowNs / 2);
    const fromNs = this.inGrains(core.fromNs) - this.inGrains(((FIRST_PHASE + play * GOLDEN) % 1) * slackNs);
    const lateNs = Math.floor((((play * SILVER) % 1) * grainNs) / MILLISECOND) * MILLISECOND;
    const untilNs = fromNs + Math.max(this.inGrains(room[1] - room[0] - lateNs), grainNs);
    return {
      at: room[0] + lateNs + Math.max(0, -fromNs),
      fromNs: Math.max(0, fromNs),
      untilNs: Math.min(untilNs, this.lengthNs),
    };
  }

  /** One for each replay in which something happens then. */
  stepsOf({ at, fromNs, untilNs }: Window): FaultStep[] {
    return this.replays.flatMap(({ file, offsetNs, history, faultFor }): FaultStep[] => {
      if (fromNs >= history.lengthNs) return [];
      const part = windowOf(history, fromNs, untilNs);
      if (part.paths.length + part.downtimes.length === 0) return [];
      const since = part.beganAtMs === undefined ? `${writeLength(offsetNs + fromNs)} on` : writeDate(part.beganAtMs);
      const title = `${writeLength(part.lengthNs)} of ${file || 'the history'}, from ${since}`;
      const step = scheduleStepOf({ fault: faultFor(part), title }, [], at) as FaultStep;
      const hasOutage = part.downtimes.length > 0 || part.paths.some((path) => outagesOf(path).length > 0);
      const excerpt = { file, offsetNs: offsetNs + fromNs, lengthNs: part.lengthNs, hasOutage, fromNs, untilNs };
      return [{ ...step, excerpt }];
    });
  }

  /** Of the window that the steps play, from the beginning of their run to its end. */
  surroundingsOf(steps: readonly ScheduleStep[], endedAt: SimTime): Surroundings[] {
    const window = windowIn(steps);
    if (window === undefined) return [];
    const zeroAt = window.at - window.fromNs;
    const at = Math.max(0, zeroAt);
    return this.replays
      .filter(({ history }) => at - zeroAt < history.lengthNs)
      .map(({ history }) => {
        const { lengthNs, paths } = windowOf(history, at - zeroAt, endedAt - zeroAt);
        return { at, lengthNs, paths };
      });
  }

  private inGrains(ns: number): number {
    return Math.floor(ns / this.grainNs) * this.grainNs;
  }
}

export const isExcerpt = (step: ScheduleStep): step is FaultStep => isFault(step) && step.excerpt !== undefined;

/** Undefined if the steps play none. */
export function windowIn(steps: readonly ScheduleStep[]): Window | undefined {
  const step = steps.find(isExcerpt);
  return step && { at: step.at, fromNs: step.excerpt!.fromNs, untilNs: step.excerpt!.untilNs };
}
