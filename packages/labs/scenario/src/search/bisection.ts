// The values that a sweep tries when it searches a range for the highest one that passes.

import { rangeEnds } from '@netreel/text';

/** A search ends when the gap is this share of the higher value, or that of the whole range. */
const PRECISION = 0.02;
const PRECISION_OF_RANGE = 0.001;

function split(text: string): { readonly amount: number; readonly unit: string } {
  const [, digits, unit = ''] = /^(\d+(?:\.\d+)?)((?![\d.,])\D*)$/.exec(text) ?? [];
  return { amount: Number(digits), unit };
}

export const amountOf = (value: string): number => split(value).amount;

/** The ends of a range such as `5/s to 40/s` or `5 to 40/s`. A string says what is wrong. */
export function searchedEnds(text: string): readonly [low: string, high: string] | string {
  const [from = '', to = ''] = rangeEnds(text) ?? [];
  const [low, high] = [split(from), split(to)];
  if (Number.isNaN(low.amount + high.amount)) return 'expected a range, such as { highest: 5/s to 40/s }';
  if (low.unit !== '' && low.unit !== high.unit) return `write ${from} and ${to} in one unit`;
  if (low.amount >= high.amount) return 'a range must begin with the smaller value';
  return [low.unit === '' ? from + high.unit : from, to];
}

/** Undefined if the two values are close enough. A range of whole numbers without a unit has only whole values. */
export function valueBetween(passed: string, failed: string, ends: readonly string[]): string | undefined {
  const [low, { amount: high, unit }] = [amountOf(passed), split(failed)];
  const width = amountOf(ends[1]!) - amountOf(ends[0]!);
  if (high - low <= Math.max(PRECISION * high, PRECISION_OF_RANGE * width)) return undefined;
  const isWhole = ends.every((end) => /^\d+$/.test(end));
  const rounded = Number(((low + high) / 2).toPrecision(3));
  const middle = isWhole ? Math.floor(rounded) : rounded;
  return middle > low && middle < high ? `${middle}${unit}` : undefined;
}
