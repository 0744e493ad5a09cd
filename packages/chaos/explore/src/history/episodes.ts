// Cuts a history into episodes, and orders them: the roughest first, and different ones before those that look alike.

import type { NetworkHistory, TimeSpan } from '@netreel/host';
import { laneCountOf, signalsOf } from './signals.js';

/** The bins of all paths together, unless a window would then have too few. */
const BINS_MAX = 1_000_000;
const WINDOW_BINS_MIN = 8;
/** So many rough bins make as much of a difference as a doubling. One lost ping then makes little. */
const NOTICEABLE_BINS = 4;
/** Calm and alike episodes keep some weight, and so their order. */
const LEAST = 0.01;
/** A core is the stretch with the most roughness above this part of its window's mean. */
const CORE_LEVEL = 0.9;

interface Episode {
  readonly core: TimeSpan;
  /** For each signal and each length: the logarithm of its greatest sum in the window. */
  readonly profile: Float32Array;
  readonly roughness: number;
  /** It is the roughest of all in some respect. */
  isExtreme: boolean;
  /** To the nearest of the first `compared` episodes in the order. */
  distance: number;
  compared: number;
}

/** The order is a weighted farthest-first traversal, made as far as it is asked for. */
export class Episodes {
  private readonly waiting: Episode[];
  private readonly ordered: Episode[] = [];

  constructor(history: Pick<NetworkHistory, 'paths' | 'downtimes' | 'lengthNs'>, windowNs: number, grainNs: number) {
    const wishedNs = Math.min((history.lengthNs * laneCountOf(history)) / BINS_MAX, windowNs / WINDOW_BINS_MIN);
    const binNs = Math.max(1, Math.round(wishedNs / grainNs)) * grainNs;
    const width = Math.max(1, Math.floor(windowNs / binNs));
    const lengths = Array.from({ length: Math.ceil(Math.log2(width)) + 1 }, (_, power) => Math.min(2 ** power, width));
    const signals = signalsOf(history, binNs);
    const total = new Float32Array(Math.ceil(history.lengthNs / binNs));
    for (const signal of signals) for (let bin = 0; bin < total.length; bin++) total[bin]! += signal[bin]!;
    const stretches = stretchesOf(total, centresOf(total, lengths), width);
    const profiles = profilesOf(signals, stretches, lengths);
    this.waiting = stretches
      .map(({ core: [from, until] }, place): Episode => {
        const core = { fromNs: from * binNs, untilNs: Math.min(until * binNs, history.lengthNs) };
        const profile = profiles[place]!;
        const roughness = profile.reduce((sum, value) => sum + value, 0) / lengths.length;
        return { core, profile, roughness, isExtreme: false, distance: Infinity, compared: 0 };
      })
      // Between its downtimes, a history without paths has nothing to play.
      .filter(({ roughness }) => roughness > 0 || history.paths.length > 0)
      .sort((a, b) => b.roughness - a.roughness);
    for (let respect = 0; respect < signals.length * lengths.length; respect++) {
      const most = this.waiting.reduce((a, b) => (b.profile[respect]! > a.profile[respect]! ? b : a));
      most.isExtreme = true;
    }
  }

  /** The core of the episode with this rank; undefined if there are fewer. */
  at(rank: number): TimeSpan | undefined {
    while (this.ordered.length <= rank && this.waiting.length > 0) {
      this.ordered.push(...this.waiting.splice(this.nextPlace(), 1));
    }
    return this.ordered[rank]?.core;
  }

  /** Distances only fall, so an episode is compared with the latest ones only when it might still win. */
  private nextPlace(): number {
    const { waiting, ordered } = this;
    let [best, most] = [0, 0];
    for (let place = 0; place < waiting.length; place++) {
      const episode = waiting[place]!;
      while (episode.compared < ordered.length && weightOf(episode) > most) {
        episode.distance = Math.min(episode.distance, distanceOf(episode, ordered[episode.compared++]!));
      }
      if (weightOf(episode) > most) [best, most] = [place, weightOf(episode)];
    }
    return best;
  }
}

