// The times that ping, ts, date and journald write beside the lines of a log.

import { MONTHS } from './clock-times.js';

const DAY_MS = 86_400_000;
/** Smaller numbers count from a boot or from the log's beginning. */
const EPOCH_MS_MIN = 1e11;
const SECONDS = /\[ *(\d+[.,]\d+)\]|(?<![\w.:-])(1\d{9}(?:[.,]\d+|\d{3})?)(?![\w.])/;
const TIME = /(?<![\d:])(\d\d?):(\d\d):(\d\d(?:[.,]\d+)?)(?: ?([ap])m\b)?(?: ?(Z|UTC|GMT)?([+-]\d\d)(?::?(\d\d))?\b)?/i;
const ISO_DAY = /(\d{4})[-/.]?(\d\d)[-/.]?(\d\d)/;
const NAMED_DAY = new RegExp(String.raw`(?:\b(\d\d?)[ .-]+)?\b(${MONTHS.join('|')})[a-z]*\b(?:[ .]+(\d\d?)\b)?`, 'i');
/** No leap year. In a log of one, 1 March then repeats 29 February, and counts as the next day. */
const SOME_YEAR = 1971;

export class Stamps {
  /** Whether all so far count from 1970. */
  isDated = true;
  /** Whether a date has not given its distance from UTC. */
  lacksZone = false;
  private day: { readonly words: string; readonly ms: number; readonly isUtc: boolean } | undefined;
  private latestMs = -Infinity;
  private addedMs = 0;

  /** In milliseconds; undefined if the text has no time. */
  read(text: string): number | undefined {
    if (text === '') return undefined;
    const seconds = SECONDS.exec(text);
    if (seconds === null) return this.readClock(text);
    const number = Number((seconds[1] ?? seconds[2]!).replace(',', '.'));
    const ms = number >= EPOCH_MS_MIN ? number : number * 1000;
    this.isDated &&= ms >= EPOCH_MS_MIN;
    return ms;
  }

  private readClock(text: string): number | undefined {
    const time = TIME.exec(text);
    if (time === null) return undefined;
    const [whole, hour, minute, second, half, , zoneHours, zoneMinutes = '0'] = time;
    const words = `${text.slice(0, time.index)} ${text.slice(time.index + whole.length)}`;
    if (this.day?.words !== words) this.day = { words, ms: dayIn(words), isUtc: /\b(?:Z|UTC|GMT)\b/.test(words) };
    const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
    const zone = zoneHours === undefined ? 0 : Number(zoneHours) * 60 + Number(zoneHours[0]! + zoneMinutes);
    const ms = this.day.ms + ((hours * 60 + Number(minute) - zone) * 60 + Number(second!.replace(',', '.'))) * 1000;
    this.lacksZone ||= zoneHours === undefined && !this.day.isUtc;
    if (ms >= EPOCH_MS_MIN) return ms;
    this.isDated = false;
    // Midnight or New Year has passed.
    if (ms < this.latestMs - DAY_MS / 2) this.addedMs += Math.round((this.latestMs - ms) / DAY_MS) * DAY_MS;
    this.latestMs = ms;
    return ms + this.addedMs;
  }
}

/** 0 for a date in another language, or one whose day and month could be swapped. */
function dayIn(words: string): number {
  const [, before, month = '', after] = NAMED_DAY.exec(words) ?? [];
  const day = before ?? after;
  if (day !== undefined) {
    const year = /(?<![\w[-])20\d\d(?![\w\]])/.exec(words)?.[0] ?? SOME_YEAR;
    return Date.UTC(Number(year), MONTHS.indexOf(month.toLowerCase()), Number(day));
  }
  const [, ...parts] = ISO_DAY.exec(words) ?? [];
  return parts[0]?.startsWith('20') ? Date.parse(parts.join('-')) || 0 : 0;
}
