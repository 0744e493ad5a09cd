// Runs and their series as CSV (RFC 4180), with plain numbers in base units.

import { type Measurement, summariseCaveats } from '@netreel/views';
import { type SweepRow, decidedReasonOf, measurementOf, pointsOf, sameInAllSeeds } from '@netreel/requests';
import { AT_LEAST } from '../measure-notes.js';
import { describeWay } from '../way-lines.js';
import { noteTexts } from './notes.js';

export type CsvRow = SweepRow & { readonly file?: string };
type Cell = string | number | undefined;
type Column = readonly [name: string, cellOf: (row: CsvRow) => Cell];

const UNIT_NAMES: ReadonlyMap<string, string> = new Map([
  ['B', 'bytes'],
  ['bit/s', 'bit_per_s'],
  ['1/s', 'per_s'],
  ['%', 'percent'],
]);

/** The busiest ones. A spreadsheet's cell holds 32,767 characters. */
const WAYS_MAX = 100;
const PLAIN = new Intl.NumberFormat('en', { useGrouping: false, maximumFractionDigits: 20 });

export function runsCsv(rows: readonly CsvRow[]): string {
  const columns: Column[] = [
    ...pointColumns(rows),
    ['seed', (row) => row.seed],
    ...measureColumns(rows.flatMap(({ measures }) => measures)),
    ['verdict', (row) => row.verdict],
    ['reason', reasonOf],
    ['caveats', (row) => summariseCaveats(row.caveats).join('; ')],
    ['run', (row) => row.run],
  ];
  if (rows.some(({ ways }) => ways))
    columns.push(['ways', (row) => row.ways?.slice(0, WAYS_MAX).map(describeWay).join('; ')]);
  columns.push(...certaintyColumns(rows.flatMap(({ measures }) => measures)));
  const same = new Map(pointsOf(rows).flatMap((point) => point.rows.map((row) => [row, sameInAllSeeds(point)])));
  if ([...same.values()].some((names) => names.length > 0))
    columns.push(['same_in_all_seeds', (row) => same.get(row)!.join('; ')]);
  columns.push(...boundColumns(rows));
  return csvText(
    columns.map(([name]) => name),
    rows.map((row) => columns.map(([, cellOf]) => cellOf(row))),
  );
}

/** A row for each value of each series, or of the named one. The first row of a series has its notes. */
export function seriesCsv(rows: readonly CsvRow[], only?: string): string {
  const columns = pointColumns(rows);
  const found = rows.flatMap(({ measures }) => measures.flatMap(({ name, series }) => (series ? name : [])));
  const names = new Set(only === undefined ? found : [only]);
  const lines = rows.flatMap((row) =>
    [...names].flatMap((name) => {
      const measurement = measurementOf(row, name);
      if (measurement === undefined && row.verdict !== 'error') return [];
      const { series = [], unit } = measurement ?? {};
      const head = [...columns.map(([, cellOf]) => cellOf(row)), row.seed, name];
      const notes = noteTexts([row], name).join('; ');
      if (series.length === 0) return [[...head, '', '', unit, notes]];
      return series.map((sample, place) => [...head, ...sample, unit, place === 0 ? notes : '']);
    }),
  );
  return csvText([...columns.map(([name]) => name), 'seed', 'measure', 'time_s', 'value', 'unit', 'notes'], lines);
}

export function pointColumns(rows: readonly CsvRow[]): Column[] {
  const variables = new Set(rows.flatMap((row) => Object.keys(row.variables)));
  return [
    ...(rows.some(({ file }) => file !== rows[0]!.file) ? [['file', (row: CsvRow) => row.file] as const] : []),
    ...[...variables].map((name): Column => [name, (row) => row.variables[name]]),
  ];
}

export const columnName = (name: string, unit: string): string =>
  unit === '' ? name : `${name}_${UNIT_NAMES.get(unit) ?? unit}`;

export function csvText(heads: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const names = heads.map((name, place) => (heads.indexOf(name) < place ? `${name}_2` : name));
  const text = [names, ...rows].map((cells) => `${csvCells(cells)}\n`).join('');
  return needsByteOrderMark(text) ? BYTE_ORDER_MARK + text : text;
}

export const csvCells = (cells: readonly Cell[]): string => cells.map(written).join(',');

export const BYTE_ORDER_MARK = '\uFEFF';

/** Without a byte order mark, Excel reads the machine's code page. */
export const needsByteOrderMark = (text: string): boolean => /\P{ASCII}/u.test(text);

/** Equal names with other units, as two files may have, get a column each. A series gets none. */
function measureColumns(all: readonly Measurement[]): Column[] {
  const found = new Set(all.filter(({ missing }) => missing === undefined).map(({ name }) => name));
  const order = [...new Set(all.map(({ name }) => name))];
  const kinds = new Map(
    all
      .filter(({ name, value }) => value !== undefined || !found.has(name))
      .map((each) => [`${each.name}\n${each.unit}`, each]),
  );
  const measures = [...kinds.values()].sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
  return measures.flatMap(({ name, unit, leftOut }): Column[] => {
    const of = (row: CsvRow) => row.measures.find((each) => each.name === name && each.unit === unit);
    const value: Column = [columnName(name, unit), (row) => of(row)?.value];
    return leftOut === undefined ? [value] : [value, [`left_out_of_${name}`, (row) => of(row)?.leftOut]];
  });
}

/** They come last, so that a script can count the other columns. */
function certaintyColumns(all: readonly Measurement[]): Column[] {
  const sampled = all.filter(({ samples }) => samples !== undefined);
  const kinds = new Map(sampled.map((each) => [`${each.name}\n${each.unit}`, each]));
  return [...kinds.values()].flatMap(({ name, unit, interval }): Column[] => {
    const of = (row: CsvRow) => row.measures.find((each) => each.name === name && each.unit === unit);
    const ends = (interval ? ['low', 'high'] : []).map((end, side): Column => [
      columnName(`${end}_of_${name}`, unit),
      (row) => of(row)?.interval?.[side] ?? undefined,
    ]);
    return [[`samples_of_${name}`, (row) => of(row)?.samples], ...ends];
  });
}

/** The mark has a column of its own, so that the value's column stays numeric. */
function boundColumns(rows: readonly CsvRow[]): Column[] {
  const names = rows.flatMap(({ measures }) => measures.flatMap((each) => (each.isLowerBound ? each.name : [])));
  return [...new Set(names)].map((name) => [
    `bound_of_${name}`,
    (row) => measurementOf(row, name)?.isLowerBound && AT_LEAST,
  ]);
}

const reasonOf = (row: CsvRow): string =>
  [
    decidedReasonOf(row),
    row.undecided,
    ...row.measures.map(({ name, missing }) => missing && `${name} is missing: ${missing}`),
  ]
    .filter(Boolean)
    .join('; ');

/** An apostrophe keeps a spreadsheet from taking a text for a formula. */
function written(cell: Cell = ''): string {
  if (typeof cell === 'number') return Number.isNaN(cell) ? '' : PLAIN.format(cell);
  const line = cell.replace(/\p{Cc}+/gu, ' ');
  const text = /^\s*[=+\-@]/.test(line) && !/^-\d+(\.\d+)?$/.test(line) ? `'${line}` : line;
  return /[",;]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
