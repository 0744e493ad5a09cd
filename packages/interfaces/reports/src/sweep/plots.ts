// The plots of a sweep: each number against the first variable, each series over time, and distributions.

import { withTail } from '@netreel/views';
import {
  type Distribution,
  type SweepPoint,
  type SweepResults,
  type SweepRow,
  type SweptMeasure,
  measurementOf,
  measuresOf,
  pointsOf,
} from '@netreel/requests';
import { failedCount, labelOfMeasure } from '../measure-notes.js';
import { LINE_COLOURS } from '../plot/colours.js';
import { type Line, type Plot, type PlotSet, type Point, SHARE_AXIS, TIME_AXIS, latencyAxis } from '../plot/plot.js';
import { tailPlot } from '../plot/tail.js';
import { sweptAxis } from './axis.js';
import { csvText, seriesCsv } from './csv.js';
import { barLegend, barsOf, countText, pointsCsv } from './intervals.js';
import { footnotes, measurementsIn, noteTexts } from './notes.js';
import { medianWithBand, pooled } from './over-seeds.js';
import { type Plotted, distributedGroups, lineName, plotGroups, plottedOf } from './shared-plots.js';
import { stateOfRuns } from './states.js';

const PLOTS_PER_MEASURE_MAX = 6;
const PLOTTED_WORKLOADS_MAX = 20;
const EMBEDDED_SAMPLES_MAX = 50_000;

export function sweepPlots(results: SweepResults): PlotSet {
  const plots: Plot[] = [];
  const notes: string[] = [];
  const add = <T>(name: string, lines: readonly T[], draw: (part: readonly T[]) => Plot | Plot[]): void => {
    const parts = split(lines);
    const drawn = parts.slice(0, PLOTS_PER_MEASURE_MAX).flatMap((part, place) => {
      const number = parts.length === 1 ? '' : ` (${place + 1} of ${parts.length})`;
      return [draw(part)].flat().map((plot) => ({ ...plot, title: plot.title + number }));
    });
    plots.push(...drawn.filter(hasValues));
    if (parts.length > PLOTS_PER_MEASURE_MAX) {
      notes.push(`There are only the first ${PLOTS_PER_MEASURE_MAX} of ${parts.length} plots of ${name}.`);
    }
  };
  const { variables, points } = results;
  const swept = variables.length === 0 ? bySeed(results) : results;
  for (const group of plotGroups(results)) {
    const plotted = plottedOf(group[0]!.isSeries ? results : swept, group);
    const { measure } = plotted;
    const [label, before] = [labelOfMeasure(measure), plots.length];
    if (measure.isSeries) add(label, plotted.points, (part) => overTime(plotted.variables, part, measure));
    else add(label, linesOf(plotted), (part) => againstVariable(plotted, part));
    if (plots.length === before) notes.push(`${label} has no plot, because no run has a value.`);
    if (measure.isSeries && plots.slice(before).some(({ csv }) => csv === undefined))
      notes.push(`${label} has too many values for the page; --series-csv saves them.`);
  }
  for (const group of distributedGroups(results)) {
    const plotted = plottedOf(results, group);
    add(labelOfMeasure(plotted.measure), plotted.points, (part) => numbersPlots({ ...plotted, points: part }));
  }
  const distributions = points.flatMap(({ rows }) => rows.flatMap((row) => row.distributions ?? []));
  const workloads = [...new Set(distributions.map(({ workload }) => workload))];
  for (const name of workloads.slice(0, PLOTTED_WORKLOADS_MAX))
    add(name, points, (part) => distributionPlots(variables, part, name));
  if (workloads.length > PLOTTED_WORKLOADS_MAX)
    notes.push(`Only the first ${PLOTTED_WORKLOADS_MAX} workloads have plots.`);
  return { plots, notes };
}

/** The plots of the measures of a single run. A number has one only if it shares it. */
export function measurePlots(row: SweepRow): Plot[] {
  const results = { variables: [], measures: measuresOf([row]), points: pointsOf([row]) };
  const ofValues = plotGroups(results).flatMap((group) => {
    const plotted = plottedOf(results, group);
    const { variables, points, measure } = plotted;
    if (measure.isSeries) return split(points).map((part) => overTime(variables, part, measure));
    if (group.length === 1) return [];
    const plot = againstVariable(plotted, linesOf(plotted));
    return { ...plot, title: measure.name, x: { ...plot.x, label: 'measure' } };
  });
  const ofNumbers = distributedGroups(results).flatMap((group) => {
    const plotted = plottedOf(results, group);
    return split(plotted.points).flatMap((points) => numbersPlots({ ...plotted, points }));
  });
  return [...ofValues, ...ofNumbers].filter(hasValues);
}

