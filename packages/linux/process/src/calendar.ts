// Converts the wall clock's time to a date.

import { SECOND, epochSeconds, type WallTime } from '@netreel/sim';
import { DAY_SECONDS, civilTime, dayNumber, daysOfMonth } from '@netreel/text';

export const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
export const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

export interface Calendar {
  readonly year: number;
  /** January is 0. */
  readonly month: number;
  /** The first day of a month is 1. */
  readonly day: number;
  /** Monday is 0. */
  readonly weekday: number;
  readonly dayOfYear: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  readonly unixSeconds: number;
}

export function calendarAt(at: WallTime): Calendar {
  return calendarOf(Math.floor(at / SECOND) + epochSeconds());
}

/** The date for a number of seconds since 1970. */
export function calendarOf(unixSeconds: number): Calendar {
  const time = civilTime(unixSeconds);
  const { year, month, day } = time;
  return { ...time, month: month - 1, dayOfYear: dayNumber(year, month, day) - dayNumber(year, 1, 0), unixSeconds };
}

/** Seconds since 1970 at the start of a day; undefined if there is no such day. `month` is from 0. */
export function midnightOf(year: number, month: number, day: number): number | undefined {
  if (month < 0 || month > 11 || day < 1 || day > daysOfMonth(year, month + 1)) return undefined;
  return dayNumber(year, month + 1, day) * DAY_SECONDS;
}

export function twoDigits(value: number): string {
  return String(value).padStart(2, '0');
}

/** `00:00:01`. */
export function clockText({ hour, minute, second }: Calendar): string {
  return `${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}`;
}

/** `Mon, 01 Jan 2024 00:00:01 GMT` (RFC 9110 section 5.6.7). */
export function httpDate(at: WallTime): string {
  const date = calendarAt(at);
  return `${DAYS[date.weekday]!}, ${twoDigits(date.day)} ${MONTHS[date.month]!} ${date.year} ${clockText(date)} GMT`;
}