/** An extreme is likelier to harm than its look-alikes, however little it exceeds them. */
const weightOf = ({ roughness, distance, isExtreme }: Episode): number =>
  (roughness + LEAST) * (distance + (isExtreme ? 1 : LEAST));

function distanceOf({ profile }: Episode, other: Episode): number {
  let distance = 0;
  for (let respect = 0; respect < profile.length; respect++) {
    distance = Math.max(distance, Math.abs(profile[respect]! - other.profile[respect]!));
  }
  return distance;
}

/** For each bin: the sum of those before it. */
export function sumsOf(signal: Float32Array): Float64Array {
  const sums = new Float64Array(signal.length + 1);
  for (let bin = 0; bin < signal.length; bin++) sums[bin + 1] = sums[bin]! + signal[bin]!;
  return sums;
}

/** The roughest bin of each half window, unless a rougher one of those lies within half a window. Roughest first. */
function centresOf(total: Float32Array, lengths: readonly number[]): number[] {
  const sums = sumsOf(total);
  const scores = new Float32Array(total.length);
  for (const length of lengths) {
    const weight = 1 / Math.sqrt(length);
    for (let bin = 0; bin < total.length; bin++) {
      const from = bin - (length >> 1);
      scores[bin]! += weight * (sums[Math.min(from + length, total.length)]! - sums[Math.max(from, 0)]!);
    }
  }
  const half = Math.ceil(lengths.at(-1)! / 2);
  const peaks = Array.from({ length: Math.ceil(total.length / half) }, (_, part) => {
    const own = scores.subarray(part * half, (part + 1) * half);
    return part * half + own.indexOf(own.reduce((a, b) => Math.max(a, b)));
  });
  const isTaken = new Uint8Array(total.length);
  return peaks
    .sort((a, b) => scores[b]! - scores[a]!)
    .filter((peak) => {
      if (isTaken[peak] === 1) return false;
      isTaken.fill(1, Math.max(0, peak - half + 1), peak + half);
      return true;
    });
}

interface Stretch {
  readonly start: number;
  readonly end: number;
  readonly core: readonly [from: number, until: number];
}

/** Each ends at the cores of rougher ones, since the edge of a long outage would look like a short outage. */
function stretchesOf(total: Float32Array, centres: readonly number[], width: number): Stretch[] {
  const isCore = new Uint8Array(total.length);
  return centres.flatMap((centre): Stretch[] => {
    if (isCore[centre] === 1) return [];
    const first = Math.max(0, centre - (width >> 1));
    let [start, end] = [centre, centre];
    while (start > first && isCore[start - 1] === 0) start--;
    while (end < first + width && isCore[end] === 0) end++;
    const [from, until] = coreOf(total.subarray(start, end));
    isCore.fill(1, start + from, start + until);
    return [{ start, end, core: [start + from, start + until] }];
  });
}

function profilesOf(signals: readonly Float32Array[], stretches: readonly Stretch[], lengths: readonly number[]) {
  const profiles = stretches.map(() => new Float32Array(signals.length * lengths.length));
  signals.forEach((signal, lane) => {
    const sums = sumsOf(signal);
    stretches.forEach(({ start, end }, place) => {
      if (sums[end] === sums[start]) return;
      lengths.forEach((length, scale) => {
        let most = sums[Math.min(start + length, end)]! - sums[start]!;
        for (let bin = start + 1; bin + length <= end; bin++) most = Math.max(most, sums[bin + length]! - sums[bin]!);
        profiles[place]![lane * lengths.length + scale] = Math.log2(1 + most / NOTICEABLE_BINS);
      });
    });
  });
  return profiles;
}

/** Kadane's algorithm. A calm window is its own core. */
function coreOf(window: Float32Array): readonly [from: number, until: number] {
  const level = (CORE_LEVEL * window.reduce((sum, value) => sum + value, 0)) / window.length;
  let core = [0, window.length] as readonly [number, number];
  let [most, sum, from] = [0, 0, 0];
  for (let bin = 0; bin < window.length; bin++) {
    if (sum <= 0) [sum, from] = [0, bin];
    sum += window[bin]! - level;
    if (sum > most) [most, core] = [sum, [from, bin + 1]];
  }
  return core;
}
