// The trace of a link: a table of rate, delay and loss over time, a tool's output, or Mahimahi's milliseconds.

import type { DeliverySlots } from '@netreel/sim';
import { readBandwidth, readDuration, readShare } from '../spelling.js';
import { readClockTimes } from './clock-times.js';
import { readIperfTrace } from './iperf-trace.js';
import { isPingOutput, readPingTrace } from './ping-trace.js';
import { type Timing, type Trace, timingOf } from './series.js';
import { Table, TableError, headingOf } from './table.js';

const SLOTS_MAX = 2_000_000;

const COLUMNS = {
  time: { names: ['time', 't', 'at', 'timestamp', 'elapsed', 'seconds'], read: readDuration },
  date: { names: ['date', 'datetime', 'epoch', 'unix', 'ts'], read: readDuration },
  bandwidth: { names: ['rate', 'bandwidth', 'bw', 'bitrate', 'throughput', 'capacity'], read: readBandwidth },
  latency: { names: ['delay', 'latency', 'rtt', 'ping'], read: readDuration },
  loss: { names: ['loss'], read: readShare },
};
type Column = keyof typeof COLUMNS;

const EXPECTED = 'expected a header with time and any of rate, delay, rtt and loss';

const columnOf = (cell: string): Column | undefined =>
  (Object.keys(COLUMNS) as Column[]).find((key) => COLUMNS[key].names.includes(headingOf(cell).name));

/** Throws a TableError. */
export function readTrace(text: string): Trace {
  if (/^\s{0,9}\{\s*"/m.test(text)) return readIperfTrace(text);
  if (isPingOutput(text)) return readPingTrace(text);
  const table = Table.read(text, (cell) => columnOf(cell) !== undefined, 2);
  if (table === undefined) return { bandwidth: readSlots(text) };
  refuseUnknownColumns(table);
  const { timing, isNewestFirst } = readTimes(table);
  const trace: Trace = {};
  for (const key of ['bandwidth', 'latency', 'loss'] as const) {
    const values = valuesOf(table, key);
    if (key === 'bandwidth' && values?.every((value) => value === 0)) throw new TableError('the rate is always 0');
    if (values !== undefined) trace[key] = { ...timing, values: isNewestFirst ? values.reverse() : values };
  }
  if (Object.keys(trace).length === 0) throw new TableError(EXPECTED, table.header.line);
  return trace;
}

/** A column of numbers may be a misspelt one. Notes and unnamed row numbers are left out. */
function refuseUnknownColumns({ header, rows }: Table): void {
  const unknown = header.cells.find(
    (cell, column) =>
      cell !== '' && columnOf(cell) === undefined && /^[\d.,]+ ?[a-z%/]*$/i.test(rows[0]?.cells[column] ?? ''),
  );
  if (unknown === undefined) return;
  throw new TableError(`column ${JSON.stringify(unknown)} would have no effect; ${EXPECTED}`, header.line);
}

function readTimes(table: Table): { timing: Timing; isNewestFirst: boolean } {
  const { header, rows } = table;
  if (rows.length === 0) throw new TableError('no row follows the header', header.line);
  const clockTimes = clockTimesOf(table);
  const times = clockTimes ?? valuesOf(table, 'time') ?? valuesOf(table, 'date');
  if (times === undefined) throw new TableError(EXPECTED, header.line);
  const isNewestFirst = (clockTimes?.[1] ?? 0) < 0;
  const odd = times.findIndex((time, row) => row > 0 && Math.sign(time - times[row - 1]!) !== (isNewestFirst ? -1 : 1));
  if (odd < 0) return { timing: timingOf(isNewestFirst ? times.reverse() : times), isNewestFirst };
  throw new TableError(
    `the time must be ${isNewestFirst ? 'earlier' : 'later'} than in the row before`,
    rows[odd]!.line,
  );
}

/** A time of day may have its date in another column. */
function clockTimesOf({ header, rows }: Table): number[] | undefined {
  const kinds = header.cells.map(columnOf);
  const [date, time] = [kinds.indexOf('date'), kinds.indexOf('time')];
  const column = time < 0 ? date : time;
  if (column < 0) return undefined;
  const columns = date >= 0 && /^\d\d?:/.test(rows[0]!.cells[time] ?? '') ? [date, time] : [column];
  const cells = rows.map((row) => ({ line: row.line, text: columns.map((each) => row.cells[each]).join(' ') }));
  return readClockTimes(cells, headingOf(header.cells[column]!).unit);
}

function valuesOf(table: Table, key: Column): number[] | undefined {
  const { cells, line } = table.header;
  const [cell, second] = cells.filter((each) => columnOf(each) === key);
  if (cell === undefined) return undefined;
  if (second !== undefined) throw new TableError(`both "${cell}" and "${second}" give the ${key}; keep one`, line);
  const { name, unit } = headingOf(cell);
  const values = table.rows.map((row) =>
    table.quantity(row, cells.indexOf(cell), name === 'seconds' ? 's' : unit, COLUMNS[key].read),
  );
  return name === 'rtt' || name === 'ping' ? values.map((ns) => Math.round(ns / 2)) : values;
}

function readSlots(text: string): DeliverySlots {
  const slotsMs: number[] = [];
  const expected = `${EXPECTED}, the output of ping -D or iperf3 -J, or Mahimahi's milliseconds, one in each line`;
  for (const [place, line] of text.split(/\r\n?|\n/).entries()) {
    const word = line.trim();
    if (word === '' || word.startsWith('#')) continue;
    if (!/^\d{1,9}$/.test(word)) throw new TableError(expected, place + 1);
    if (Number(word) < (slotsMs.at(-1) ?? 0))
      throw new TableError("the times of Mahimahi's trace must not fall", place + 1);
    if (slotsMs.push(Number(word)) > SLOTS_MAX) throw new TableError(`a trace has at most ${SLOTS_MAX} lines`);
  }
  if (slotsMs.length === 0) throw new TableError(`the file is empty; ${expected}`);
  if (slotsMs.at(-1) === 0) throw new TableError('the trace must last at least 1 ms');
  return { slotsMs };
}
