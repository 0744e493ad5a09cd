// A workload over time, for plots and lanes. Its intervals lie on the whole seconds of the run, by which the check
// `availability` counts.

import { MILLISECOND, SECOND, type SimTime } from '@netreel/sim';
import type { Sample, WorkloadFigures } from './measurement.js';
import { type Span, within } from './meter.js';
import { Requests } from './requests.js';
import { sharesOf, tailSharesOf, withTail } from './statistics.js';

/** Null for an interval without a value. */
type Values = readonly (number | null)[];

export interface WorkloadSeries {
  readonly figures: WorkloadFigures;
  /** The start of the first interval: a whole second. */
  readonly from: SimTime;
  readonly intervalNs: number;
  /** Latencies in seconds. */
  readonly p50: Values;
  readonly p99: Values;
  /** Answers a second, shown earlier by the least latency. */
  readonly rate: Values;
  /** As the check counts them, so also a short or a slow workload has them by the second. */
  readonly failures: readonly number[];
  readonly failureIntervalNs: number;
  /** Latencies, each with the percentage of answers that took no longer. */
  readonly distribution: readonly Sample[];
}

const INTERVALS_MAX = 3600;
const INTERVALS_MS = [10, 100, 200, 500, 1000, 2000, 5000, 10_000, 30_000, 60_000, 300_000, 3_600_000];
const RANKS_MAX = 400;

/** From what the workload printed; undefined if that has no request. */
export function workloadSeries(name: string, output: string): WorkloadSeries | undefined {
  const requests = Requests.read(output);
  if (!(requests instanceof Requests)) return undefined;
  const { sent, rounds, sending } = requests;
  const from = sending.from - (sending.from % SECOND);
  // Clients that wait in vain send nothing more, but their rounds go on.
  const last = Math.max(sent.at(-1)!.at, rounds.at(-1)!.at);
  const gapNs = (sent.at(-1)!.at - sending.from || SECOND) / Math.max(1, sent.length - 1);
  const intervalNs = intervalFor(last - sending.from || SECOND, gapNs);
  const failureIntervalNs = roundInterval(Math.max(SECOND, (last - sending.from) / INTERVALS_MAX));
  const spans = (lengthNs: number): Span[] =>
    Array.from({ length: Math.floor((last - from) / lengthNs) + 1 }, (_, place) => ({
      from: from + place * lengthNs,
      until: from + (place + 1) * lengthNs,
    }));
  const values = (figure: string, moved = (at: SimTime): SimTime => at): Values => {
    const readout = requests.readout(figure);
    return spans(intervalNs).map((span) => {
      const reading = readout.read({ from: moved(span.from), until: moved(span.until) });
      return 'value' in reading ? reading.value : null;
    });
  };
  // Intervals hold unequally many requests of a steady workload. Measured from request to request, its rate is steady.
  const isSteady = !requests.isDrawn && Number.isInteger(gapNs);
  const nextDue = (at: SimTime): SimTime =>
    isSteady ? sending.from + Math.ceil((at - sending.from) / gapNs) * gapNs : at;
  const lagNs = requests.readout('rate').extent!.from - sending.from;
  const latencies = sent.flatMap(({ latencyNs }) => (latencyNs === undefined ? [] : latencyNs / SECOND));
  return {
    figures: requests.figures(name),
    from,
    intervalNs,
    p50: values('p50'),
    p99: values('p99'),
    rate: values('rate', (at) => nextDue(at) + lagNs),
    failures: spans(failureIntervalNs).map(
      (span) => within(rounds, span).filter(({ latencyNs }) => latencyNs === undefined).length,
    ),
    failureIntervalNs,
    distribution: withTail(sharesOf(latencies, RANKS_MAX), tailSharesOf(latencies, RANKS_MAX)),
  };
}

/** A second, unless the workload is very long, very short, or sends less often. */
const intervalFor = (spanNs: number, gapNs: number): number =>
  roundInterval(Math.max(spanNs / INTERVALS_MAX, gapNs, Math.min(SECOND, Math.max(spanNs / 10, 10 * gapNs))));

/** It divides a second, or is a multiple of one. */
const roundInterval = (leastNs: number): number =>
  INTERVALS_MS.map((ms) => ms * MILLISECOND).find((ns) => ns >= leastNs) ?? Math.ceil(leastNs / SECOND) * SECOND;
