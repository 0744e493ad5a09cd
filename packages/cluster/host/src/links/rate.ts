// The values of a link over time, and when its line has sent a frame.

import {
  type DeliverySlots,
  type LinkSpec,
  MILLISECOND,
  SECOND,
  type SimTime,
  type StepSeries,
  serialisationNs,
} from '@netreel/sim';

type Rate = NonNullable<LinkSpec['bitsPerSecond']>;

/** When a frame has left that enters the free line now. */
export type Serialiser = (sizeBytes: number, now: SimTime) => SimTime;

/** Mahimahi's packet of 1,500 bytes, with its Ethernet header. */
const SLOT_BYTES = 1514;

export function valueAt(series: number | StepSeries | undefined, at: SimTime): number {
  return typeof series === 'object' ? series.values[stepAt(series, at % series.periodNs)]! : (series ?? 0);
}

export function meanOf(series: Rate | undefined): number {
  if (typeof series !== 'object') return series ?? 0;
  if ('slotsMs' in series) return Math.round((series.slotsMs.length * SLOT_BYTES * 8000) / series.slotsMs.at(-1)!);
  return Math.round((integralsOf(series).at(-1)! * SECOND) / series.periodNs);
}

/** Slots become the mean rate of each `binNs`. */
export function rateSteps(rate: StepSeries | DeliverySlots, binNs: number): StepSeries {
  if ('values' in rate) return rate;
  const periodNs = rate.slotsMs.at(-1)! * MILLISECOND;
  const timesNs = Array.from({ length: Math.ceil(periodNs / binNs) }, (_, bin) => bin * binNs);
  const slotsBefore = (ns: number): number => countBelow(rate.slotsMs, ns / MILLISECOND);
  const values = timesNs.map((fromNs) => {
    const bits = (slotsBefore(fromNs + binNs) - slotsBefore(fromNs)) * SLOT_BYTES * 8;
    return Math.round((bits * SECOND) / Math.min(binNs, periodNs - fromNs));
  });
  return { timesNs, values, periodNs };
}

/** Whether the rate is 0, or the slots before and after lie more than a second apart. */
export function isStalled(rate: Rate | undefined, at: SimTime): boolean {
  if (typeof rate !== 'object') return false;
  if (!('slotsMs' in rate)) return valueAt(rate, at) === 0;
  const { slotsMs } = rate;
  const next = countBelow(slotsMs, (at / MILLISECOND) % slotsMs.at(-1)!);
  return (slotsMs[next]! - (slotsMs[next - 1] ?? 0)) * MILLISECOND > SECOND;
}

export function serialiserOf(rate: Rate): Serialiser {
  if (typeof rate === 'number') return (sizeBytes, now) => now + serialisationNs(sizeBytes, rate);
  return 'slotsMs' in rate ? bySlots(rate) : bySteps(rate);
}

/** A change of the rate also applies to the rest of the frame that is on the line. */
function bySteps(series: StepSeries): Serialiser {
  const { timesNs, values, periodNs } = series;
  const bitsBefore = integralsOf(series);
  const periodBits = bitsBefore.at(-1)!;
  return (sizeBytes, now) => {
    const offsetNs = now % periodNs;
    const first = stepAt(series, offsetNs);
    const bits = bitsBefore[first]! + (values[first]! * (offsetNs - timesNs[first]!)) / SECOND + sizeBytes * 8;
    const restBits = bits % periodBits || periodBits;
    const periods = Math.round((bits - restBits) / periodBits);
    const last = countBelow(bitsBefore, restBits) - 1;
    const restNs = Math.ceil(((restBits - bitsBefore[last]!) * SECOND) / values[last]!);
    return Math.max(now, now - offsetNs + periods * periodNs + timesNs[last]! + restNs);
  };
}

/** Small frames share a slot, and a slot that finds no frame is wasted. */
function bySlots({ slotsMs }: DeliverySlots): Serialiser {
  const periodNs = slotsMs.at(-1)! * MILLISECOND;
  let usedBytes = 0;
  return (sizeBytes, now) => {
    const periods = Math.max(0, Math.ceil(now / periodNs) - 1);
    const past = periods * slotsMs.length + countBelow(slotsMs, (now - periods * periodNs) / MILLISECOND);
    usedBytes = Math.max(usedBytes, past * SLOT_BYTES) + sizeBytes;
    const slot = Math.ceil(usedBytes / SLOT_BYTES) - 1;
    return Math.floor(slot / slotsMs.length) * periodNs + slotsMs[slot % slotsMs.length]! * MILLISECOND;
  };
}

/** The sum of value times seconds before each step, and over the whole period. */
function integralsOf({ timesNs, values, periodNs }: StepSeries): number[] {
  const sums = [0];
  for (const [step, value] of values.entries()) {
    sums.push(sums[step]! + (value * ((timesNs[step + 1] ?? periodNs) - timesNs[step]!)) / SECOND);
  }
  return sums;
}

const stepAt = ({ timesNs }: StepSeries, offsetNs: number): number => countBelow(timesNs, offsetNs + 1) - 1;

export function countBelow(sorted: readonly number[], bound: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
