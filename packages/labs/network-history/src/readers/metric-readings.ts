// What a series of a monitoring system measures, by its name, its labels and its unit.

import { ALWAYS_PPM } from '@netreel/host';
import { MICROSECOND, MILLISECOND, SECOND } from '@netreel/sim';
import type { Values } from '../values.js';
import { medianOf } from './samples.js';

export type Labels = Readonly<Record<string, string>>;

export interface Metric {
  /** Empty for an expression, or for a legend that only names a target. */
  readonly name: string;
  readonly labels: Labels;
  /** How a message calls it. */
  readonly place: string;
  /** Rising. */
  readonly timesMs: readonly number[];
  readonly values: readonly number[];
  /** Of its first and last sample, with or without a value. */
  readonly endsMs: readonly [number, number];
  /** Set where the values were written with a unit. */
  readonly unit?: 'ns' | 'ppm' | undefined;
  /** Set for a column that has no values for this cause. */
  readonly problem?: string;
}

/** Round trips in nanoseconds, or losses in parts per million. */
export interface Reading {
  readonly kind: 'round trip' | 'loss';
  /** The first gives its name. */
  readonly sources: readonly Metric[];
  /** Of several readings of one kind, the lowest counts. */
  readonly rank: number;
  /** The name leaves its meaning or its scale open. */
  readonly isGuessed?: boolean;
  readonly timesMs: readonly number[];
  readonly values: readonly number[];
}

export const RANK = { stated: 0, exact: 1, connect: 2, mean: 3, named: 4, unnamed: 5, wholeProbe: 6 } as const;
/** A recording rule ranks just after the series that it is made of. */
const RULE_RANK = 0.5;
/** A ratio of two rates passes its bounds by so much, since the counters are not read at one time. */
const OVERSHOOT_PPM = ALWAYS_PPM / 10;

const UNITS_NS = { seconds: SECOND, milliseconds: MILLISECOND, ms: MILLISECOND, microseconds: MICROSECOND };
const STATED_NS: Partial<Record<Values, number>> = { 'rtt-s': SECOND, 'rtt-ms': MILLISECOND, 'rtt-us': MICROSECOND };
/** The name of a recording rule is `LEVEL:METRIC:OPERATIONS`. */
const DURATION = /_(seconds|milliseconds|ms|microseconds)(?::|$)/;

const hasWord = (words: string): RegExp => new RegExp(`(?<![a-z])(?:${words})(?![a-z])`, 'i');
const ROUND_TRIP = hasWord('(?:smoke|f|tcp)?ping|icmp|rtt|round_?trip|latency');
const LOSS = hasWord('(?:packet)?loss');
const SUCCESS = /(?<![a-z])success(?:_(?:ratio|rate|percent|pct))?(?::|$)/i;
const MEAN = hasWord('mean|median|avg|average|[pq]50');
const EXTREME = hasWord(String.raw`min|max|best|worst|[pq]\d\d`);
const SPREAD = hasWord('(?:m|std)?dev(?:iation)?|jitter');

/** Whether a word of a legend says what is measured, and so names no target. */
export const isFigure = (word: string): boolean =>
  [ROUND_TRIP, LOSS, SUCCESS, MEAN, EXTREME, SPREAD, /^(?:up|packet)$/i].some((each) => each.exec(word)?.[0] === word);

/** Whether a word has the form that exporters and recording rules give their names. */
export const isMetricName = (word: string): boolean =>
  /^[a-z_]\w*(?::[a-z_]\w*)*$/i.test(word)
  && (DURATION.test(word) || /:|^probe_|_(?:success|total|count|sum|ratio|percent|pct|bytes)$/.test(word));

/** A time that is no round trip, such as that of a lookup or of a server's work, or the spread of round trips. */
export function isOtherTime({ name, labels: { phase, type = '' } }: Metric): boolean {
  if (phase === undefined) return SPREAD.test(`${name} ${type}`) || name.includes('lookup_time');
  // Over UDP, a probe of DNS connects without a packet.
  return !(name.includes('dns') ? ['request'] : ['rtt', 'request', 'connect']).includes(phase);
}

export function readingOf(metric: Metric): Reading | undefined {
  const { name, values, unit } = metric;
  const later = name.includes(':') ? RULE_RANK : 0;
  const suffix = DURATION.exec(name)?.[1] as keyof typeof UNITS_NS | undefined;
  if (unit === 'ns' || suffix !== undefined) {
    const rank = durationRank(metric);
    return rank === undefined ? undefined : roundTrips(metric, rank + later, unit === 'ns' ? 1 : UNITS_NS[suffix!]);
  }
  // ping_exporter has given a ratio under this name.
  const isPercent = /percent|pct/.test(name) && (name !== 'ping_loss_percent' || values.some((value) => value > 1));
  if (LOSS.test(name) && !name.endsWith('_total')) {
    const reading = losses(metric, RANK.exact + later, { isPercent });
    return reading && { ...reading, isGuessed: unit === undefined && !/percent|pct|ratio/.test(name) };
  }
  if (SUCCESS.test(name)) return losses(metric, RANK.mean + later, { isPercent, isSuccess: true });
  if (name === 'up') return losses(metric, RANK.named, { isSuccess: true });
  // Without a name, a share may be anything, unless it is all or nothing, and mostly all.
  const guess = name === '' ? losses(metric, RANK.unnamed, { isSuccess: true }) : undefined;
  return guess && isAllOrNothing(guess) && medianOf(guess.values) === 0 ? { ...guess, isGuessed: true } : undefined;
}

