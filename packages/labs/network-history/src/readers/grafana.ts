// The CSV that Grafana exports from a panel: one column for each series, or one row for each value.

import type { NetworkHistory } from '@netreel/host';
import { readDuration, readShare } from '@netreel/text';
import { type Row, Table, TableError, type Text } from '../table.js';
import type { Values } from '../values.js';
import { Account, USED, unread } from './account.js';
import { type Labels, type Metric, isFigure, isMetricName } from './metric-readings.js';
import { TARGET_LABELS, metricsHistory } from './metrics.js';
import { labelsIn } from './prometheus.js';
import { SAMPLES_MAX, tooManySamples } from './samples.js';
import { type RowClock, SET_BACK, lostProbes, readRows, rowClock } from './table-rows.js';
import { isOwnHeading, timeColumnsOf, isTimeHeading } from './table.js';

const ADVICE = 'give the panel a unit, and download its CSV under Inspect > Data with "Formatted data"';
const NO_VALUE = /^(?:|null|undefined|nan|-|n\/a|no data)$/i;
const NUMBER = /^-?\d+(?:\.\d+)?(?:e[-+]?\d+)?$/i;
/** A unit at the end of a heading. */
const BRACKETS = / ?[([](m?s|us|%)[)\]]$/;
const VALUE_HEADING = /^_?value(?: #\w+)?$/i;
/** Of the blackbox exporter's probes. */
const PHASE = /^(?:resolve|setup|connect|tls|processing|transfer)$/;
/** So many rows show which columns hold words. */
const TOP_ROWS = 10_000;
/** Columns name the series if there are at most so many times for each row. */
const SHARED_TIMES_MAX = 0.6;
/** A number, a time or a share, and no address. */
const FIGURE = /^(?!\d+(?:\.\d+){3}$)[-+]?[\d.,' ]+(?:e[-+]?\d+)? ?(?:[mnu]?s|%)?$/i;

interface Columns {
  readonly naming: number[];
  readonly measured: { readonly place: number; readonly isTime: boolean }[];
  readonly unknown: number[];
}

type Name = Pick<Metric, 'name' | 'labels'>;

interface Series extends Metric {
  readonly timesMs: number[];
  readonly values: number[];
  readonly endsMs: [number, number];
  unit?: Metric['unit'];
}

/** Undefined if the text has no column of dates, or the columns of a history's own table. Throws a TableError. */
export function readGrafana(text: Text, values?: Values): NetworkHistory | undefined {
  const table = Table.read(text, isTimeHeading, 1);
  const first = table && !table.header.cells.some(isOwnHeading) ? firstRowOf(table) : undefined;
  const clock = first && rowClock(table!, first, ...timeColumnsOf(table!)!);
  if (table === undefined || clock === undefined) return undefined;
  const account = new Account(ADVICE);
  const headings = table.header.cells;
  const { naming, measured, unknown } = columnsOf(table, clock, values);
  const failedLines: number[] = [];
  const adders = measured.map(({ place, isTime }) => cellAdder(table, place, isTime ? failedLines : undefined));
  const all = new Map<string, Series[]>();
  let count = 0;
  readRows(table, account, (row) => {
    if ((count += measured.length) > SAMPLES_MAX) throw tooManySamples();
    if (row.cells.length === 1) return unread('it is cut off');
    const key = naming.map((place) => row.cells[place]).join('\n');
    const ms = (clock.firstMs ?? 0) + clock.read(row, !all.has(key)) / 1e6;
    if (!all.has(key)) {
      const labels = Object.fromEntries(naming.map((at) => [headings[at]!.toLowerCase(), row.cells[at] ?? '']));
      const seriesOf = (heading: string): Series => ({
        ...(naming.length > 0 ? nameInCells(labels, heading) : nameIn(heading)),
        place: labels['__name__'] ?? `"${heading.replace(/(?<=\{).*/, '…}')}"`,
        timesMs: [],
        values: [],
        endsMs: [ms, ms],
      });
      all.set(
        key,
        measured.map(({ place }) => seriesOf(headings[place]!)),
      );
    }
    const problems = all.get(key)!.map((series, column) => adders[column]!(series, row, ms));
    const problem = problems.find((each) => each !== undefined);
    return problem === undefined ? USED : unread(problem);
  });
  const metrics = [...all.values()].flat().map((series) => inOrder(series, account));
  for (const place of unknown) {
    const problem = headings[place] === '' ? 'it has no heading' : 'it holds neither times nor shares';
    const none = { name: '', labels: { column: `${place}` }, timesMs: [], values: [], endsMs: [0, 0] } as const;
    metrics.push({ ...none, place: headings[place] ? `"${headings[place]}"` : `column ${place + 1}`, problem });
  }
  const caveats = failedLines.length > 0 ? [lostProbes(failedLines.length, failedLines[0]!)] : [];
  const [isDated, notes] = [clock.firstMs !== undefined, clock.wasSetBack ? [SET_BACK] : []];
  const part = naming.length > 0 ? 'series' : 'column';
  return metricsHistory({ format: 'Grafana', isDated, account, part, values, notes, caveats }, metrics);
}

/** A sentence may look like a header, but the next one does not fit it. */
function firstRowOf(table: Table): Row | undefined {
  try {
    const [first] = table.eachRow();
    return first;
  } catch (error) {
    if (error instanceof TableError) return undefined;
    throw error;
  }
}

/** Words name the series of their row if rows share a time, or if their heading says so. Others are not understood. */
function columnsOf(table: Table, clock: RowClock, values: Values | undefined): Columns {
  const headings = table.header.cells;
  const rows = [...table.anyRows().take(TOP_ROWS)];
  const cellsIn = (place: number): string[] =>
    rows.map((row) => row.cells[place] ?? '').filter((cell) => !NO_VALUE.test(cell));
  // A first column without a heading numbers the rows.
  const others = [...headings.keys()].filter(
    (place) => !clock.places.includes(place) && (headings[place] !== '' || (place > 0 && cellsIn(place).length > 0)),
  );
  const isLong = others.some((place) => VALUE_HEADING.test(headings[place]!));
  const times = new Set(rows.map(({ cells }) => clock.places.map((place) => cells[place]).join()));
  const columns: Columns = { naming: [], measured: [], unknown: [] };
  for (const place of others) {
    const [heading, cells] = [headings[place]!, cellsIn(place)];
    const isWorded = cells.length > 0 && !cells.some((cell) => FIGURE.test(cell));
    const isNaming = times.size <= SHARED_TIMES_MAX * rows.length || TARGET_LABELS.includes(heading.toLowerCase());
    const isTime =
      /s[)\]]$/.test(BRACKETS.exec(heading)?.[0] ?? '')
      || cells.some((cell) => FIGURE.test(cell) && cell.endsWith('s'))
      || (values?.startsWith('rtt') === true && !cells.some((cell) => cell.endsWith('%')));
    if (isLong ? !VALUE_HEADING.test(heading) : isWorded && isNaming) columns.naming.push(place);
    else if (isWorded || heading === '') columns.unknown.push(place);
    else columns.measured.push({ place, isTime });
  }
  return columns;
}

