// Measures that share a plot are drawn as one measure, with a further variable that says which of them a line shows.

import type { Variables } from '@netreel/scenario';
import { caveatsOfMeasure } from '@netreel/views';
import { type SweepPoint, type SweepResults, type SweptMeasure, measurementOf } from '@netreel/requests';
import { labelOfMeasure } from '../measure-notes.js';

/** No variable of a scenario has a space in its name. */
export const PLOTTED_MEASURE = 'plotted measure';

export const lineName = (names: readonly string[], variables: Variables): string =>
  names.map((name) => (name === PLOTTED_MEASURE ? variables[name]! : `${name} = ${variables[name]!}`)).join(', ');

/** What one plot shows. */
export interface Plotted extends Pick<SweepResults, 'variables' | 'points'> {
  readonly measure: SweptMeasure;
}

type Results = Pick<SweepResults, 'variables' | 'points' | 'measures'>;

/** The measures of each plot. Those whose outputs have named different units get a plot for each unit. */
export function plotGroups({ measures, points }: Results): SweptMeasure[][] {
  const isFound = ({ name }: SweptMeasure): boolean =>
    points.some(({ rows }) => rows.some((row) => row.measures.some((each) => each.name === name && !each.missing)));
  const groups = new Map<string, SweptMeasure[]>();
  for (const measure of measures) {
    const { name, plot } = measure;
    // A measure without any value may know neither its unit nor that it is a series.
    const { unit, isSeries } =
      [measure, ...measures].find((each) => plot && each.plot === plot && isFound(each)) ?? measure;
    const key = plot === undefined ? name : JSON.stringify([plot, unit, isSeries]);
    groups.set(key, [...(groups.get(key) ?? []), { ...measure, unit, isSeries }]);
  }
  return [...groups.values()];
}

export function plottedOf({ variables, points }: Results, group: readonly SweptMeasure[]): Plotted {
  const { plot, unit, isSeries } = group[0]!;
  if (plot === undefined || group.length === 1) {
    return { variables, points, measure: { ...group[0]!, ...(plot && { label: plot }) } };
  }
  const areLabelsDistinct = new Set(group.map(labelOfMeasure)).size === group.length;
  const pointOf = (point: SweepPoint, measure: SweptMeasure): SweepPoint => {
    const added = { [PLOTTED_MEASURE]: areLabelsDistinct ? labelOfMeasure(measure) : measure.name };
    const spread = point.spreads.get(measure.name);
    const rows = point.rows.map((row) => {
      const found = measurementOf(row, measure.name);
      const measures = found ? [{ ...found, name: plot }] : [];
      const caveats = caveatsOfMeasure(row.caveats, measure.name);
      return { ...row, variables: { ...row.variables, ...added }, measures, caveats, copyOf: row };
    });
    return { variables: { ...point.variables, ...added }, rows, spreads: new Map(spread && [[plot, spread]]) };
  };
  return {
    variables: [...variables, PLOTTED_MEASURE],
    points: points.flatMap((point) => group.map((measure) => pointOf(point, measure))),
    measure: { name: plot, plot, unit, isSeries },
  };
}

/** The measures whose numbers have a distribution. One stands for all statistics of the same numbers. */
export function distributedGroups(results: Results): SweptMeasure[][] {
  const rows = results.points.flatMap((point) => point.rows);
  const firsts = new Map<string, SweptMeasure>();
  for (const measure of results.measures) {
    const distributions = rows.map((row) => measurementOf(row, measure.name)?.distribution);
    const key = JSON.stringify([measure.plot, measure.unit, distributions]);
    if (distributions.some(Boolean) && !firsts.has(key)) firsts.set(key, measure);
  }
  return plotGroups({ ...results, measures: [...firsts.values()] });
}
