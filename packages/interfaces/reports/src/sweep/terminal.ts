// A sweep in the terminal: a row for each point, and below the table why runs failed or measures are missing.

import { type CaveatGroup, mergeCaveats } from '@netreel/views';
import {
  SAME_SEEDS,
  type SweepPoint,
  type SweepResults,
  type SweepRow,
  assignments,
  decidedReasonOf,
  measurementOf,
  passedCountIn,
  sameInAllSeeds,
} from '@netreel/requests';
import { columns } from '../table.js';
import { caveatLines } from '../caveats.js';
import { failedCount, figureText, intervalText, labelOfMeasure } from '../measure-notes.js';
import { markOf } from '../outcome.js';

const NOTES_MAX = 10;
const NAMED_POINTS_MAX = 4;

export function sweepLines({ variables, measures, points, unfinished }: SweepResults): string[] {
  const numbers = measures.filter(({ isSeries }) => !isSeries);
  const series = measures.filter(({ isSeries }) => isSeries).map(({ name }) => name);
  const hasSeeds = points.some(({ rows }) => rows.length > 1);
  const hasFailures = points.some(({ rows }) => numbers.some(({ name }) => failedIn(rows, name) !== undefined));
  const table = columns([
    [...variables, ...numbers.map(labelOfMeasure), 'passed', hasSeeds ? 'a run' : 'run'],
    ...points.map((point) => {
      const { rows } = point;
      const others = rows.filter(({ verdict }) => verdict !== 'held');
      const warning = rows.some(({ caveats }) => caveats.length > 0) ? '!' : '';
      const mark = markOf(others.length === 0) + warning;
      return [
        ...variables.map((name) => point.variables[name]!),
        ...numbers.map(({ name, unit }) => cellOf(point, name, unit)),
        `${mark}${hasSeeds ? ` ${passedCountIn(rows)}/${rows.length}` : ''}`,
        (others[0] ?? rows.find(({ undecided }) => undecided) ?? rows[0]!).run ?? '',
      ];
    }),
  ]);
  return [
    table,
    ...legendLines(points, hasSeeds),
    ...sameSeedLines(points),
    ...(hasFailures ? ['A latency leaves out the failed requests. Both counts cover all seeds.'] : []),
    ...(series.length > 0 ? [`--html plots the series ${series.join(', ')}, and --series-csv saves them.`] : []),
    ...noteLines(points.flatMap(({ rows }) => rows)),
    ...(unfinished > 0 ? [`! interrupted; ${unfinished} of the runs did not finish`] : []),
    ...pointCaveatLines(points),
  ];
}

function legendLines(points: readonly SweepPoint[], hasSeeds: boolean): string[] {
  const spreads = points.flatMap((point) => [...point.spreads.values()]);
  const hasIntervals = spreads.some(({ interval, median }) => intervalText(interval, median, '') !== undefined);
  const clauses = [
    ...(hasSeeds && spreads.length > 0 ? ['A figure is the median over the seeds.'] : []),
    ...(hasIntervals ? ['A range is a 95 % confidence interval.'] : []),
    ...(spreads.some(({ samples }) => samples !== undefined) ? ['n counts the samples.'] : []),
  ];
  return clauses.length === 0 ? [] : [clauses.join(' ')];
}

/** One line for all measures that are the same at the same points. */
function sameSeedLines(points: readonly SweepPoint[]): string[] {
  const byPlace = new Map<string, string[]>();
  for (const name of new Set(points.flatMap(sameInAllSeeds))) {
    const at = points.filter(({ spreads }) => spreads.get(name)?.isSameInAllSeeds);
    const where =
      at.length === points.length ? '' : ` at ${namedPoints(at.map(({ variables }) => assignments(variables)))}`;
    byPlace.set(where, [...(byPlace.get(where) ?? []), name]);
  }
  return [...byPlace].slice(0, NOTES_MAX).map(([where, names]) => `For ${names.join(', ')}${where}, ${SAME_SEEDS}.`);
}

