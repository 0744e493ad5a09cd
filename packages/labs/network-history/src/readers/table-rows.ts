// The rows of a table with dates: their times, and those that cannot be read.

import { SECOND } from '@netreel/sim';
import { counted } from '@netreel/text';
import { Ambiguity, type Row, type Table, TableError, headingOf } from '../table.js';
import { type Account, type Verdict, unread } from './account.js';
import { clockColumn } from './clock-times.js';
import { NIGHT_HOURS } from './stamps.js';

const HOUR_NS = 3_600 * SECOND;
/** The row after the change comes at most so many steps after the one before it. */
const STEPS_MAX = 2.5;

export const SET_BACK = 'An hour comes twice, as at the end of summer time; its rows keep their order.';

export const lostProbes = (count: number, line: number): string =>
  `has ${counted(count, 'cell')} with no delay (first line ${line}); each is a lost probe`;

export interface RowClock {
  /** Of the first row, in milliseconds since 1970; undefined for a time of day alone. */
  readonly firstMs: number | undefined;
  /** The columns that it reads. */
  readonly places: readonly number[];
  wasSetBack: boolean;
  /** Nanoseconds after the first row. `isFirst` is set for the first row of a series. Throws a TableError. */
  read(row: Row, isFirst: boolean): number;
}

/** Undefined if the times are durations. A time of day may have its date in another column. */
export function rowClock(table: Table, first: Row, time: number, date?: number): RowClock | undefined {
  const places = date !== undefined && /^\d\d?:/.test(first.cells[time] ?? '') ? [date, time] : [time];
  const textOf = ({ cells }: Row): string => (places.length > 1 ? `${cells[date!]} ` : '') + (cells[time] ?? '');
  const clock = clockColumn(textOf(first), headingOf(table.header.cells[time]!).unit, function* () {
    for (const row of table.anyRows()) yield textOf(row);
  });
  if (clock === undefined) return undefined;
  const isLocal = /:\d\d(?:[.,]\d+)?(?: ?[ap]m)?$/i.test(textOf(first)) && !/:.*[+-]/.test(textOf(first));
  const isNight = (ns: number): boolean => NIGHT_HOURS.includes(new Date(clock.firstMs! + ns / 1e6).getUTCHours());
  // The step is negative where the newest row comes first.
  let [latestNs, stepNs, addedNs] = [0, 0, 0];
  return {
    firstMs: clock.firstMs,
    places,
    wasSetBack: false,
    read(row, isFirst) {
      const ns = clock.read(textOf(row), row.line);
      const [changeNs, hourNs] = [ns - latestNs, Math.sign(stepNs) * HOUR_NS];
      const steps = (changeNs + hourNs) / stepNs;
      latestNs = ns;
      if (changeNs * stepNs >= 0) stepNs = (!isFirst && changeNs) || stepNs;
      else if (isFirst) addedNs = 0;
      else if (isLocal && addedNs === 0 && steps > 0 && steps <= STEPS_MAX && isNight(ns))
        [addedNs, this.wasSetBack] = [hourNs, true];
      return ns + addedNs;
    },
  };
}

/** A row for which `read` throws a TableError with its line is not understood. */
export function readRows(table: Table, account: Account, read: (row: Row) => Verdict): void {
  account.each(
    'row',
    table.anyRows(),
    ({ line }) => line,
    (row) => {
      try {
        return read(table.checked(row));
      } catch (error) {
        if (!(error instanceof TableError) || error instanceof Ambiguity || error.line !== row.line) throw error;
        return unread(error.message.replace(/, not ".*"$/, ''));
      }
    },
  );
}
