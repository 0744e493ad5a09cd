// Places the error bars of a plot: side by side where they would overlap, and with an arrow at an open end.

import type { LineSeriesOption } from 'echarts';
import type { Axis, Bar, Line, Point } from './plot.js';

/** Between the bars of neighbouring lines, as a share of the axis. A bar's cap is about as wide. */
const STEP_SHARE = 0.018;
/** The bars of one value take at most this share of the way to the next value. */
const GAP_SHARE_MAX = 0.5;

/** The lines, each moved sideways if a bar would hide another bar or a dot. */
export function dodged(lines: readonly Line[], axis: Axis): { lines: readonly Line[]; axis: Axis } {
  if (!hasOverlap(lines)) return { lines, axis };
  const forward = axis.isLogarithmic ? Math.log : Number;
  const back = axis.isLogarithmic ? Math.exp : Number;
  const places = [...new Set(lines.flatMap(({ points }) => points.map(([x]) => forward(x))))].sort((a, b) => a - b);
  const [from, to] = axis.range?.map((end) => forward(end)) ?? [places[0]!, places.at(-1)!];
  const gaps = places.slice(1).map((place, before) => place - places[before]!);
  // The values of a search crowd around its limit, so the least gap would leave no room anywhere.
  const usualGap = gaps.sort((a, b) => a - b)[gaps.length >> 1] ?? Infinity;
  const step = Math.min(STEP_SHARE * (to! - from!), (GAP_SHARE_MAX * usualGap) / (lines.length - 1));
  const margin = (step * (lines.length + 1)) / 2;
  const range = [back(Math.min(from!, places[0]! - margin)), back(Math.max(to!, places.at(-1)! + margin))] as const;
  return {
    lines: lines.map((line, place) => moved(line, (x) => back(forward(x) + step * (place - (lines.length - 1) / 2)))),
    axis: axis.range ? { ...axis, range } : axis,
  };
}

function hasOverlap(lines: readonly Line[]): boolean {
  const extents = lines.map(
    ({ points, bars = [] }) =>
      new Map(
        [...points.flatMap(([x, y]): Bar[] => (y === null ? [] : [[x, y, y]])), ...bars].map((bar) => [bar[0], bar]),
      ),
  );
  const overlap = ([, low, high]: Bar, other: Bar | undefined): boolean =>
    other !== undefined
    && (low ?? -Infinity) <= (other[2] ?? Infinity)
    && (other[1] ?? -Infinity) <= (high ?? Infinity);
  return lines.some(({ bars = [] }, own) =>
    bars.some((bar) => extents.some((byX, place) => place !== own && overlap(bar, byX.get(bar[0])))),
  );
}

function moved(line: Line, move: (x: number) => number): Line {
  const { points, bars = [], failed = [], marks = [] } = line;
  const point = ([x, y]: Point): Point => [move(x), y];
  return {
    ...line,
    points: points.map(point),
    bars: bars.map(([x, low, high]) => [move(x), low, high]),
    failed: failed.map(point),
    marks: marks.map(([at, letters]) => [point(at), letters]),
  };
}

/** Where the arrows of open ends stand: a little beyond all else that the plot shows. */
export function arrowLevels(lines: readonly Line[], { isLogarithmic }: Axis): readonly [low: number, high: number] {
  const values = lines
    .flatMap(({ points, bars = [] }) => [...points.map(([, y]) => y), ...bars.flatMap(([, ...ends]) => ends)])
    .filter((value) => value !== null);
  const least = values.reduce((a, b) => Math.min(a, b), Infinity);
  const most = values.reduce((a, b) => Math.max(a, b), -Infinity);
  if (isLogarithmic) return [least / 2, most * 2];
  const margin = (Math.max(0, most) - Math.min(0, least)) / 10;
  return [least < 0 ? least - margin : Math.max(0, least - margin), most + margin];
}

export function barSeries(bars: readonly Bar[], arrows: readonly [number, number], hasCaps: boolean): LineSeriesOption {
  const end = (x: number, y: number | null, side: 0 | 1) =>
    y === null
      ? { value: [x, arrows[side]], symbol: 'arrow', symbolSize: 8, symbolRotate: side === 0 ? 180 : 0 }
      : { value: [x, y], symbol: hasCaps ? 'rect' : 'none' };
  return {
    data: bars.flatMap(([x, low, high]) => [end(x, low, 0), end(x, high, 1), [x, '-']]),
    symbolSize: [9, 1.2],
    lineStyle: { width: 1.2, opacity: 0.7 },
  };
}
