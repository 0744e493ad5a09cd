// The series of a path in the compact form that runs store. proto/README.md describes it.

import type { StepSeries } from '@netreel/sim';
import type { PathSeries } from './history.js';

interface PackedSteps {
  readonly timesNs: string;
  readonly values: string;
  readonly periodNs: number;
}

export interface PackedSeries {
  readonly isRoundTrip: boolean;
  readonly delayNs?: PackedSteps;
  readonly lossPpm?: PackedSteps;
  readonly bitsPerSecond?: PackedSteps | { readonly slotsMs: string };
}

const RADIX = 36;
/** The words of a long series are joined in parts, so that few lie in memory at a time. */
const PART_NUMBERS = 4_096;

export function packSeries({ isRoundTrip, delayNs, lossPpm, bitsPerSecond: rate }: PathSeries): PackedSeries {
  return {
    isRoundTrip,
    ...(delayNs && { delayNs: packSteps(delayNs) }),
    ...(lossPpm && { lossPpm: packSteps(lossPpm) }),
    ...(rate && { bitsPerSecond: 'values' in rate ? packSteps(rate) : { slotsMs: pack(rate.slotsMs) } }),
  };
}

export function unpackSeries({ isRoundTrip, delayNs, lossPpm, bitsPerSecond: rate }: PackedSeries): PathSeries {
  return {
    isRoundTrip,
    ...(delayNs && { delayNs: unpackSteps(delayNs) }),
    ...(lossPpm && { lossPpm: unpackSteps(lossPpm) }),
    ...(rate && { bitsPerSecond: 'values' in rate ? unpackSteps(rate) : { slotsMs: unpack(rate.slotsMs) } }),
  };
}

const packSteps = ({ timesNs, values, periodNs }: StepSeries): PackedSteps => ({
  timesNs: pack(timesNs),
  values: pack(values),
  periodNs,
});

const unpackSteps = ({ timesNs, values, periodNs }: PackedSteps): StepSeries => ({
  timesNs: unpack(timesNs),
  values: unpack(values),
  periodNs,
});

const commonDivisor = (one: number, other: number): number => (other === 0 ? one : commonDivisor(other, one % other));

/**
 * Of whole numbers from 0 on: their greatest common divisor, then each one's difference from the one before. Parted by
 * spaces, they would look like options with passwords.
 */
function pack(numbers: readonly number[]): string {
  const unit = numbers.reduce((divisor, number) => commonDivisor(number, divisor), 0) || 1;
  const parts = [unit.toString(RADIX)];
  for (let first = 0; first < numbers.length; first += PART_NUMBERS) {
    const part = numbers.slice(first, first + PART_NUMBERS);
    parts.push(
      part.map((number, place) => ((number - (numbers[first + place - 1] ?? 0)) / unit).toString(RADIX)).join(','),
    );
  }
  return parts.join(',');
}

function unpack(text: string): number[] {
  const unit = parseInt(text, RADIX);
  let [length, at, number] = [0, text.indexOf(',') + 1, 0];
  for (let comma = at; comma > 0; comma = text.indexOf(',', comma) + 1) length++;
  return Array.from({ length }, () => {
    const end = text.indexOf(',', at) + 1 || text.length + 1;
    number += parseInt(text.slice(at, end - 1), RADIX) * unit;
    at = end;
    return number;
  });
}
