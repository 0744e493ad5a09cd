// The CSV that Grafana exports from a panel: one column for each series, or one row for each value.

import type { NetworkHistory } from '@netreel/host';
import { type Row, Table, TableError, type Text, headingOf } from '../../links/table.js';
import { readDuration, readShare } from '../../spelling.js';
import { clockColumn } from './clock-times.js';
import { type Labels, type Metric, metricsHistory } from './metrics.js';
import { SAMPLES_MAX, tooManySamples } from './samples.js';
import { isOwnHeading, isTimeHeading } from './table.js';

const ADVICE = 'give the panel a unit, and download its CSV under Inspect > Data with "Formatted data"';
const NO_VALUE = /^(?:|null|undefined|nan|-|n\/a|no data)$/i;
const NUMBER = /^-?\d+(?:\.\d+)?(?:e[-+]?\d+)?$/i;
/** A unit at the end of a heading. */
const BRACKETS = / ?[([](m?s|us|%)[)\]]$/;
const VALUE_HEADING = /^_?value(?: #\w+)?$/i;

interface Series extends Metric {
  readonly timesMs: number[];
  readonly values: number[];
  unit?: Metric['unit'];
  /** Its first cell that has neither a number, nor a time, nor a share. */
  other?: { readonly cell: string; readonly line: number };
}

/** Undefined if the text has no column of dates, or the columns of a history's own table. Throws a TableError. */
export function readGrafana(text: Text): NetworkHistory | undefined {
  const table = Table.read(text, isTimeHeading, 1);
  const first = table && !table.header.cells.some(isOwnHeading) ? firstRowOf(table) : undefined;
  if (table === undefined || first === undefined) return undefined;
  const headings = table.header.cells;
  const time = headings.findIndex(isTimeHeading);
  const clock = clockColumn(first.cells[time] ?? '', headingOf(headings[time]!).unit, function* () {
    for (const { cells } of table.eachRow()) yield cells[time] ?? '';
  });
  if (clock === undefined) return undefined;
  const others = [...headings.keys()].filter((place) => place !== time && headings[place] !== '');
  // In the long form, the other columns name the series.
  const values = others.filter((place) => VALUE_HEADING.test(headings[place]!));
  const naming = values.length > 0 ? others.filter((place) => !values.includes(place)) : [];
  const columns = (values.length > 0 ? values : others).map((place) => ({ place, add: cellReader(table, place) }));
  const all = new Map<string, Series[]>();
  let count = 0;
  for (const row of table.eachRow()) {
    if ((count += columns.length) > SAMPLES_MAX) throw tooManySamples(row.line);
    const ms = (clock.firstMs ?? 0) + clock.read(row.cells[time] ?? '', row.line) / 1e6;
    const key = naming.map((place) => row.cells[place]).join('\n');
    if (!all.has(key)) {
      const labels = Object.fromEntries(naming.map((place) => [headings[place]!, row.cells[place] ?? '']));
      const nameOf = (place: number) => (values.length > 0 ? nameInCells(labels) : nameIn(headings[place]!));
      all.set(
        key,
        columns.map(({ place }) => ({ ...nameOf(place), timesMs: [], values: [] })),
      );
    }
    all.get(key)!.forEach((series, column) => columns[column]!.add(series, row, ms));
  }
  const metrics = [...all.values()].flat().map(inOrder);
  return metricsHistory({ format: 'Grafana', isDated: clock.firstMs !== undefined, advice: ADVICE }, metrics);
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

function cellReader(table: Table, place: number): (series: Series, row: Row, ms: number) => void {
  const [, stated = ''] = BRACKETS.exec(table.header.cells[place]!) ?? [];
  const read = { ns: table.quantities(place, stated, readDuration), ppm: table.quantities(place, stated, readShare) };
  const units = new Map<string, Metric['unit']>();
  return (series, row, ms) => {
    const cell = row.cells[place] ?? '';
    if (NO_VALUE.test(cell)) return;
    const word = /[a-z%]*$/i.exec(cell)![0] || stated;
    if (!units.has(word))
      units.set(word, word === '%' ? 'ppm' : typeof readDuration(`1${word}`) === 'number' ? 'ns' : undefined);
    const unit = units.get(word);
    const plain = cell.replace(/^(\d+),(\d{1,2}|\d{4,})$|^(0),(\d+)$/, '$1$3.$2$4');
    if (unit === undefined && !NUMBER.test(plain)) {
      series.other ??= { cell, line: row.line };
      return;
    }
    const value = unit === undefined ? Number(plain) : read[unit](row);
    if (value !== 0 && series.unit !== unit && series.values.some((earlier) => earlier !== 0))
      throw new TableError(`${JSON.stringify(cell)} has another kind of unit than the cells above it`, row.line);
    series.unit ??= unit;
    series.timesMs.push(ms);
    series.values.push(value);
  };
}

/** Of `name{label="value"}`, or of a legend in which any word may name the metric and the rest names the target. */
function nameIn(heading: string): { name: string; labels: Labels } {
  const [, before, inside] = /^([\w:]*) ?\{(.*)\}$/.exec(heading) ?? [];
  if (inside !== undefined) {
    const pairs = [...inside.matchAll(/([\w.]+)[=:] ?(?:"([^"]*)"|([^,]*))/g)];
    const { __name__: name = before!, ...labels } = Object.fromEntries(pairs.map(([, key, a, b]) => [key!, a ?? b!]));
    return { name, labels };
  }
  const words = heading.replace(BRACKETS, '').split(/:? (?:[-–|] )?/);
  const isName = (word: string): boolean => /^(?:[a-z]+(?:[_:][a-z]\w*)+|up|loss|packet|rtt|ping|latency)$/i.test(word);
  const target = words.filter((word) => !isName(word)).join(' ');
  return { name: words.filter(isName).join('_').toLowerCase(), labels: target === '' ? {} : { target } };
}

function nameInCells({ __name__: name, ...labels }: Labels): { name: string; labels: Labels } {
  const entries = Object.entries(labels);
  const legend = entries.find(([heading]) => /^(?:metric|series)$/i.test(heading));
  if (name !== undefined || legend === undefined) return { name: name ?? '', labels };
  const named = nameIn(legend[1]);
  return {
    name: named.name,
    labels: { ...Object.fromEntries(entries.filter((each) => each !== legend)), ...named.labels },
  };
}

function inOrder(series: Series): Metric {
  const { timesMs, values, other } = series;
  if (other !== undefined && values.length > 0)
    throw new TableError(
      `expected a value like the others of its series, not ${JSON.stringify(other.cell)}`,
      other.line,
    );
  const order = [...timesMs.keys()].sort((one, other) => timesMs[one]! - timesMs[other]!);
  return { ...series, timesMs: order.map((place) => timesMs[place]!), values: order.map((place) => values[place]!) };
}