function namedPoints(all: readonly string[]): string {
  const more = all.length > NAMED_POINTS_MAX ? ` and ${all.length - NAMED_POINTS_MAX} more` : '';
  return all.slice(0, NAMED_POINTS_MAX).join(', ') + more;
}

const failedIn = (rows: readonly SweepRow[], name: string): string | undefined =>
  failedCount(rows.flatMap((row) => measurementOf(row, name) ?? []));

/** The caveats of all points come first. The others stand under the points that have them. */
function pointCaveatLines(points: readonly SweepPoint[]): string[] {
  const finished = points.filter(({ rows }) => rows.some(({ verdict }) => verdict !== 'error'));
  const caveats = new Map<string, { readonly groups: CaveatGroup[]; readonly at: string[] }>();
  for (const { rows, variables } of finished) {
    for (const caveat of mergeCaveats(rows.flatMap((row) => row.caveats))) {
      if (!caveats.has(caveat.detail)) caveats.set(caveat.detail, { groups: [], at: [] });
      caveats.get(caveat.detail)!.groups.push(caveat);
      caveats.get(caveat.detail)!.at.push(assignments(variables));
    }
  }
  const byPoints = new Map<string, CaveatGroup[]>([['', []]]);
  for (const { groups, at } of caveats.values()) {
    const where = at.length === finished.length ? '' : namedPoints(at);
    byPoints.set(where, (byPoints.get(where) ?? []).concat(groups));
  }
  const blocks = [...byPoints].map(([where, groups]) =>
    caveatLines(mergeCaveats(groups)).map((line, place) =>
      place === 0 && where !== '' ? `! At ${where}, the result does not cover:` : line,
    ),
  );
  const more = blocks.length - NOTES_MAX;
  return [...blocks.slice(0, NOTES_MAX).flat(), ...(more > 0 ? ['! --csv lists the caveats of further points'] : [])];
}

function cellOf({ rows, spreads }: SweepPoint, name: string, unit: string): string {
  const spread = spreads.get(name);
  if (spread === undefined) return 'missing';
  const interval = intervalText(spread.interval, spread.median, unit);
  const failed = failedIn(rows, name);
  const remarks = [
    ...(interval === undefined ? [] : [interval]),
    ...(spread.samples === undefined ? [] : [`n=${spread.samples}`]),
    ...(spread.count < rows.length ? [`${rows.length - spread.count} missing`] : []),
    ...(failed === undefined ? [] : [`${failed} failed`]),
  ];
  const figure = figureText(spread.median, unit, spread.isLowerBound);
  return remarks.length === 0 ? figure : `${figure} (${remarks.join(', ')})`;
}

/** Notes that differ only in their numbers are printed once. */
function noteLines(rows: readonly SweepRow[]): string[] {
  const notes = new Map<string, { readonly head: string; readonly text: string; count: number }>();
  const add = (mark: string, { variables, seed }: SweepRow, name: string, reason: string): void => {
    const key = `${mark}${name}${reason.replace(/[\d.]+/g, '')}`;
    const head = `${mark} ${assignments({ ...variables, seed: String(seed) })}`;
    if (!notes.has(key)) notes.set(key, { head, text: name + reason, count: 0 });
    notes.get(key)!.count++;
  };
  for (const row of rows) {
    const reason = decidedReasonOf(row);
    if (reason !== undefined) add('✗', row, '', reason);
  }
  for (const row of rows) if (row.undecided !== undefined) add('?', row, '', row.undecided);
  for (const row of rows) {
    for (const { name, missing } of row.measures)
      if (missing !== undefined) add('?', row, `${name} is missing: `, missing);
  }
  const lines = [...notes.values()].map(
    ({ head, text, count }) => `${head}: ${text}${count > 1 ? ` (and ${count - 1} more like it)` : ''}`,
  );
  const more = lines.length - NOTES_MAX;
  return [...lines.slice(0, NOTES_MAX), ...(more > 0 ? [`  and ${more} more, which --csv lists`] : [])];
}
