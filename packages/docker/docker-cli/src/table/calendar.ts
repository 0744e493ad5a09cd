// Dates from whole numbers. A run begins at midnight of 2024-01-01 UTC.

import { SECOND, epochSeconds, type SimTime } from '@netreel/sim';
import { DAY_SECONDS, civilTime, dayNumber, daysOfMonth } from '@netreel/text';
import { durationText } from './words.js';

/** Unix seconds of a moment of a run. */
export function unixSeconds(now: SimTime): number {
  return epochSeconds() + Math.floor(now / SECOND);
}

const two = (value: number): string => String(value).padStart(2, '0');

/** `2024-01-01 00:00:05 +0000 UTC`: how Go prints a time. */
export function dateText(seconds: number): string {
  const { year, month, day, hour, minute, second } = civilTime(seconds);
  const clock = [hour, minute, second].map(two).join(':');
  return `${String(year).padStart(4, '0')}-${two(month)}-${two(day)} ${clock} +0000 UTC`;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

/** `Mon Jan  1 00:00:00 2024`: how `docker version` prints a build time; undefined when the text is no time. */
export function buildTimeText(text: string): string | undefined {
  const moment = readDate(text);
  if (moment === undefined) return undefined;
  const { year, month, day, weekday } = civilTime(moment.seconds);
  const clock = dateText(moment.seconds).slice(11, 19);
  return `${WEEKDAYS[weekday]} ${MONTHS[month - 1]} ${String(day).padStart(2)} ${clock} ${year}`;
}

export interface Moment {
  readonly seconds: number;
  /** Nine digits. */
  readonly fraction: string;
}

/** Which part of a text that looks like a date no calendar has; undefined when all is well or it is no date at all. */
export function dateFlaw(text: string): string | undefined {
  const match = DATE.exec(text);
  if (match === null) return undefined;
  const [year, month, day] = match.slice(1, 4).map(Number) as [number, number, number];
  const [hour, minute, second] = match.slice(4, 7).map((part) => Number(part ?? 0)) as [number, number, number];
  if (month < 1 || month > 12) return 'month out of range';
  if (day < 1 || day > daysOfMonth(year, month)) return 'day out of range';
  if (hour > 23) return 'hour out of range';
  if (minute > 59) return 'minute out of range';
  return second > 59 ? 'second out of range' : undefined;
}

const DATE = /^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d)(?::(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?)?)?(Z|[+-]\d\d:\d\d)?$/;

/** RFC 3339 and what Docker takes for it: `2024-01-01`, `2024-01-01T12:30`, with or without a zone. */
export function readDate(text: string): Moment | undefined {
  const match = DATE.exec(text);
  if (match === null) return undefined;
  const [, year, month, day, hour = '0', minute = '0', second = '0', fraction = '', zone = 'Z'] = match;
  const days = dayNumber(Number(year), Number(month), Number(day));
  const offset = zone === 'Z' ? 0
    : (zone.startsWith('-') ? -1 : 1) * (Number(zone.slice(1, 3)) * 3600 + Number(zone.slice(4)) * 60);
  const seconds = days * DAY_SECONDS + Number(hour) * 3600 + Number(minute) * 60 + Number(second) - offset;
  return { seconds, fraction: fraction.padEnd(9, '0') };
}

/** How long ago a date was, as tables say it: `3 seconds ago`. */
export function ageOf(date: string, now: SimTime): string {
  return `${durationText(Math.max(0, unixSeconds(now) - (readDate(date)?.seconds ?? 0)))} ago`;
}
