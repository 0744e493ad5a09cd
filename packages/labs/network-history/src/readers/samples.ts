// Values at the times of a source's clock, as the paths of a history.

import { type HistoryPath, type NetworkHistory, type Sampling, mergedSpans } from '@netreel/host';
import { MICROSECOND, MILLISECOND, type StepSeries } from '@netreel/sim';
import { TableError } from '../table.js';
import { type Gap, bridged, gapCaveats } from './gaps.js';
import { checkedLength } from './timing.js';

/** Of all paths together. */
export const SAMPLES_MAX = 10_000_000;
/** Samples that are so far apart keep their times to the millisecond, and others to the microsecond. */
const COARSE_MS = 99;

export const tooManySamples = (line?: number): TableError =>
  new TableError(`a history has at most ${SAMPLES_MAX.toLocaleString('en')} samples; keep a part of the file`, line);

/** Each value holds until the next. */
export class Steps {
  /** Takes over the arrays. */
  constructor(
    readonly timesMs: number[] = [],
    readonly values: number[] = [],
  ) {}

  /** Times must not fall. */
  add(ms: number, value: number): void {
    if (this.values.length > 0 && this.values[this.values.length - 1] === value) return;
    this.timesMs.push(ms);
    this.values.push(value);
  }
}

export interface SampledPath {
  readonly from: string;
  readonly to: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** The usual time between two samples. */
  readonly intervalMs: number;
  /** The first holds from the history's beginning. */
  readonly roundTripsNs: Steps;
  /** Nothing is lost before the first. Its values within gaps do not count. */
  readonly lossesPpm: Steps;
  /** Between `fromMs` and `untilMs`. The history's time before and after those is a gap too. */
  readonly gaps: readonly Gap[];
  /** Set where each sample is one packet. */
  readonly probes?: Sampling['probes'];
}

/** `isDated` says that the times count from 1970. Throws a TableError. */
export function sampledHistory(
  { format, isDated, notes, caveats = [] }: { format: string; isDated: boolean; notes: string[]; caveats?: string[] },
  sampled: readonly SampledPath[],
): NetworkHistory {
  const originMs = sampled.reduce((least, { fromMs }) => Math.min(least, fromMs), Infinity);
  const gridNs = sampled.every(({ intervalMs }) => intervalMs >= COARSE_MS) ? MILLISECOND : MICROSECOND;
  const nsOf = (ms: number): number => Math.max(0, Math.round(((ms - originMs) * MILLISECOND) / gridNs) * gridNs);
  const lengthNs = checkedLength(sampled.reduce((most, { untilMs }) => Math.max(most, nsOf(untilMs)), gridNs));
  const unsampled = sampled.map(({ to, fromMs, untilMs, intervalMs, gaps }) => {
    const spans = gaps.map((gap) => ({ fromNs: nsOf(gap.fromMs), untilNs: Math.min(nsOf(gap.untilMs), lengthNs) }));
    // The paths of one recording begin and end within an interval of each other.
    if (nsOf(fromMs - intervalMs) > 0) spans.push({ fromNs: 0, untilNs: nsOf(fromMs) });
    if (nsOf(untilMs + intervalMs) < lengthNs) spans.push({ fromNs: nsOf(untilMs), untilNs: lengthNs });
    return { to, gaps: mergedSpans(spans.filter(({ fromNs, untilNs }) => fromNs < untilNs)) };
  });
  const paths = sampled.map(({ from, to, roundTripsNs, lossesPpm, probes }, place): HistoryPath => {
    const { gaps } = unsampled[place]!;
    const { lossPpm, sampledPpm } = bridged(seriesOf(lossesPpm, 0, nsOf, lengthNs), gaps);
    const sampledNs = gaps.reduce((ns, gap) => ns - (gap.untilNs - gap.fromNs), lengthNs);
    const [firstNs] = roundTripsNs.values;
    return {
      from,
      to,
      isRoundTrip: true,
      ...(firstNs !== undefined && { delayNs: seriesOf(roundTripsNs, firstNs, nsOf, lengthNs) }),
      ...((firstNs === undefined || lossPpm.values.some((ppm) => ppm > 0)) && { lossPpm }),
      sampling: { sampledNs, lossPpm: sampledPpm, ...(probes && { probes }) },
    };
  });
  return {
    format,
    ...(isDated && { beganAtMs: Math.round(originMs) }),
    lengthNs,
    paths,
    downtimes: [],
    notes,
    caveats: [...caveats, ...gapCaveats(unsampled)],
  };
}

/** Of two steps at one time, the later counts. The series takes over the arrays of `steps`, to save memory. */
function seriesOf(steps: Steps, first: number, nsOf: (ms: number) => number, periodNs: number): StepSeries {
  const { timesMs: times, values } = steps;
  if (values[0] !== first) {
    times.unshift(-Infinity);
    values.unshift(first);
  }
  let count = 0;
  for (let step = 0; step < times.length; step++) {
    const ns = step === 0 ? 0 : nsOf(times[step]!);
    if (ns >= periodNs) break;
    if (count > 0 && times[count - 1] === ns) count--;
    if (count > 0 && values[count - 1] === values[step]) continue;
    times[count] = ns;
    values[count++] = values[step]!;
  }
  times.length = values.length = count;
  return { timesNs: times, values, periodNs };
}

export const medianOf = (numbers: ArrayLike<number>): number | undefined =>
  Float64Array.from(numbers).sort()[(numbers.length - 1) >> 1];