const hasValues = ({ lines }: Plot): boolean => lines.some(({ points }) => points.some(([, y]) => y !== null));

/** The seed takes the place of a variable. */
function bySeed(results: SweepResults): SweepResults {
  const points = results.points
    .flatMap(({ rows }) => rows)
    .map((row) => ({ variables: { seed: String(row.seed) }, rows: [row], spreads: pointsOf([row])[0]!.spreads }));
  return { ...results, variables: ['seed'], points };
}

/** The points that differ only in the first variable. */
function linesOf({ variables: [, ...further], points }: Plotted): SweepPoint[][] {
  const lines = new Map<string, SweepPoint[]>(points.map(({ variables }) => [lineName(further, variables), []]));
  for (const point of points) lines.get(lineName(further, point.variables))!.push(point);
  return [...lines.values()];
}

function againstVariable(results: Plotted, groups: readonly SweepPoint[][]): Plot {
  const { measure } = results;
  const { name, unit } = measure;
  const [first = '', ...further] = results.variables;
  const { axis, places } = sweptAxis(
    first,
    results.points.map(({ variables }) => variables[first]!),
  );
  const points = groups.flat();
  const { notes, marks } = footnotes(points, name);
  const letters = new Map(points.map((point, place) => [point, marks[place]!]));
  const spreads = results.points.flatMap((point) => point.spreads.get(name) ?? []);
  const least = spreads.reduce((found, { min }) => Math.min(found, min), Infinity);
  // Two logarithmic axes show a power law as a straight line.
  const ratioMin = axis.isLogarithmic ? 20 : 1000;
  const isLogarithmic = least > 0 && spreads.some(({ max }) => max / least >= ratioMin);
  const lines = groups.map((unsorted, place): Line => {
    // Within a category each line gets a place of its own, so that equal values do not hide each other.
    const shift = axis.categories ? 0.1 * (place - (groups.length - 1) / 2) : 0;
    const x = ({ variables }: SweepPoint): number => places.get(variables[first]!)! + shift;
    const median = (point: SweepPoint): Point => [x(point), point.spreads.get(name)?.median ?? null];
    const group = [...unsorted].sort((a, b) => x(a) - x(b));
    return {
      name: lineName(further, group[0]!.variables),
      shape: axis.categories || first === 'seed' ? 'dots' : 'joined dots',
      points: group.map(median),
      bars: group.flatMap((point) => barsOf(x(point), point.spreads.get(name), isLogarithmic)),
      failed: group.filter(({ rows, spreads }) => spreads.has(name) && stateOfRuns(rows) === 'failed').map(median),
      marks: group
        .filter((point) => letters.get(point) !== '' || !point.spreads.has(name))
        .map((point) => [median(point), letters.get(point)!]),
    };
  });
  const seeds = seedCount(points);
  const subtitle = [
    seeds > 1 && `median of ${seeds} seeds`,
    ...barLegend(
      lines.flatMap(({ bars = [] }) => bars),
      points.flatMap((point) => point.spreads.get(name) ?? []),
    ),
    lines.some(({ failed }) => failed!.length > 0) && 'ring: a run failed',
    points.some((point) => !point.spreads.has(name)) && 'cross on the axis: no value',
  ]
    .filter(Boolean)
    .join(' · ');
  const label = labelOfMeasure(measure);
  return {
    title: `${label} by ${first}`,
    subtitle,
    x: axis,
    y: { label, unit, isLogarithmic },
    lines,
    notes,
    csv: pointsCsv({ ...results, points }),
  };
}

function overTime(variables: readonly string[], points: readonly SweepPoint[], measure: SweptMeasure): Plot {
  const { name, unit } = measure;
  const { notes, marks } = footnotes(points, name);
  const series = points.map(({ rows }) =>
    rows.map((row) => measurementOf(row, name)?.series ?? []).filter((each) => each.length > 0),
  );
  const lines = points.map((point, place): Line => ({
    name: markedName(variables, point, marks[place]!, name),
    shape: 'steps',
    ...medianWithBand(series[place]!),
  }));
  const seeds = seedCount(points);
  const isEmbedded = series.flat().reduce((sum, { length }) => sum + length, 0) <= EMBEDDED_SAMPLES_MAX;
  const label = labelOfMeasure(measure);
  return {
    title: `${label} over time`,
    ...(seeds > 1 && { subtitle: `median of ${seeds} seeds`, bandName: `least to greatest of ${seeds} seeds` }),
    x: TIME_AXIS,
    y: { label, unit },
    lines,
    notes,
    csv: isEmbedded
      ? seriesCsv(
          points.flatMap(({ rows }) => rows),
          name,
        )
      : undefined,
  };
}

