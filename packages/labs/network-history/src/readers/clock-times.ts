// A column of dates or of times since 1970, as dashboards and spreadsheets export it.

import { MICROSECOND, MILLISECOND, SECOND } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import { readDate } from '../date.js';
import { Ambiguity, TableError } from '../table.js';

/** From 1973 to 2286. The range is narrow enough for a number's size to tell its unit. */
const [EPOCH_NS_MIN, EPOCH_NS_MAX] = [1e17, 1e19];
const NUMBER = /^\d+(?:[.,]\d+)?(?:e\+?\d+)?$/i;
export const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DATE_AND_TIME = /^(.*?)[T ,@]*(?:(\d\d?)(:\d\d(?::\d\d(?:[.,]\d+)?)?) ?([ap]m)? ?(Z|UTC|GMT|[+-][\d:]+)?)?$/i;
const MINUTES_AND_SECONDS = /:([0-5]\d):([0-5]\d(?:[.,]\d+)?)/;
const DATE_LENGTH_MAX = 60;

export interface ClockColumn {
  /** Nanoseconds after the first cell. Throws a TableError. */
  read(text: string, line: number): number;
  /** The first cell in milliseconds since 1970; undefined for a time of day alone. */
  readonly firstMs: number | undefined;
}

/** Undefined if the cells are durations. `cells` gives them all, and is called if they may begin with day or month. */
export function clockColumn(first: string, unit: string, cells: () => Iterable<string>): ClockColumn | undefined {
  if (NUMBER.test(first)) return epochColumn(first, unit);
  let readings = [true, false].map(dateReader);
  const firsts = readings.map((read) => read(first));
  if (!first.includes(':') && firsts.every((ms) => ms === undefined)) return undefined;
  if (/^\d{4}|^\d\d?:|^[a-z]/i.test(first)) readings = readings.slice(1);
  else {
    for (const text of cells()) {
      const fitting = readings.filter((read) => read(text) !== undefined);
      if (fitting.length === 1) readings = fitting;
      if (fitting.length < 2) break;
    }
  }
  const [one, other] = readings as [DateReader, DateReader?];
  const [firstMs, otherFirstMs] = [one(first)!, (other ?? one)(first)!];
  return {
    read(text, line) {
      const ms = one(text);
      if (ms === undefined)
        throw new TableError(`expected a date such as 2026-03-01 14:03:00, not ${JSON.stringify(text)}`, line);
      if (other !== undefined && other(text)! - otherFirstMs !== ms - firstMs)
        throw new Ambiguity(`"${text}" may begin with the day or the month; write dates as 2026-03-01`, line);
      return (ms - firstMs) * MILLISECOND;
    },
    firstMs: firstMs === otherFirstMs && firstMs * MILLISECOND >= EPOCH_NS_MIN ? firstMs : undefined,
  };
}

function epochColumn(first: string, unit: string): ClockColumn | undefined {
  const numberOf = (text: string): number => (NUMBER.test(text) ? Number(text.replace(',', '.')) : NaN);
  const isEpoch = (ns: number): boolean => ns >= EPOCH_NS_MIN && ns < EPOCH_NS_MAX;
  const [origin, stated] = [numberOf(first), readDuration(`1${unit}`)];
  const units = typeof stated === 'number' ? [stated] : [SECOND, MILLISECOND, MICROSECOND, 1];
  const unitNs = units.find((ns) => isEpoch(origin * ns));
  if (unitNs === undefined) return undefined;
  return {
    read(text, line) {
      const number = numberOf(text);
      if (!isEpoch(number * unitNs))
        throw new TableError(`expected a time such as ${first}, not ${JSON.stringify(text)}`, line);
      // A double of this size has no finer digits.
      return Math.round(((number - origin) * unitNs) / MICROSECOND) * MICROSECOND;
    },
    firstMs: (origin * unitNs) / MILLISECOND,
  };
}

type DateReader = (text: string) => number | undefined;

/** Most rows differ from the one before only in their minutes and seconds. */
function dateReader(isDayFirst: boolean): DateReader {
  let latest = { before: '', after: '', hourMs: undefined as number | undefined };
  return (text) => {
    const found = MINUTES_AND_SECONDS.exec(text);
    if (found === null) return millisecondsOf(text, isDayFirst);
    const [before, after] = [text.slice(0, found.index), text.slice(found.index + found[0].length)];
    if (before !== latest.before || after !== latest.after)
      latest = { before, after, hourMs: millisecondsOf(`${before}:00:00${after}`, isDayFirst) };
    if (latest.hourMs === undefined) return undefined;
    return latest.hourMs + Number(found[1]) * 60_000 + Math.round(Number(found[2]!.replace(',', '.')) * 1000);
  };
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

export function isoDayOf(date: string, isDayFirst: boolean): string {
  const parts = date.toLowerCase().split(/[-/., ]+/);
  if (parts.length !== 3) return '';
  const [a, b, c] = parts as [string, string, string];
  const monthOf = (part: string): number => MONTHS.indexOf(part.slice(0, 3)) + 1;
  const beginsWithDay = monthOf(a) === 0 && (isDayFirst || monthOf(b) > 0 || date.includes('.'));
  const [year, month, day] = /^\d{4}$/.test(a) ? [a, b, c] : beginsWithDay ? [c, b, a] : [c, a, b];
  return `${year.padStart(4, '20')}-${String(monthOf(month) || month).padStart(2, '0')}-${day.padStart(2, '0')}`;
}
