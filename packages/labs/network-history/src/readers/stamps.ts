// The times that ping, ts, date and journald write beside the lines of a log.

import { readDate } from '../date.js';
import { MONTHS, isoDayOf } from './clock-times.js';
import { decimalOf } from './ping-lines.js';

const [HOUR_MS, DAY_MS] = [3_600_000, 86_400_000];
/** Smaller numbers count from a boot or from the log's beginning. */
const EPOCH_MS_MIN = 1e11;
const SECONDS = /\[ *(\d+[.,]\d+)\]|(?<![\w.:-])(1\d{9}(?:[.,]\d+|\d{3})?)(?![\w.])/;
const TIME = /(?<![\d:])(\d\d?):(\d\d):(\d\d(?:[.,]\d+)?)(?: ?([ap])m\b)?(?: ?(Z|UTC|GMT)?([+-]\d\d)(?::?(\d\d))?\b)?/i;
const ZONE = /\b(?:[A-Z]{1,3}|[A-Z]{3,4}T|[ap]m)\b/g;
const YEAR_FIRST = /(?<!\d)(20\d\d)(?:(\d\d)(\d\d)|[-/.\p{Lo}] *(\d\d?)[-/.\p{Lo}] *(\d\d?))(?!\d)/u;
const YEAR_LAST = /(?<![\d./-])\d\d?([./-])\d\d?\1(?:20)?\d\d(?![\d/]|\.\d)/;
/** Not a process's number in brackets, nor a part of a host's name. */
const YEAR = /(?:(?<![\w[-])|(?<=\d-\w{3}-))20\d\d(?!\w)/;
/** A word in lower case is another language's, where mar may be Tuesday. */
const ENGLISH_MONTH = MONTHS.flatMap((name) => [name[0]!.toUpperCase() + name.slice(1), name.toUpperCase()]).join('|');
const NAMED_DAY = new RegExp(String.raw`(?:\b(\d\d?)[ ./-]+)?\b(${ENGLISH_MONTH})[a-z]*\b(?:[ .-]+(\d\d?)\b)?`);
/** No leap year. In a log of one, 1 March then repeats 29 February, and counts as the next day. */
const SOME_YEAR = 1971;
/** A clock that falls by less, at night, was corrected. By more and up to an hour, it has left summer time. */
const CORRECTION_MS_MAX = HOUR_MS / 4;
export const NIGHT_HOURS = [0, 1, 2, 3, 23];

/** `day alone` is for months whose names are not English. */
export type DateOrder = 'day first' | 'month first' | 'day alone';

export const hasTime = (text: string): boolean => SECONDS.test(text) || TIME.test(text);

/** Whether the text has only the words of a date: a zone, a weekday and a month. */
export function isBareTime(text: string): boolean {
  if (SECONDS.test(text)) return !/[\p{L}\d]/u.test(text.replace(SECONDS, ''));
  const wordsIn = (part: string): number => part.replace(ZONE, '').match(/\p{L}{2,}/gu)?.length ?? 0;
  const most = YEAR_FIRST.test(text) || YEAR_LAST.test(text) ? 1 : 2;
  return wordsIn(text) <= most && wordsIn(text.slice(text.search(TIME))) === 0;
}

export class Stamps {
  /** Whether all so far count from 1970. */
  isDated = true;
  /** Whether a date has not given its distance from UTC. */
  lacksZone = false;
  private day = { before: '\n', after: '', ms: 0, isUtc: false };
  private latestMs = -Infinity;
  private addedMs = 0;
  private hasHourTwice = false;
  private hasForeignMonth = false;
  /** Of `day alone`. */
  private latestDay = { number: 0, ms: 0, isKnown: true };
  /** Both readings of dates such as 01/02/2026: whether all exist, and whether each new one is the next day's first. */
  private readonly readings = [true, false].map((isDayFirst) => ({ isDayFirst, fits: true, isSteady: true, ms: NaN }));
  private readonly numericDates = { differ: false, changes: 0, timeMs: NaN };

  constructor(private readonly assumed: DateOrder) {}

  /** In milliseconds; undefined if the text has no time. */
  read(text: string): number | undefined {
    if (text === '') return undefined;
    const seconds = SECONDS.exec(text);
    if (seconds === null) return this.readClock(text);
    const number = decimalOf(seconds[1] ?? seconds[2]!);
    const ms = number >= EPOCH_MS_MIN ? number : number * 1000;
    this.isDated &&= ms >= EPOCH_MS_MIN;
    return ms;
  }

  /** Of all dates so far. */
  order(): DateOrder | { readonly problem: string } {
    if (this.hasForeignMonth) return 'day alone';
    const fitting = this.readings.filter(({ fits }) => fits);
    const { differ, changes } = this.numericDates;
    const isOpen = fitting.length === 2 && differ && changes > 0;
    const [found] = isOpen ? fitting.filter(({ isSteady }) => isSteady) : fitting;
    if (found !== undefined) return found.isDayFirst ? 'day first' : 'month first';
    return {
      problem: isOpen
        ? 'the dates may begin with the day or the month'
        : 'some dates exist neither with the day nor with the month first',
    };
  }

  /** Each continues a sentence after the file's name. */
  caveats(): (string | false)[] {
    const isOpen = this.readings.every(({ fits }) => fits) && this.numericDates.differ;
    return [
      this.hasHourTwice && 'has an hour twice, as at the end of summer time; the second follows the first',
      this.assumed === 'day alone' && 'names its months in another language than English, so only the days count',
      !this.latestDay.isKnown && 'passes the end of a month whose length is not known, and is taken to be 31 days',
      isOpen && `has dates that may begin with the day or the month, and are read with the ${this.assumed}`,
    ];
  }

  private readClock(text: string): number | undefined {
    const time = TIME.exec(text);
    if (time === null) return undefined;
    const { 0: whole, 1: hour, 2: minute, 3: second, 4: half, 6: zoneHours, 7: zoneMinutes = '0' } = time;
    const hours = half === undefined ? decimalOf(hour!) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
    const zone = zoneHours === undefined ? 0 : Number(zoneHours) * 60 + Number(zoneHours[0]! + zoneMinutes);
    const timeMs = ((hours * 60 + decimalOf(minute!) - zone) * 60 + decimalOf(second!)) * 1000;
    const before = text.slice(0, time.index);
    const after = text.slice(time.index + whole.length);
    if (this.day.before !== before || this.day.after !== after) {
      const words = `${before} ${after}`;
      this.day = { before, after, ms: this.dayIn(words, timeMs), isUtc: /\b(?:Z|UTC|GMT)\b/.test(words) };
    }
    const ms = this.day.ms + timeMs;
    const fallMs = this.latestMs - ms;
    this.numericDates.timeMs = timeMs;
    this.latestMs = ms;
    this.lacksZone ||= zoneHours === undefined && !this.day.isUtc;
    if (ms < EPOCH_MS_MIN) {
      this.isDated = false;
      // Midnight or New Year has passed.
      if (fallMs > DAY_MS / 2 && fallMs < EPOCH_MS_MIN) this.addedMs += Math.round(fallMs / DAY_MS) * DAY_MS;
    }
    if (zoneHours === undefined && fallMs >= CORRECTION_MS_MAX && fallMs <= HOUR_MS && NIGHT_HOURS.includes(hours)) {
      this.addedMs += HOUR_MS;
      this.hasHourTwice = true;
    }
    return ms + this.addedMs;
  }

  /** 0 if the words have no date. */
  private dayIn(words: string, timeMs: number): number {
    const [, year, ...parts] = YEAR_FIRST.exec(words) ?? [];
    const iso = [year, ...parts.filter(Boolean).map((part) => part.padStart(2, '0'))].join('-');
    if (year !== undefined) return readDate(iso, 'Z') ?? 0;
    const numeric = YEAR_LAST.exec(words)?.[0];
    if (numeric !== undefined) return this.numericDay(numeric, timeMs);
    const namedYear = YEAR.exec(words)?.[0];
    const [, before, month = '', after] = (this.assumed !== 'day alone' && NAMED_DAY.exec(words)) || [];
    const day = before ?? after;
    if (day !== undefined)
      return Date.UTC(Number(namedYear ?? SOME_YEAR), MONTHS.indexOf(month.toLowerCase()), Number(day));
    const number = Number(/(?<![\w:.-])\d\d?(?![\w:-])/.exec(words)?.[0]);
    const isForeign =
      number >= 1 && number <= 31 && (namedYear !== undefined || this.day.ms > 0 || this.assumed === 'day alone');
    this.hasForeignMonth ||= isForeign;
    return isForeign ? this.dayAlone(number) : 0;
  }

  private numericDay(date: string, timeMs: number): number {
    const { readings, numericDates } = this;
    const days = readings.map(({ isDayFirst }) => readDate(isoDayOf(date, isDayFirst), 'Z') ?? NaN);
    const isNew = readings[0]!.ms !== days[0] && readings[0]!.ms > 0;
    numericDates.changes += isNew ? 1 : 0;
    numericDates.differ ||= days[0] !== days[1];
    readings.forEach((reading, place) => {
      const ms = days[place]!;
      const stepMs = ms + timeMs - reading.ms - numericDates.timeMs;
      reading.fits &&= ms > 0;
      reading.isSteady &&= !isNew || (stepMs > 0 && stepMs < DAY_MS / 2);
      reading.ms = ms;
    });
    return days[this.assumed === 'month first' ? 1 : 0] || 0;
  }

  private dayAlone(number: number): number {
    const latest = this.latestDay;
    const isLastDay = number === 1 && latest.number >= 28;
    const monthDays = number >= latest.number ? 0 : isLastDay ? latest.number : 31;
    const ms = latest.ms + (number - latest.number + monthDays) * DAY_MS;
    this.latestDay = { number, ms, isKnown: latest.isKnown && (monthDays === 0 || isLastDay) };
    return ms;
  }
}
