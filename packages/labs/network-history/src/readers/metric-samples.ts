// The round trips and losses of one target as a path, without the samples that a query has only repeated.

import { ALWAYS_PPM } from '@netreel/host';
import { MICROSECOND, SECOND } from '@netreel/sim';
import { gapsIn } from './gaps.js';
import { LOST, lossesOf } from './losses.js';
import { RANK, type Reading, hasRank, isAllOrNothing } from './metric-readings.js';
import { type SampledPath, Steps, medianOf } from './samples.js';

export interface Probe {
  readonly trips: Reading | undefined;
  readonly loss: Reading | undefined;
  /** Each sample is then one packet, which chance may have dropped. */
  readonly isPacket: boolean;
  /** The first and the last time at which it was to be sampled. */
  readonly endsMs: readonly [number, number];
}

export interface ProbedPath extends Omit<SampledPath, 'from' | 'to'> {
  readonly hasRepeats: boolean;
  /** Set where durations were taken for failures. */
  readonly timeoutNs: number | undefined;
  /** An outage is so short that it may be one lost packet, which a range query may have repeated. */
  readonly mayBeOneProbe: boolean;
}

type Samples = Pick<Reading, 'timesMs' | 'values'>;

/** A range query repeats a sample for at most so long, and Prometheus scrapes once a minute by default. */
const [LOOKBACK_MS, SCRAPE_MS] = [300_000, 60_000];
/** Fewer runs of equal round trips show no period. */
const RUNS_MIN = 4;
/** Round trips are fine enough to tell two probes apart if chance makes at most this share of them equal. */
const EQUAL_SHARE_MAX = 0.02;
/** Such a round trip that stands for so many periods is the last before a stop of Prometheus. */
const STALE_PERIODS = 4;
/** People choose time-outs in such steps, and a probe that meets one is so much slower than the usual. */
const [TIMEOUT_STEP_NS, TIMEOUT_RATIO] = [SECOND / 2, 5];
/** A single duration of TCP below this may hold a retransmission. */
const RESENT_NS_MAX = 2 * SECOND;
const TIMEOUT_TOLERANCE = 0.02;

export function probedPath({ trips, loss, isPacket, endsMs }: Probe): ProbedPath {
  const timeoutNs = loss === undefined ? timeoutOf(trips!, isPacket) : undefined;
  // A probe that fails reports a round trip of 0, or its time-out.
  const isFailure = (ns: number): boolean => ns === 0 || ns >= (timeoutNs ?? Infinity) * (1 - TIMEOUT_TOLERANCE);
  const failures = trips && { ...trips, values: trips.values.map((ns) => (isFailure(ns) ? ALWAYS_PPM : 0)) };
  const all = failures && loss?.sources[0]!.name === 'up' ? withDowns(failures, loss) : (loss ?? failures!);
  const stepMs = medianOf(all.timesMs.slice(1).map((ms, place) => ms - all.timesMs[place]!)) ?? 1000;
  const repeats = trips && repeatsIn(trips, stepMs);
  const intervalMs = stepMs * (repeats?.period ?? 1);
  const { timesMs, values } = repeats ? without(all, repeats.timesMs) : all;
  const [fromMs, untilMs] = [endsMs[0], endsMs[1] + stepMs];
  const failed = new Set(all.timesMs.filter((_, place) => all.values[place] === ALWAYS_PPM));
  const roundTripsNs = new Steps();
  trips?.timesMs.forEach((ms, place) => {
    const ns = trips.values[place]!;
    if (ns > 0 && !failed.has(ms)) roundTripsNs.add(ms, Math.round(ns / MICROSECOND) * MICROSECOND);
  });
  const isEach = isAllOrNothing({ values });
  // Round trips alone are mostly those of pings.
  const isPinged = isEach && (isPacket || (!loss && ![RANK.connect, RANK.wholeProbe].some((r) => hasRank(trips, r))));
  const lossesPpm = isPinged ? lossesOf({ timesMs, outcomes: values.map((ppm) => ppm && LOST), untilMs }) : new Steps();
  if (!isPinged) timesMs.forEach((ms, place) => lossesPpm.add(ms, values[place]!));
  // Scrapes are spread over the second, while people begin a range on a whole one.
  const probeMs = Math.max(1.5 * stepMs, timesMs.every((ms) => ms % 1000 === 0) ? SCRAPE_MS : 0);
  const isShortOutage = (ppm: number, step: number): boolean =>
    ppm === ALWAYS_PPM && (lossesPpm.timesMs[step + 1] ?? untilMs) - lossesPpm.timesMs[step]! <= probeMs;
  return {
    fromMs,
    untilMs,
    intervalMs,
    roundTripsNs,
    lossesPpm,
    gaps: gapsIn([fromMs - intervalMs, ...timesMs, untilMs], intervalMs),
    ...(isPacket && isEach && { probes: { sent: values.length, lost: values.filter(Boolean).length } }),
    hasRepeats: values.length < all.values.length,
    timeoutNs,
    mayBeOneProbe: isEach && trips === undefined && lossesPpm.values.some(isShortOutage),
  };
}

