// The network histories that the run replays, and their values at a moment.

import { computed } from '@preact/signals';
import type { PlayedHistory, PlayedPath } from '@netreel/views';
import { faultsAt } from '@netreel/views/browser';
import { filled, seconds } from '../words/words.js';
import { run } from './state.js';

/** A value holds until the next step. */
export type Step = readonly [at: number, value: number | null];

const NONE: readonly PlayedHistory[] = [];

export const played = computed(() => (run.value?.played?.length ? run.value.played : NONE));

export const pathsAt = (moment: number): PlayedPath[] => faultsAt(played.value, moment).flatMap(({ paths }) => paths);

export function valueAt(steps: readonly Step[], moment: number): number | null {
  let [low, high] = [0, steps.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (steps[middle]![0] <= moment) low = middle + 1;
    else high = middle;
  }
  return steps[low - 1]?.[1] ?? null;
}

/** When the history's moment was recorded, as the terminal writes it. */
export const dateAt = ({ from, recordedAtMs, offsetNs }: PlayedHistory, moment: number): string =>
  recordedAtMs === undefined
    ? filled('intoHistory', seconds(offsetNs + moment - from, 1))
    : `${new Date(recordedAtMs + (moment - from) / 1e6).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