/** Itself, or as a recording rule. */
export const hasRank = (reading: Reading | undefined, rank: number): boolean =>
  Math.floor(reading?.rank ?? NaN) === rank;

export const isAllOrNothing = ({ values }: Pick<Reading, 'values'>): boolean =>
  values.every((ppm) => ppm === 0 || ppm === ALWAYS_PPM);

function durationRank(metric: Metric): number | undefined {
  const { name, labels } = metric;
  if (isOtherTime(metric)) return undefined;
  if (labels['phase'] !== undefined) return phaseRank(metric);
  if (/(?:^|:)probe_duration_seconds(?::|$)/.test(name)) return RANK.wholeProbe;
  if (name === '') return RANK.unnamed;
  if (!ROUND_TRIP.test(name) && !name.split('_').every(isFigure)) return undefined;
  return MEAN.test(`${name} ${labels['type']}`) || labels['quantile'] === '0.5' ? RANK.mean : RANK.named;
}

const phaseRank = ({ labels }: Metric): number => (labels['phase'] === 'connect' ? RANK.connect : RANK.exact);

/** By the user's word. Undefined if the name, the unit or the values contradict it. */
export function statedReading(metric: Metric, stated: Values): Reading | undefined {
  const { name, unit, labels } = metric;
  const unitNs = STATED_NS[stated];
  const [isLoss, isSuccess] = [LOSS.test(name), SUCCESS.test(name)];
  if (unit === 'ns' || isOtherTime(metric)) return undefined;
  if (unitNs !== undefined) {
    if (unit !== undefined || isLoss || isSuccess) return undefined;
    return roundTrips(metric, labels['phase'] === undefined ? RANK.stated : phaseRank(metric), unitNs);
  }
  const form = { isPercent: stated.endsWith('percent'), isSuccess: stated.startsWith('success') };
  return DURATION.test(name) || (form.isSuccess ? isLoss : isSuccess) ? undefined : losses(metric, RANK.stated, form);
}

function roundTrips(metric: Metric, rank: number, unitNs: number): Reading | undefined {
  const values = metric.values.map((value) => Math.round(value * unitNs));
  if (values.some((ns) => ns < 0)) return undefined;
  return { kind: 'round trip', sources: [metric], rank, timesMs: metric.timesMs, values };
}

function losses(metric: Metric, rank: number, { isPercent = false, isSuccess = false }): Reading | undefined {
  const unitPpm = metric.unit === 'ppm' ? 1 : isPercent ? ALWAYS_PPM / 100 : ALWAYS_PPM;
  const values = metric.values.map((value) => Math.round(isSuccess ? ALWAYS_PPM - value * unitPpm : value * unitPpm));
  if (values.some((ppm) => ppm < -OVERSHOOT_PPM || ppm > ALWAYS_PPM)) return undefined;
  return { kind: 'loss', sources: [metric], rank, timesMs: metric.timesMs, values: values.map((n) => Math.max(0, n)) };
}

/** smokeping_prober counts its requests, and sums up the answers in a histogram. */
export function counterReadings(metrics: readonly Metric[]): Reading[] {
  const named = (end: string): Metric | undefined =>
    metrics.find(({ name }) => ROUND_TRIP.test(name) && name.endsWith(end));
  const [sum, count, requests] = [named('_seconds_sum'), named('_seconds_count'), named('_requests_total')];
  const ratios = (part: Metric, whole: Metric, kind: Reading['kind'], convert: (ratio: number) => number): Reading => {
    const parts = new Map(part.timesMs.map((ms, place) => [ms, part.values[place]!]));
    const [timesMs, values]: [number[], number[]] = [[], []];
    whole.timesMs.slice(1).forEach((ms, place) => {
      const beforeMs = whole.timesMs[place]!;
      const [rise, wholeRise] = [
        parts.get(ms)! - parts.get(beforeMs)!,
        whole.values[place + 1]! - whole.values[place]!,
      ];
      // A counter falls when its exporter restarts.
      if (!(rise >= 0 && wholeRise > 0)) return;
      timesMs.push(beforeMs);
      values.push(Math.round(convert(rise / wholeRise)));
    });
    return { kind, sources: whole === count ? [part, whole] : [whole, part], rank: RANK.exact, timesMs, values };
  };
  return [
    sum && count && ratios(sum, count, 'round trip', (seconds) => seconds * SECOND),
    count && requests && ratios(count, requests, 'loss', (share) => Math.max(0, 1 - share) * ALWAYS_PPM),
  ].filter((reading): reading is Reading => reading !== undefined && reading.values.length > 0);
}