/**
 * The adder returns why a cell cannot be used, or throws a TableError. In a column of times, a word is a probe that
 * has failed, and `failedLines` gets its line.
 */
function cellAdder(
  table: Table,
  place: number,
  failedLines?: number[],
): (series: Series, row: Row, ms: number) => string | undefined {
  const [, stated = ''] = BRACKETS.exec(table.header.cells[place]!) ?? [];
  const read = { ns: table.quantities(place, stated, readDuration), ppm: table.quantities(place, stated, readShare) };
  const units = new Map<string, Metric['unit']>();
  return (series, row, ms) => {
    const { endsMs } = series;
    [endsMs[0], endsMs[1]] = [Math.min(endsMs[0], ms), Math.max(endsMs[1], ms)];
    const written = row.cells[place] ?? '';
    if (NO_VALUE.test(written)) return undefined;
    const isFailed = failedLines !== undefined && !/\d/.test(written);
    if (isFailed) failedLines.push(row.line);
    const cell = isFailed ? '0' : written;
    const word = /[a-z%]*$/i.exec(cell)![0] || stated;
    if (!units.has(word))
      units.set(word, word === '%' ? 'ppm' : typeof readDuration(`1${word}`) === 'number' ? 'ns' : undefined);
    const unit = units.get(word);
    const plain = cell.replace(/^(\d+),(\d{1,2}|\d{4,})$|^(0),(\d+)$/, '$1$3.$2$4');
    if (unit === undefined && !NUMBER.test(plain)) return `${series.place} has no number there`;
    const value = unit === undefined || isFailed ? Number(plain) : read[unit](row);
    if (value !== 0 && series.unit !== unit && series.values.some((earlier) => earlier !== 0))
      return `${series.place} has another kind of unit than above`;
    series.unit ??= unit;
    series.timesMs.push(ms);
    series.values.push(value);
    return undefined;
  };
}

/** Of `name{label="value"}`, or of a legend: some words may say what is measured, and the rest names the target. */
function nameIn(heading: string): Name {
  const { __name__: name = '', ...labels } = (heading.endsWith('}') && labelsIn(heading)) || {};
  if (name !== '' || Object.keys(labels).length > 0) return { name, labels };
  const words = heading.replace(BRACKETS, '').split(/:? (?:[-–|] )?/);
  const phase = words.find((word) => PHASE.test(word));
  const [names, targets]: [string[], string[]] = [[], []];
  for (const word of words.filter((each) => each !== phase && !VALUE_HEADING.test(each))) {
    const parts = isMetricName(word) ? [word] : word.replace(/^\((.*)\)$/, '$1').split('_');
    const isName = (part: string): boolean => isFigure(part) || (part === word && isMetricName(word));
    names.push(...parts.filter(isName));
    targets.push(parts.filter((part) => !isName(part)).join('_'));
  }
  const target = targets.filter(Boolean).join(' ');
  return { name: names.join('_').toLowerCase(), labels: { ...(target && { target }), ...(phase && { phase }) } };
}

/** The cells of a row name its target, and the heading may say what is measured. */
function nameInCells({ __name__: name, metric, series, ...labels }: Labels, heading: string): Name {
  const named = nameIn(metric ?? series ?? '');
  const {
    name: figure,
    labels: { target: type, ...more },
  } = nameIn(heading);
  return {
    name: name ?? (named.name || figure),
    labels: { ...labels, ...named.labels, ...more, ...(type && { type }) },
  };
}

/** A sample that comes again, as where two exports overlap, counts once. */
function inOrder(series: Series, account: Account): Metric {
  const { timesMs, values, place } = series;
  const order = [...timesMs.keys()].sort((one, other) => timesMs[one]! - timesMs[other]!);
  const kept = order.filter((at, rank) => {
    const before = order[rank - 1]!;
    const isAgain = timesMs[at] === timesMs[before];
    const isOther = isAgain && values[at] !== values[before];
    account.count('sample', isOther ? unread('its time comes twice; export seconds, in UTC') : USED, place);
    return !isAgain;
  });
  return { ...series, timesMs: kept.map((at) => timesMs[at]!), values: kept.map((at) => values[at]!) };
}
