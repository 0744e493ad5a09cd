// Converts between virtual time and JetStream's timestamps.

import { type SimTime, SECOND, epochSeconds, nanosecondsOf } from '@netreel/sim';
import { DAY_SECONDS, dayNumber } from '@netreel/text';

/** Nanoseconds since 1970. */
export function unixNs(at: SimTime): bigint {
  return BigInt(Math.floor(at / SECOND) + epochSeconds()) * BigInt(SECOND) + BigInt(nanosecondsOf(at));
}

/** Parses RFC 3339 in UTC. Returns 0 for invalid text. */
export function momentOf(text: string): SimTime {
  const [, year, month, day, hour, minute, second, part = ''] =
    /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))?Z$/.exec(text) ?? [];
  if (year === undefined) return 0;
  const days = dayNumber(Number(year), Number(month), Number(day));
  const seconds = days * DAY_SECONDS + Number(hour) * 3600 + Number(minute) * 60 + Number(second) - epochSeconds();
  return Math.max(seconds * SECOND + Number(part.padEnd(9, '0')), 0);
}
