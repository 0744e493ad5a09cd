// What a plot shows. Numbers are in the base units of their axes.

import { type Sample, withGaps } from '@netreel/views';

export interface Plot {
  readonly title: string;
  readonly subtitle?: string;
  readonly x: Axis;
  readonly y: Axis;
  readonly lines: readonly Line[];
  /** Shaded spans of the x axis. */
  readonly faults?: readonly Band[];
  /** Spans that are shaded as failures, without numbers. */
  readonly outages?: readonly Band[];
  /** It is low, and stands above or below its neighbours, whose x axis it shares. */
  readonly isStacked?: boolean;
  /** The legend's entry for the bands of the lines. */
  readonly bandName?: string;
  /** Footnotes. */
  readonly notes?: readonly string[];
  /** The numbers behind the plot. */
  readonly csv?: string | undefined;
}

export interface PlotSet {
  readonly plots: Plot[];
  /** What the plots leave out. */
  readonly notes: string[];
}

export interface Axis {
  readonly label: string;
  readonly unit: string;
  readonly isLogarithmic?: boolean;
  /** Each stands at its index. */
  readonly categories?: readonly string[];
  readonly ticks?: readonly number[];
  /** For each of `ticks`, in place of its number. Such ticks get grid lines. */
  readonly tickLabels?: readonly string[];
  readonly range?: readonly [min: number, max: number];
}

/** A missing value is null, and interrupts its line. */
export type Point = readonly [x: number, y: number | null];

/** A confidence interval. An end without a bound is null. */
export type Bar = readonly [x: number, low: number | null, high: number | null];

export interface Line {
  /** Lines of one name share their colour. An empty name has no entry in the legend. */
  readonly name: string;
  readonly points: readonly Point[];
  readonly shape?: 'dots' | 'joined dots' | 'steps';
  readonly isFailure?: boolean;
  readonly bars?: readonly Bar[];
  /** Of a distribution: the number of its values. */
  readonly samples?: number;
  /** Points that get a ring, because one of their runs failed. */
  readonly failed?: readonly Point[];
  /** The letters of footnotes. A point without a value gets a cross on the x axis. */
  readonly marks?: readonly (readonly [Point, letters: string])[];
  /** Shaded around the line, in order. */
  readonly band?: readonly Range[];
}

export interface Range {
  readonly from: number;
  readonly until: number;
  readonly min: number;
  readonly max: number;
}

export interface Band {
  readonly from: number;
  readonly until: number;
  readonly label: string;
}

/** In pixels. */
export const PLOT_WIDTH = 660;

export const TIME_AXIS: Axis = { label: 'virtual time', unit: 's' };

const LOGARITHMIC_RATIO_MIN = 100;

export const latencyAxis = (min: number, max: number): Axis => ({
  label: 'latency',
  unit: 's',
  isLogarithmic: min > 0 && max / min >= LOGARITHMIC_RATIO_MIN,
});

export const SHARE_AXIS: Axis = { label: 'answers within that time', unit: '%', range: [0, 100] };

const THINNED_GROUPS = 200;

export const thinned = (series: readonly Sample[]): readonly Point[] => thinnedSteps(withGaps(series));

export function thinnedSteps(steps: readonly Point[]): readonly Point[] {
  // A value holds until the next sample, or until its gap begins.
  const samples = steps.flatMap(([at, value], place, all): Point[] =>
    value === null
      ? [
          [at, all[place - 1]?.[1] ?? null],
          [at, null],
        ]
      : [[at, value]],
  );
  return thinnedPoints(samples);
}

/** Of a long series, the ends, the extremes and a gap of each group of neighbours, so that no peak is lost. */
export function thinnedPoints(samples: readonly Point[]): readonly Point[] {
  const size = Math.ceil(samples.length / THINNED_GROUPS);
  if (size <= 4) return samples;
  return Array.from({ length: Math.ceil(samples.length / size) }).flatMap((_, place) => {
    const group = samples.slice(place * size, (place + 1) * size);
    const byValue = group.filter(([, y]) => y !== null).sort((a, b) => a[1]! - b[1]!);
    const kept = [group[0], group.at(-1), byValue[0], byValue.at(-1), group.find(([, y]) => y === null)];
    return group.filter((sample) => kept.includes(sample));
  });
}
