// A table of rate, delay and loss over time, for one path or many, and of the states of hosts and containers.

import type { Downtime, HistoryPath, NetworkHistory } from '@netreel/host';
import type { StepSeries } from '@netreel/sim';
import { type Spelled, choices, readBandwidth, readDuration, readShare } from '@netreel/text';
import { type Row, Table, TableError, type Text, headingOf } from '../table.js';
import { Account, USED, type Verdict, unread } from './account.js';
import { gapCaveats } from './gaps.js';
import { DowntimeLog } from './downtime-log.js';
import { SAMPLES_MAX, tooManySamples } from './samples.js';
import { loggedPath } from './table-log.js';
import { type RowClock, SET_BACK, lostProbes, readRows, rowClock } from './table-rows.js';
import { checkedLength, timingOf } from './timing.js';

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

const ADVICE = 'keep the columns of time, from, to, rate, delay, rtt, loss and state, and give figures their units';
const NUMBER = /^(?:\d[\d,]*(?:\.\d*)?(?:,\d+)?|\.\d+) ?[a-z%/]*$/i;
const NOTE_HEADING = /^(?:|(?:note|comment|remark)s?(?:_.*)?)$/i;

const columnOf = (cell: string): Column | undefined =>
  (Object.keys(COLUMNS) as Column[]).find((key) => COLUMNS[key].includes(headingOf(cell).name));

const FIGURES = { rtt: readDuration, latency: readDuration, loss: readShare, bandwidth: readBandwidth };
type Figure = keyof typeof FIGURES;

export const isTimeHeading = (cell: string): boolean => ['time', 'date'].includes(columnOf(cell) ?? '');

/** The column of times, and that of their dates if there is another. */
export function timeColumnsOf({ header }: Table): [time: number, date?: number] | undefined {
  const [time, date] = ['time', 'date'].map((name) => header.cells.findIndex((cell) => columnOf(cell) === name));
  return Math.min(time!, date!) >= 0
    ? [time!, date!]
    : Math.max(time!, date!) >= 0
      ? [Math.max(time!, date!)]
      : undefined;
}

/** A figure's name with no more than a unit, or the column of states. A dashboard names its series otherwise. */
export function isOwnHeading(cell: string): boolean {
  const [column, { unit }] = [columnOf(cell), headingOf(cell)];
  if (column === 'bandwidth' || column === 'state') return true;
  const read = (FIGURES as Partial<Record<Column, (text: string) => Spelled>>)[column!];
  return read !== undefined && (unit === '' || typeof read(`1${unit}`) === 'number');
}

const tableIn = (text: string | Text): Table | undefined => Table.read(text, (cell) => columnOf(cell) !== undefined, 2);

/** What holds neither a time nor a figure: the headings of words, and rows before the last. */
export function otherPartsOf(text: string): { header: Row; lines: number[] } | undefined {
  const table = tableIn(text);
  if (table === undefined) return undefined;
  const { line, cells: headings } = table.header;
  const isFigure = (heading = ''): boolean => Object.hasOwn(FIGURES, columnOf(heading) ?? '');
  const rows = [...table.anyRows()];
  const isNote = (heading: string, at: number): boolean =>
    heading !== '' && !isFigure(heading) && !isTimeHeading(heading) && !NUMBER.test(rows[0]?.cells[at] ?? '');
  return {
    header: { line, cells: headings.filter(isNote) },
    lines: rows
      .slice(0, -1)
      .filter(({ cells }) => !cells.some((cell, at) => cell && isFigure(headings[at])))
      .map((row) => row.line),
  };
}

/** Undefined if the text has no such header. Throws a TableError. */
export function readHistoryTable(text: Text): NetworkHistory | undefined {
  const table = tableIn(text);
  return table && new HistoryTable(table).read();
}

/** The rows of one path, with their times as the file has them. */
interface PathRows {
  readonly from: string;
  readonly to: string;
  readonly line: number;
  /** The first row whose time does not rise, and the first whose time does not fall. */
  readonly lines: { notLater?: number; notEarlier?: number };
  /** The rows with a word or nothing in place of a delay. */
  readonly failedNs: number[];
  readonly rowsNs: number[];
  readonly series: { [Name in Figure]?: { timesNs: number[]; values: number[] } };
}

interface StateRow extends Row {
  atNs: number;
}

class HistoryTable {
  private readonly places = new Map<Column, number>();
  private readonly paths = new Map<string, PathRows>();
  private readonly states: StateRow[] = [];
  private readonly account = new Account(ADVICE);
  /** A table without it has durations for times. A person has written it, so its mistakes are refused. */
  private readonly clock: RowClock | undefined;
  /** By place: the first cell of each unknown column that has not varied yet. */
  private readonly constants = new Map<number, string>();
  private failedLine: number | undefined;

