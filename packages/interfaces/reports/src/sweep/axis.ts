// Places the values of a swept variable on an axis.

import { readBandwidth, readDuration, readSize } from '@netreel/text';
import type { Axis } from '../plot/plot.js';

export interface SweptAxis {
  readonly axis: Axis;
  /** By the value as it was written. */
  readonly places: ReadonlyMap<string, number>;
}

const READERS = [
  ['s', readDuration, 1e9],
  ['bit/s', readBandwidth, 1],
  ['B', readSize, 1],
] as const;
const QUANTITY = /^(-?\d*\.?\d+) ?([\p{L}%/]*)$/u;
/** Such as 3.10, which comes after 3.9. */
const VERSION = /^[1-9]\d*\.[1-9]0$/;
const TICKS_MAX = 12;
const LOGARITHMIC_RATIO_MIN = 50;

export function sweptAxis(label: string, written: readonly string[]): SweptAxis {
  const texts = [...new Set(written)];
  const { unit = '', values = [] } = quantities(texts) ?? {};
  if (texts.length < 2 || new Set(values).size < texts.length) {
    return { axis: { label, unit: '', categories: texts }, places: new Map(texts.map((text, place) => [text, place])) };
  }
  const sorted = [...values].sort((a, b) => a - b);
  const [min, middle, max] = [sorted[0]!, sorted[sorted.length >> 1]!, sorted.at(-1)!];
  // On a linear axis, most of such values would crowd its first quarter.
  const isLogarithmic = min > 0 && max / min >= LOGARITHMIC_RATIO_MIN && middle < max / 4;
  const margin = (max - min) / 25;
  const range = isLogarithmic ? ([min / 1.25, max * 1.25] as const) : ([min - margin, max + margin] as const);
  return {
    axis: { label, unit, isLogarithmic, ...(sorted.length <= TICKS_MAX && { ticks: sorted, range }) },
    places: new Map(texts.map((text, place) => [text, values[place]!])),
  };
}

function quantities(texts: readonly string[]): { unit: string; values: number[] } | undefined {
  if (texts.some((text) => VERSION.test(text))) return undefined;
  // A unit that all values share is kept as written: 512m may be minutes or megabytes.
  const [shared, ...others] = new Set(texts.filter((text) => text !== '0').map((text) => QUANTITY.exec(text)?.[2]));
  if (shared !== undefined && others.length === 0) {
    return { unit: shared.replace(/bit$/, 'bit/s'), values: texts.map((text) => Number.parseFloat(text)) };
  }
  for (const [unit, read, perUnit] of READERS) {
    const values = texts.map((text) => read(text));
    if (values.every((value) => typeof value === 'number'))
      return { unit, values: values.map((value) => value / perUnit) };
  }
  return undefined;
}
