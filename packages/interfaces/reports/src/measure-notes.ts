// The words that stand beside a figure in every report.

import { type Interval, type Measurement, scaleFor, writeNumber, writeQuantity } from '@netreel/views';

export const labelOfMeasure = ({ name, label }: Pick<Measurement, 'name' | 'label'>): string => label ?? name;

export const AT_LEAST = 'at least';

export const figureText = (value: number, unit: string, isLowerBound: true | undefined): string =>
  `${isLowerBound ? `${AT_LEAST} ` : ''}${writeQuantity(value, unit)}`;

export const LOWER_BOUND_REASON = 'it was still open when the clients stopped';

/** Such as `61.2 to 77`, in the multiple of `unit` that suits `value`. Undefined if both ends read alike. */
export function intervalText(interval: Interval | undefined, value: number, unit: string): string | undefined {
  if (interval === undefined) return undefined;
  const [factor] = scaleFor(value, unit);
  const [low, high] = interval.map((end) => (end === null ? '?' : writeNumber(end / factor)));
  return low === high ? undefined : `${low!} to ${high!}`;
}

/** Explains the `?` of `intervalText`, if one of the intervals has it. */
export const openEndKey = (figures: readonly Pick<Measurement, 'interval'>[]): string | false =>
  figures.some(({ interval }) => interval && (interval[0] === null) !== (interval[1] === null))
  && 'A ? is an open end: the samples give the interval no bound on that side.';

type Failures = Pick<Measurement, 'leftOut' | 'outOf' | 'samples'>;

/** Such as `20 of 100`: the failed requests that a latency leaves out. Like its samples, they add up over runs. */
export function failedCount(runs: readonly Failures[]): string | undefined {
  const failed = runs.reduce((sum, { leftOut = 0 }) => sum + leftOut, 0);
  if (failed === 0) return undefined;
  const totals = runs.flatMap(({ leftOut, outOf, samples }) => (leftOut ? outOf : samples) ?? []);
  return totals.length < runs.length ? `${failed}` : `${failed} of ${totals.reduce((sum, total) => sum + total)}`;
}

export function leftOutRemark(...runs: readonly Failures[]): string | undefined {
  const count = failedCount(runs);
  if (count === undefined) return undefined;
  return count.includes(' of ')
    ? `without the ${count} requests that failed`
    : `without ${count} failed request${count === '1' ? '' : 's'}`;
}