  constructor(private readonly table: Table) {
    const { header } = table;
    const [first] = table.eachRow();
    for (const [place, cell] of header.cells.entries()) {
      const column = columnOf(cell);
      const earlier = column && header.cells[this.places.get(column) ?? -1];
      if (earlier) throw new TableError(`both "${earlier}" and "${cell}" give the ${column}; keep one`, header.line);
      if (column !== undefined) this.places.set(column, place);
    }
    // The rows of a log name their targets so.
    if (!this.places.has('state') && !this.places.has('to') && this.places.has('host'))
      this.places.set('to', this.places.get('host')!);
    if (first === undefined) throw new TableError('no row follows the header', header.line);
    const times = timeColumnsOf(table);
    if (times === undefined) throw new TableError(EXPECTED_HEADER, header.line);
    this.clock = rowClock(table, first, ...times);
    this.account.count('column', USED, '', new Set(this.places.values()).size);
    for (const [place, cell] of header.cells.entries())
      if (columnOf(cell) === undefined && !NOTE_HEADING.test(cell)) this.constants.set(place, first.cells[place] ?? '');
  }

  read(): NetworkHistory {
    const rows = this.readRows();
    return this.account.close(() => this.historyOf(rows));
  }

  private historyOf({ leastNs, isNewestFirst }: { leastNs: number; isNewestFirst: boolean }): NetworkHistory {
    const { firstMs, wasSetBack } = this.clock ?? {};
    const paths = [...this.paths.values()];
    const line = Math.min(...paths.map(({ lines }) => (isNewestFirst ? lines.notEarlier : lines.notLater) ?? Infinity));
    if (line < Infinity)
      throw new TableError(`the time must be ${isNewestFirst ? 'earlier' : 'later'} than in the row before`, line);
    const shifted = (times: number[]): number[] => {
      times.forEach((ns, place) => (times[place] = Math.round(ns - leastNs)));
      return isNewestFirst ? times.reverse() : times;
    };
    for (const { failedNs, rowsNs, series } of paths) {
      for (const times of [failedNs, rowsNs]) shifted(times);
      for (const { timesNs, values } of Object.values(series)) {
        shifted(timesNs)[0] = 0;
        if (isNewestFirst) values.reverse();
      }
    }
    for (const row of this.states) row.atNs = Math.round(row.atNs - leastNs);
    if (isNewestFirst) this.states.reverse();
    this.states.sort((one, other) => one.atNs - other.atNs);
    const lengthNs = checkedLength(this.lengthNs(paths));
    const isHeld = this.clock === undefined || this.states.length > 0;
    const logged = paths
      .sort((one, other) => one.rowsNs[0]! - other.rowsNs[0]!)
      .map((rows) => loggedPath(this.pathOf(rows, lengthNs), { ...rows, isHeld, periodNs: lengthNs }));
    const failures = paths.reduce((sum, { failedNs }) => sum + failedNs.length, 0);
    return {
      format: 'table',
      ...(firstMs !== undefined && { beganAtMs: firstMs + leastNs / 1e6 }),
      lengthNs,
      paths: logged.map(({ path }) => path),
      downtimes: this.downtimesOf(lengthNs),
      notes: wasSetBack ? [SET_BACK] : [],
      caveats: [
        ...(failures > 0 ? [lostProbes(failures, this.failedLine!)] : []),
        ...gapCaveats(logged.map(({ path, gaps }) => ({ ...path, gaps }))),
      ],
    };
  }

  private cell({ cells }: Row, column: Column): string {
    const place = this.places.get(column);
    return place === undefined ? '' : (cells[place] ?? '');
  }

  private quantities(column: Column, read: (text: string) => Spelled): (row: Row) => number {
    const place = this.places.get(column)!;
    const { name, unit } = headingOf(this.table.header.cells[place]!);
    return this.table.quantities(place, name === 'seconds' ? 's' : unit, read);
  }

  private readRows(): { leastNs: number; isNewestFirst: boolean } {
    const { table, clock } = this;
    const durationOf = this.quantities(this.places.has('time') ? 'time' : 'date', readDuration);
    const figures = (Object.keys(FIGURES) as Figure[])
      .filter((name) => this.places.has(name))
      .map((name) => ({ name, valueOf: this.quantities(name, FIGURES[name]) }));
    // A log of nothing but delays has no other place for a probe that failed.
    const delay = clock && figures.length === 1 ? (this.places.get('rtt') ?? this.places.get('latency')) : undefined;
    let [leastNs, atNs, count] = [Infinity, 0, 0];
    const read = (row: Row): Verdict => {
      if (++count > SAMPLES_MAX) throw tooManySamples();
      this.checkUnknownColumns(row);
      // An empty cell keeps the value of the row before. In a row with figures, the state is a note.
      const filled = figures.filter(({ name }) => this.cell(row, name) !== '');
      const isState = filled.length === 0 && this.cell(row, 'state') !== '';
      const isFailed = !isState && delay !== undefined && !/\d/.test(row.cells[delay] ?? '0');
      if (clock && !isState && !isFailed && filled.length === 0 && figures.length > 0)
        return unread('it has no figure');
      const given = isFailed ? [] : filled;
      const values = given.map(({ valueOf }) => valueOf(row));
      const key = `${this.cell(row, 'from')}\n${this.cell(row, 'to')}`;
      atNs = clock ? clock.read(row, !isState && !this.paths.has(key)) : durationOf(row);
      leastNs = Math.min(leastNs, atNs);
      if (isState) this.states.push({ ...row, atNs });
      else {
        const { series, failedNs } = this.pathAt(row, key, atNs);
        if (isFailed) failedNs.push(atNs);
        if (isFailed) this.failedLine ??= row.line;
        given.forEach(({ name }, place) => {
          const steps = (series[name] ??= { timesNs: [], values: [] });
          steps.timesNs.push(atNs);
          steps.values.push(values[place]!);
        });
      }
      return USED;
    };
    if (clock) readRows(table, this.account, read);
    else this.account.each('row', table.eachRow(), ({ line }) => line, read);
    return { leastNs, isNewestFirst: clock !== undefined && atNs < 0 };
  }

