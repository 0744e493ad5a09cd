// A table of rate, delay and loss over time, for one path or many, and of the states of hosts and containers.

import type { Downtime, HistoryPath, NetworkHistory } from '@netreel/host';
import type { StepSeries } from '@netreel/sim';
import { type Row, Table, TableError, headingOf } from '../../links/table.js';
import { choices } from '../../similar.js';
import { type Spelled, readBandwidth, readDuration, readShare } from '../../spelling.js';
import { readClockTimes } from './clock-times.js';
import { DowntimeLog } from './downtime-log.js';
import { timingOf } from './timing.js';

const COLUMNS = {
  time: ['time', 't', 'at', 'timestamp', 'elapsed', 'seconds'],
  date: ['date', 'datetime', 'epoch', 'unix', 'ts'],
  bandwidth: ['rate', 'bandwidth', 'bw', 'bitrate', 'throughput', 'capacity'],
  latency: ['delay', 'latency'],
  rtt: ['rtt', 'ping'],
  loss: ['loss'],
  from: ['from'],
  to: ['to'],
  host: ['host'],
  container: ['container'],
  state: ['state'],
};
type Column = keyof typeof COLUMNS;

const STATES: Readonly<Record<string, Downtime['state'] | 'up'>> = {
  down: 'stopped',
  stopped: 'stopped',
  killed: 'killed',
  paused: 'paused',
  up: 'up',
};
/** States of the history itself. */
const BOUNDS = ['begin', 'end'];

export const EXPECTED_HEADER = 'expected a header with time and any of rate, delay, rtt, loss and state';

const columnOf = (cell: string): Column | undefined =>
  (Object.keys(COLUMNS) as Column[]).find((key) => COLUMNS[key].includes(headingOf(cell).name));

interface TimedRow extends Row {
  readonly atNs: number;
}

/** Undefined if the text has no such header. Throws a TableError. */
export function readHistoryTable(text: string): NetworkHistory | undefined {
  const table = Table.read(text, (cell) => columnOf(cell) !== undefined, 2);
  return table && new HistoryTable(table).read();
}

class HistoryTable {
  private readonly places = new Map<Column, number>();

  constructor(private readonly table: Table) {
    const { header, rows } = table;
    for (const [place, cell] of header.cells.entries()) {
      const column = columnOf(cell);
      const earlier = column && header.cells[this.places.get(column) ?? -1];
      if (earlier) throw new TableError(`both "${earlier}" and "${cell}" give the ${column}; keep one`, header.line);
      if (column !== undefined) this.places.set(column, place);
      // A column of numbers may be a misspelt one. Notes and unnamed row numbers are left out.
      else if (cell !== '' && /^[\d.,]+ ?[a-z%/]*$/i.test(rows[0]?.cells[place] ?? ''))
        throw new TableError(`column ${JSON.stringify(cell)} would have no effect; ${EXPECTED_HEADER}`, header.line);
    }
    if (rows.length === 0) throw new TableError('no row follows the header', header.line);
  }

  read(): NetworkHistory {
    const { rows, beganAtMs } = this.timedRows();
    const ending = rows.find((row) => this.cell(row, 'state') === 'end');
    const late = ending && rows.find((row) => row !== ending && row.atNs >= ending.atNs);
    if (late) throw new TableError('this row is not before the end', late.line);
    const groups = new Map<string, TimedRow[]>();
    for (const row of rows.filter((each) => this.stateOf(each) === '')) {
      const key = `${this.cell(row, 'from')}\n${this.cell(row, 'to')}`;
      (groups.get(key) ?? groups.set(key, []).get(key)!).push(row);
    }
    // Each path has its own pace, so the last rows of the longest give the length.
    const states = rows.filter((row) => this.stateOf(row) !== '').slice(-1);
    const lengthNs =
      ending?.atNs ?? [...groups.values(), states].reduce((ns, group) => Math.max(ns, group.length && endOf(group)), 0);
    const paths = [...groups.values()].map((group) => this.pathOf(group, lengthNs));
    const downtimes = this.downtimesOf(rows, lengthNs);
    return {
      format: 'table',
      ...(beganAtMs !== undefined && { beganAtMs }),
      lengthNs,
      paths,
      downtimes,
      notes: [],
      caveats: [],
    };
  }

  private cell({ cells }: Row, column: Column): string {
    return cells[this.places.get(column) ?? -1] ?? '';
  }

  /** In a row with figures, that column is a note. */
  private stateOf(row: Row): string {
    const state = this.cell(row, 'state').toLowerCase();
    const hasFigure = (['rtt', 'latency', 'loss', 'bandwidth'] as const).some((column) => this.cell(row, column));
    return hasFigure ? '' : state;
  }

