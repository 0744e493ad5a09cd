// A column of dates or of times since 1970, as dashboards and spreadsheets export it.

import { MICROSECOND, MILLISECOND, SECOND } from '@netreel/sim';
import { readDate } from '../../date.js';
import { readDuration } from '../../spelling.js';
import { TableError } from '../../links/table.js';

export interface TimeCell {
  readonly text: string;
  readonly line: number;
}

/** From 1973 to 2286. The range is narrow enough for a number's size to tell its unit. */
const [EPOCH_NS_MIN, EPOCH_NS_MAX] = [1e17, 1e19];
const NUMBER = /^\d+(?:[.,]\d+)?(?:e\+?\d+)?$/i;
export const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DATE_AND_TIME = /^(.*?)[T ,@]*(?:(\d\d?)(:\d\d(?::\d\d(?:[.,]\d+)?)?) ?([ap]m)? ?(Z|UTC|GMT|[+-][\d:]+)?)?$/i;
const DATE_LENGTH_MAX = 60;

export interface ClockTimes {
  /** The first cell in milliseconds since 1970; undefined for a time of day alone. */
  readonly firstMs: number | undefined;
  /** After the first cell. */
  readonly timesNs: readonly number[];
}

/** Undefined if the cells are durations. Throws a TableError. */
export function readClockTimes(cells: readonly TimeCell[], unit: string): ClockTimes | undefined {
  const first = cells[0]!.text;
  if (NUMBER.test(first)) return readEpochTimes(cells, unit);
  const readings = [true, false].map((isDayFirst) => cells.map(({ text }) => millisecondsOf(text, isDayFirst)));
  if (!first.includes(':') && readings.every(([ms]) => ms === undefined)) return undefined;
  const complete = readings.filter((times) => !times.includes(undefined));
  const [one, other] = complete.map((times) => times.map((ms) => (ms! - times[0]!) * MILLISECOND));
  if (one === undefined) {
    const { text, line } = cells[Math.max(...readings.map((times) => times.indexOf(undefined)))]!;
    throw new TableError(`expected a date such as 2026-03-01 14:03:00, not ${JSON.stringify(text)}`, line);
  }
  const unclear = other && cells.find((_, row) => one[row] !== other[row]);
  const firsts = new Set(complete.map(([ms]) => ms!));
  const isDated = firsts.size === 1 && [...firsts][0]! * MILLISECOND >= EPOCH_NS_MIN;
  if (unclear === undefined) return { firstMs: isDated ? [...firsts][0] : undefined, timesNs: one };
  throw new TableError(
    `"${unclear.text}" may begin with the day or the month; write dates as 2026-03-01`,
    unclear.line,
  );
}

function readEpochTimes(cells: readonly TimeCell[], unit: string): ClockTimes | undefined {
  const numbers = cells.map(({ text }) => (NUMBER.test(text) ? Number(text.replace(',', '.')) : NaN));
  const isEpoch = (ns: number): boolean => ns >= EPOCH_NS_MIN && ns < EPOCH_NS_MAX;
  const stated = readDuration(`1${unit}`);
  const units = typeof stated === 'number' ? [stated] : [SECOND, MILLISECOND, MICROSECOND, 1];
  const unitNs = units.find((ns) => isEpoch(numbers[0]! * ns));
  if (unitNs === undefined) return undefined;
  const odd = cells.find((_, row) => !isEpoch(numbers[row]! * unitNs));
  if (odd) throw new TableError(`expected a time such as ${cells[0]!.text}, not ${JSON.stringify(odd.text)}`, odd.line);
  // A double of this size has no finer digits.
  const timesNs = numbers.map((number) => Math.round(((number - numbers[0]!) * unitNs) / MICROSECOND) * MICROSECOND);
  return { firstMs: (numbers[0]! * unitNs) / MILLISECOND, timesNs };
}

/** Since 1970; without a zone, as if in UTC. */
function millisecondsOf(text: string, isDayFirst: boolean): number | undefined {
  if (text.length > DATE_LENGTH_MAX) return undefined;
  const [, date = '', hour = '0', rest = ':00', half, zone = ''] = DATE_AND_TIME.exec(text) ?? [];
  // Without a date, 01:30 may be minutes and seconds.
  const day = date === '' && rest.length > ':00'.length ? '1970-01-01' : isoDayOf(date, isDayFirst);
  const hours = half === undefined ? hour : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const offset = zone.replace(/gmt/i, 'Z').replace(/^[+-]\d\d$/, '$&:00');
  return readDate(`${day} ${hours}${rest.replace(',', '.')}${offset}`, 'Z');
}

function isoDayOf(date: string, isDayFirst: boolean): string {
  const parts = date.toLowerCase().split(/[-/., ]+/);
  if (parts.length !== 3) return '';
  const [a, b, c] = parts as [string, string, string];
  const monthOf = (part: string): number => MONTHS.indexOf(part.slice(0, 3)) + 1;
  const beginsWithDay = monthOf(a) === 0 && (isDayFirst || monthOf(b) > 0 || date.includes('.'));
  const [year, month, day] = /^\d{4}$/.test(a) ? [a, b, c] : beginsWithDay ? [c, b, a] : [c, a, b];
  return `${year.padStart(4, '20')}-${String(monthOf(month) || month).padStart(2, '0')}-${day.padStart(2, '0')}`;
}