  /** A column of numbers may be a misspelt one. Words that never change say nothing, and nor do those of a person. */
  private checkUnknownColumns({ cells }: Row): void {
    const { header } = this.table;
    for (const [place, first] of this.constants) {
      const [cell, heading] = [cells[place] ?? '', JSON.stringify(header.cells[place])];
      const isNumber = NUMBER.test(cell);
      if (isNumber && !this.clock)
        throw new TableError(`column ${heading} would have no effect; ${EXPECTED_HEADER}`, header.line);
      if (!this.clock || (cell === first && !isNumber)) continue;
      this.account.count('column', unread('it is none of rate, delay, rtt, loss and state'), heading);
      this.constants.delete(place);
    }
  }

  /** The rows of several paths may stand in turns or in blocks. */
  private pathAt(row: Row, key: string, atNs: number): PathRows {
    const [from, to] = [this.cell(row, 'from'), this.cell(row, 'to')];
    let path = this.paths.get(key);
    if (path === undefined)
      this.paths.set(key, (path = { from, to, line: row.line, lines: {}, failedNs: [], rowsNs: [], series: {} }));
    const { rowsNs, lines } = path;
    if (atNs <= rowsNs.at(-1)!) lines.notLater ??= row.line;
    if (atNs >= rowsNs.at(-1)!) lines.notEarlier ??= row.line;
    rowsNs.push(atNs);
    return path;
  }

  private lengthNs(paths: readonly PathRows[]): number {
    const ending = this.states.find((row) => this.cell(row, 'state').toLowerCase() === 'end');
    if (ending === undefined) {
      // Each path has its own pace, so the last rows of the longest give the length.
      const ends = [...paths.map(({ rowsNs }) => rowsNs.slice(-2)), ...this.states.slice(-1).map(({ atNs }) => [atNs])];
      return ends.reduce((most, last) => Math.max(most, last[0]! + timingOf(last).periodNs), 0);
    }
    const isLate = (ns: number): boolean => ns >= ending.atNs;
    if (
      paths.some(({ rowsNs }) => rowsNs.some(isLate))
      || this.states.some((row) => row !== ending && isLate(row.atNs))
    )
      throw new TableError('the end must be later than all other rows', ending.line);
    return ending.atNs;
  }

  private pathOf({ from, to, line, series, failedNs }: PathRows, periodNs: number): HistoryPath {
    const seriesOf = (name: Figure): StepSeries | undefined => series[name] && { ...series[name], periodNs };
    const [roundTrips, delays] = [seriesOf('rtt'), seriesOf('latency')];
    const [lossPpm, bitsPerSecond] = [seriesOf('loss'), seriesOf('bandwidth')];
    if (roundTrips && delays) throw new TableError('both rtt and delay give the latency; keep one', line);
    const delayNs = roundTrips ?? delays;
    if ((delayNs ?? lossPpm ?? bitsPerSecond ?? failedNs[0]) === undefined)
      throw new TableError(EXPECTED_HEADER, this.table.header.line);
    if (bitsPerSecond?.values.every((value) => value === 0)) throw new TableError('the rate is always 0');
    return {
      from,
      to: this.paths.size === 1 && this.places.get('to') === this.places.get('host') ? '' : to,
      isRoundTrip: roundTrips !== undefined || (failedNs.length > 0 && this.places.has('rtt')),
      ...(delayNs && { delayNs }),
      ...(lossPpm && { lossPpm }),
      ...(bitsPerSecond && { bitsPerSecond }),
    };
  }

  private downtimesOf(lengthNs: number): Downtime[] {
    const log = new DowntimeLog();
    for (const row of this.states) {
      const word = this.cell(row, 'state').toLowerCase();
      const [host, container] = [this.cell(row, 'host'), this.cell(row, 'container')];
      if (BOUNDS.includes(word)) continue;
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