  private quantity(row: Row, column: Column, read: (text: string) => Spelled): number {
    const place = this.places.get(column)!;
    const { name, unit } = headingOf(this.table.header.cells[place]!);
    return this.table.quantity(row, place, name === 'seconds' ? 's' : unit, read);
  }

  /** From the earliest on. */
  private timedRows(): { rows: TimedRow[]; beganAtMs: number | undefined } {
    const { header, rows } = this.table;
    const column = this.places.has('time') ? 'time' : 'date';
    if (!this.places.has(column)) throw new TableError(EXPECTED_HEADER, header.line);
    // A time of day may have its date in another column.
    const hasBoth = this.places.has('date') && /^\d\d?:/.test(this.cell(rows[0]!, 'time'));
    const cells = rows.map((row) => ({
      line: row.line,
      text: `${hasBoth ? `${this.cell(row, 'date')} ` : ''}${this.cell(row, column)}`,
    }));
    const clock = readClockTimes(cells, headingOf(header.cells[this.places.get(column)!]!).unit);
    const times = clock?.timesNs ?? rows.map((row) => this.quantity(row, column, readDuration));
    const isNewestFirst = clock !== undefined && times.at(-1)! < 0;
    // The rows of several paths may stand in turns or in blocks.
    const latest = new Map<string, number>();
    for (const [place, row] of rows.entries()) {
      const state = this.stateOf(row);
      const key = state === '' ? `${this.cell(row, 'from')}\n${this.cell(row, 'to')}` : `${place}`;
      const time = isNewestFirst ? -times[place]! : times[place]!;
      if (time <= (latest.get(key) ?? -Infinity))
        throw new TableError(
          `the time must be ${isNewestFirst ? 'earlier' : 'later'} than in the row before`,
          row.line,
        );
      latest.set(key, time);
    }
    const leastNs = times.reduce((least, ns) => Math.min(least, ns));
    const timed = rows.map((row, place) => ({ ...row, atNs: Math.round(times[place]! - leastNs) }));
    return {
      rows: (isNewestFirst ? timed.reverse() : timed).sort((one, other) => one.atNs - other.atNs),
      beganAtMs: clock?.firstMs === undefined ? undefined : clock.firstMs + leastNs / 1e6,
    };
  }

  private pathOf(rows: readonly TimedRow[], periodNs: number): HistoryPath {
    const seriesOf = (column: Column, read: (text: string) => Spelled): StepSeries | undefined => {
      // An empty cell keeps the value of the row before.
      const given = rows.filter((row) => this.cell(row, column) !== '');
      if (given.length === 0) return undefined;
      const timesNs = given.map(({ atNs }, step) => (step === 0 ? 0 : atNs));
      return { timesNs, periodNs, values: given.map((row) => this.quantity(row, column, read)) };
    };
    const [roundTrips, delays] = [seriesOf('rtt', readDuration), seriesOf('latency', readDuration)];
    const [lossPpm, bitsPerSecond] = [seriesOf('loss', readShare), seriesOf('bandwidth', readBandwidth)];
    const { line } = rows[0]!;
    if (roundTrips && delays) throw new TableError('both rtt and delay give the latency; keep one', line);
    const delayNs = roundTrips ?? delays;
    if ((delayNs ?? lossPpm ?? bitsPerSecond) === undefined)
      throw new TableError(EXPECTED_HEADER, this.table.header.line);
    if (bitsPerSecond?.values.every((value) => value === 0)) throw new TableError('the rate is always 0');
    return {
      from: this.cell(rows[0]!, 'from'),
      to: this.cell(rows[0]!, 'to'),
      isRoundTrip: roundTrips !== undefined,
      ...(delayNs && { delayNs }),
      ...(lossPpm && { lossPpm }),
      ...(bitsPerSecond && { bitsPerSecond }),
    };
  }

  private downtimesOf(rows: readonly TimedRow[], lengthNs: number): Downtime[] {
    const log = new DowntimeLog();
    for (const row of rows) {
      const [word, host, container] = [this.stateOf(row), this.cell(row, 'host'), this.cell(row, 'container')];
      if (word === '' || BOUNDS.includes(word)) continue;
      if (!Object.hasOwn(STATES, word))
        throw new TableError(
          `no state ${JSON.stringify(word)}; there are ${choices([...Object.keys(STATES), ...BOUNDS])}`,
          row.line,
        );
      if (host === '' && container === '') throw new TableError(`${word} needs a host or a container`, row.line);
      log.note(row.atNs, host, container, STATES[word]!);
    }
    return log.until(lengthNs);
  }
}

function endOf(rows: readonly TimedRow[]): number {
  const last = rows.slice(-2).map(({ atNs }) => atNs);
  return last[0]! + timingOf(last).periodNs;
}