function distributionPlots(variables: readonly string[], points: readonly SweepPoint[], name: string): Plot[] {
  const own = ({ distributions = [] }: SweepRow) => distributions.filter(({ workload }) => workload === name);
  // The footnotes of a distribution are those of a measure of its latency.
  const groups = points.map(({ rows }) =>
    rows.map((row): SweepRow => {
      const { answered = 0, failures = 0 } = own(row)[0] ?? {};
      const missing =
        failures > 0 ? `none of ${failures} requests was answered` : 'the workload did not come to its end';
      const found = answered > 0 ? { leftOut: failures, outOf: answered + failures } : { missing };
      return { ...row, measures: row.verdict === 'error' ? [] : [{ name, unit: 's', ...found }] };
    }),
  );
  const runs = points.map(({ rows }) => rows.flatMap(own));
  const noted = points.map((point, place) => ({ ...point, rows: groups[place]! }));
  const plot = {
    title: `${name}: distribution of latency`,
    ...cumulative(variables, noted, name, runs, { noun: 'answer', columns: ['latency_s', 'answers_percent'] }),
  };
  return [plot, tailPlot(plot, `${name}: tail of latency`)];
}

/** The distribution of the numbers that a measure has found in an output. */
function numbersPlots({ variables, points, measure }: Plotted): Plot[] {
  const { name, unit } = measure;
  const found = points.map(({ rows }) =>
    rows.flatMap((row) =>
      row.measures.flatMap((each) => (each.name === name && each.unit === unit ? (each.distribution ?? []) : [])),
    ),
  );
  const runs = found.map((own) =>
    own.map(({ count, shares, tail }) => ({ answered: count, shares: withTail(shares, tail) })),
  );
  const columns = [unit ? `value_${unit}` : 'value', 'numbers_percent'];
  const { x, y, ...rest } = cumulative(variables, points, name, runs, { noun: 'number', columns });
  const plot = {
    ...rest,
    title: `${labelOfMeasure(measure)}: distribution`,
    x: { ...x, label: 'value', unit },
    y: { ...y, label: 'numbers up to that value' },
  };
  return [plot, tailPlot(plot, `${labelOfMeasure(measure)}: tail`)];
}

/** A rising line for each point, with the footnotes of the measure `name`. */
function cumulative(
  variables: readonly string[],
  points: readonly SweepPoint[],
  name: string,
  runs: readonly (readonly Pick<Distribution, 'answered' | 'shares'>[])[],
  { noun, columns }: { readonly noun: string; readonly columns: readonly string[] },
): Omit<Plot, 'title'> {
  const shares = runs.map(pooled);
  const counts = runs.map((own) => own.reduce((sum, { answered }) => sum + answered, 0));
  const seeds = seedCount(points);
  const { notes, marks } = footnotes(points, name);
  const values = shares.flat().map(([value]) => value);
  const rows = points.flatMap((point, place) => {
    const head = variables.map((each) => point.variables[each]);
    const text = noteTexts(point.rows, name).join('; ');
    const samples = shares[place]!.length > 0 ? shares[place]! : [['', '']];
    return samples.map((sample, rank) => [...head, ...sample, rank === 0 ? text : '']);
  });
  return {
    subtitle: countText(counts, noun, 'line') + (seeds > 1 ? `, of ${seeds} seeds together` : ''),
    x: latencyAxis(Math.min(...values), Math.max(...values)),
    y: SHARE_AXIS,
    lines: points.map((point, place) => ({
      name: markedName(variables, point, marks[place]!, name),
      shape: 'steps',
      samples: counts[place]!,
      points: [...shares[place]!.slice(0, 1).map(([least]): Point => [least, 0]), ...shares[place]!],
    })),
    notes,
    csv: csvText([...variables, ...columns, 'notes'], rows),
  };
}

/** The letters come first, since a long name is cut at its end. */
function markedName(names: readonly string[], point: SweepPoint, letters: string, measure: string): string {
  const name = lineName(names, point.variables);
  const failed = name && failedCount(measurementsIn(point.rows, measure));
  return `${letters && `[${letters}] `}${name}${failed ? ` (${failed} failed)` : ''}`;
}

const seedCount = (points: readonly SweepPoint[]): number =>
  points.reduce((most, { rows }) => Math.max(most, rows.length), 0);

/** No plot has more lines than there are colours. */
function split<T>(lines: readonly T[]): T[][] {
  const parts = Array.from({ length: Math.ceil(lines.length / LINE_COLOURS.length) }, (): T[] => []);
  for (const [place, line] of lines.entries()) parts[Math.floor((place * parts.length) / lines.length)]!.push(line);
  return parts;
}
