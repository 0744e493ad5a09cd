// Chooses what a regression test is about: an outage of the story, and the connections whose failure makes it.

import type { Story, StoryEffect } from '@netreel/sim';
import type { Sample, Track } from '../story/tracks.js';
import type { Watched } from '../story/watched.js';

export interface ChosenOutage {
  readonly fromMs: number;
  readonly toMs: number;
  /** The recorded change, in the story's words. */
  readonly change: string;
  readonly effect: StoryEffect;
  /** It was there when the replay began. */
  readonly isFromStart: boolean;
}

export interface Failure {
  readonly watched: Watched;
  /** The index of the last state in which the connection worked; undefined if it never did. */
  readonly workedPlace: number | undefined;
  /** Its main cause in the story's words, and the period in which that held. */
  readonly cause: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The longest of those that suit a test best. */
export function longestOutage({ entries, fromMs: beganMs, toMs: endMs }: Story): ChosenOutage | undefined {
  const outages = entries.flatMap(({ atMs, change, effects }) =>
    effects
      .filter(({ kind }) => kind === 'broken')
      .map((effect) => ({
        fromMs: effect.fromMs ?? atMs,
        toMs: effect.untilMs ?? endMs,
        change,
        effect,
        isFromStart: atMs <= beganMs,
      })),
  );
  return outages.sort((a, b) => rank(a) - rank(b) || lengthMs(b) - lengthMs(a))[0];
}

/** A test needs a change, and a connection to check. An observed failure comes before one that the lab predicts. */
function rank({ isFromStart, effect: { connections, basis } }: ChosenOutage): number {
  if (isFromStart) return 3;
  return connections.length === 0 ? 2 : Number(basis === 'predicted');
}

/**
 * The traced connections that the story names for the outage, and that failed for at least half of it. One that
 * failed for a moment, as in a restart, does not explain an outage that went on.
 */
export function failuresIn(outage: ChosenOutage, tracks: readonly Track[]): Failure[] {
  const { connections, cause } = outage.effect;
  return tracks.flatMap(({ watched, samples }) => {
    const main = mainCause(samples, outage);
    if (main === undefined || 2 * main.failedMs < lengthMs(outage)) return [];
    const isNamed =
      connections.includes(watched.label) || [watched.label, main.cause].some((each) => cause.includes(each));
    if (!isNamed) return [];
    const worked = samples.map(({ state, atMs }) => state === 'open' && atMs <= main.fromMs).lastIndexOf(true);
    const workedPlace = worked < 0 ? undefined : Math.max(0, samples[worked + 1]!.place - 1);
    return { watched, workedPlace, cause: main.cause, fromMs: main.fromMs, toMs: main.toMs };
  });
}

const lengthMs = ({ fromMs, toMs }: Pick<Failure, 'fromMs' | 'toMs'>): number => toMs - fromMs;

/** A cause holds on through a time in which the lab cannot judge the connection. */
function mainCause(samples: readonly Sample[], outage: ChosenOutage) {
  const periods = samples.flatMap(({ state, cause, atMs }, index) => {
    if (state !== 'broken') return [];
    const later = samples.slice(index + 1);
    const endMs = Math.min(later.find((each) => each.state !== 'unknown')?.atMs ?? Infinity, outage.toMs);
    const heldMs = endMs - Math.max(atMs, outage.fromMs);
    return heldMs > 0 ? { cause, fromMs: atMs, toMs: Math.min(later[0]?.atMs ?? Infinity, endMs), heldMs } : [];
  });
  const [main] = periods.sort((a, b) => b.heldMs - a.heldMs);
  return main && { ...main, failedMs: periods.reduce((sum, { heldMs }) => sum + heldMs, 0) };
}