/** An exporter that is up does not show that its target answers. */
function withDowns(failures: Samples, up: Samples): Samples {
  const byMs = new Map(failures.timesMs.map((ms, place) => [ms, failures.values[place]!]));
  up.timesMs.forEach((ms, place) => up.values[place]! > 0 && byMs.set(ms, up.values[place]!));
  const timesMs = [...byMs.keys()].sort((one, other) => one - other);
  return { timesMs, values: timesMs.map((ms) => byMs.get(ms)!) };
}

/** The round time at which the slowest probes have ended, if it lies far above the others. */
function timeoutOf({ values, rank, sources }: Reading, isPacket: boolean): number | undefined {
  // A failed echo has 0, and statistics leave failures out.
  if (sources[0]!.labels['phase'] === 'rtt' || sources.length > 1 || (rank >= RANK.mean && rank < RANK.unnamed))
    return undefined;
  const mostNs = values.reduce((most, ns) => Math.max(most, ns));
  const slowNs = medianOf(values.filter((ns) => ns >= 0.9 * mostNs))!;
  const timeoutNs = Math.round(slowNs / TIMEOUT_STEP_NS) * TIMEOUT_STEP_NS;
  const isSlow = (ns = 0): boolean => ns >= timeoutNs * (1 - TIMEOUT_TOLERANCE);
  if (!(Math.abs(slowNs / timeoutNs - 1) <= TIMEOUT_TOLERANCE)) return undefined;
  const usualNs = medianOf(values.filter((ns) => ns > 0 && !isSlow(ns))) ?? (timeoutNs < RESENT_NS_MAX ? Infinity : 0);
  const mayBeResent =
    !isPacket && timeoutNs < RESENT_NS_MAX && !values.some((ns, place) => isSlow(ns) && isSlow(values[place + 1]));
  return timeoutNs >= TIMEOUT_RATIO * usualNs && !mayBeResent ? timeoutNs : undefined;
}

/**
 * A range query gives the latest sample at each of its steps, so equal round trips come in runs as long as the scrape
 * interval. `period` is that length in steps, and `timesMs` has the samples that are no probes of their own.
 */
function repeatsIn({ timesMs, values }: Samples, stepMs: number): { period: number; timesMs: Set<number> } | undefined {
  const runs: { first: number; length: number; ns: number }[] = [];
  values.forEach((ns, place) => {
    if (ns === values[place - 1] && timesMs[place]! - timesMs[place - 1]! < 2 * stepMs) runs.at(-1)!.length++;
    else runs.push({ first: place, length: 1, ns });
  });
  const whole = runs.slice(1, -1).filter(({ ns }) => ns > 0);
  if (whole.length < RUNS_MIN) return undefined;
  const isFine = whole.filter(({ ns }, place) => ns === whole[place + 2]?.ns).length <= EQUAL_SHARE_MAX * whole.length;
  const lengths = Float64Array.from(whole, ({ length }) => length).sort();
  const least = lengths[Math.floor(lengths.length / 10)]!;
  const usual = lengths.filter((length) => length === least || length === least + 1);
  const period = usual.reduce((sum, length) => sum + length) / usual.length;
  if ((least === 1 && !isFine) || usual.length < whole.length / 2 || period * stepMs > LOOKBACK_MS) return undefined;
  const repeated = new Set<number>();
  for (const { first, length, ns } of runs) {
    const isStale = isFine && ns > 0 && length >= STALE_PERIODS * period && (length - 1) * stepMs <= LOOKBACK_MS;
    const probes = isStale || length < period + 0.9 ? 1 : Math.round(length / period);
    for (let step = 1; step < length; step++)
      if (Math.floor((step * probes) / length) === Math.floor(((step - 1) * probes) / length))
        repeated.add(timesMs[first + step]!);
  }
  return { period, timesMs: repeated };
}

function without({ timesMs, values }: Samples, repeatedMs: ReadonlySet<number>): Samples {
  const isKept = (_: number, place: number): boolean =>
    !repeatedMs.has(timesMs[place]!) || values[place] !== values[place - 1];
  return { timesMs: timesMs.filter(isKept), values: values.filter(isKept) };
}
