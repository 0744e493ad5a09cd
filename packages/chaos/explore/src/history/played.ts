// Which share of a history a search has played, and what that part and the rest were like.

import {
  ALWAYS_PPM,
  type NetworkHistory,
  type TimeSpan,
  countBelow,
  mergedSpans,
  outagesOf,
  rateSteps,
} from '@netreel/host';
import type { StepSeries } from '@netreel/sim';
import { sumsOf } from './episodes.js';
import { spread } from './signals.js';
import type { Windows } from './windows.js';

/** Of all paths. A figure is absent if the history does not record it. */
export interface WorstFigures {
  readonly roundTripNs?: number;
  /** Of the paths that were recorded one way. */
  readonly delayNs?: number;
  /** The share of packets lost in the time of one window, from 0 to 1. */
  readonly loss?: number;
  readonly bitsPerSecond?: number;
  /** An outage or a downtime counts as played only if one window had all of it. */
  readonly outageNs?: number;
  readonly downtimeNs?: number;
}

export interface HistorySummary {
  readonly files: readonly string[];
  readonly lengthNs: number;
  /** The length of the longest window. */
  readonly windowNs: number;
  /** The runs whose window met the work. */
  readonly windows: number;
  /** The runs whose window, or all of whose outages, met no traffic. They count as not played. */
  readonly missedWindows: number;
  readonly playedNs: number;
  /** From 0 to 1. */
  readonly share: number;
  readonly played: WorstFigures;
  readonly rest: WorstFigures;
}

/** Loss is summed in so many bins a window. */
const LOSS_BINS = 8;

export function historySummary(windows: Windows, spans: readonly TimeSpan[], missedWindows: number): HistorySummary {
  const { replays, lengthNs, windowNs } = windows;
  const sorted = [...spans].sort((a, b) => a.fromNs - b.fromNs);
  const played = mergedSpans(spans);
  const rest = [...played, { fromNs: lengthNs }]
    .map(({ fromNs }, place) => ({ fromNs: played[place - 1]?.untilNs ?? 0, untilNs: fromNs }))
    .filter(({ fromNs, untilNs }) => fromNs < untilNs);
  const starts = sorted.map(({ fromNs }) => fromNs);
  let latestNs = 0;
  const ends = sorted.map(({ untilNs }) => (latestNs = Math.max(latestNs, untilNs)));
  const isWhole = ({ fromNs, untilNs }: TimeSpan): boolean =>
    (ends[countBelow(starts, fromNs + 1) - 1] ?? -1) >= untilNs;
  const histories = replays.map(({ history }) => history);
  const playedNs = played.reduce((ns, span) => ns + lengthOf(span), 0);
  return {
    files: [...new Set(replays.flatMap(({ file }) => file || []))],
    lengthNs,
    windowNs,
    windows: spans.length,
    missedWindows,
    playedNs,
    share: playedNs / lengthNs,
    played: worstOf(histories, played, isWhole, windows),
    rest: worstOf(histories, rest, (span) => !isWhole(span), windows),
  };
}

const lengthOf = ({ fromNs, untilNs }: TimeSpan): number => untilNs - fromNs;

function worstOf(
  histories: readonly NetworkHistory[],
  spans: readonly TimeSpan[],
  counts: (outage: TimeSpan) => boolean,
  { windowNs, grainNs }: Windows,
): WorstFigures {
  const worst: { -readonly [Key in keyof WorstFigures]: number } = {};
  const note = (key: keyof WorstFigures, value: number): void => {
    worst[key] = (key === 'bitsPerSecond' ? Math.min : Math.max)(worst[key] ?? value, value);
  };
  for (const path of histories.flatMap(({ paths }) => paths)) {
    const { isRoundTrip, delayNs, lossPpm, bitsPerSecond } = path;
    if (delayNs) visit(delayNs, spans, (ns) => note(isRoundTrip ? 'roundTripNs' : 'delayNs', ns));
    if (bitsPerSecond) visit(rateSteps(bitsPerSecond, grainNs), spans, (bits) => note('bitsPerSecond', bits));
    if (spans.length > 0) note('loss', lossPpm ? worstLossOf(lossPpm, spans, windowNs) : 0);
    if (spans.length > 0) note('outageNs', 0);
    for (const outage of outagesOf(path).filter(counts)) note('outageNs', lengthOf(outage));
  }
  for (const downtime of histories.flatMap(({ downtimes }) => downtimes).filter(counts)) {
    note('downtimeNs', lengthOf(downtime));
  }
  return worst;
}

/** Calls `see` for each step's part within a span. */
function visit(
  { timesNs, values, periodNs }: StepSeries,
  spans: readonly TimeSpan[],
  see: (value: number, fromNs: number, untilNs: number) => void,
): void {
  for (const { fromNs, untilNs } of spans.filter((span) => span.fromNs < periodNs)) {
    for (let step = countBelow(timesNs, fromNs + 1) - 1; (timesNs[step] ?? Infinity) < untilNs; step++) {
      see(values[step]!, Math.max(timesNs[step]!, fromNs), Math.min(timesNs[step + 1] ?? periodNs, untilNs));
    }
  }
}

function worstLossOf(lossPpm: StepSeries, spans: readonly TimeSpan[], windowNs: number): number {
  const binNs = windowNs / LOSS_BINS;
  const bins = new Float32Array(Math.ceil(lossPpm.periodNs / binNs));
  visit(lossPpm, spans, (ppm, fromNs, untilNs) => spread(bins, fromNs / binNs, untilNs / binNs, ppm / ALWAYS_PPM));
  const most = sumsOf(bins).reduce((a, sum, bin, sums) => Math.max(a, sum - (sums[bin - LOSS_BINS] ?? 0)), 0);
  return Number((most / LOSS_BINS).toPrecision(3));
}
