// The Gregorian calendar in UTC, by whole numbers. Its eras of 400 years begin on 1 March, so leap days come last.

export const DAY_SECONDS = 86_400;
const ERA_DAYS = 146_097;
/** From 0000-03-01 to 1970-01-01. */
const DAYS_TO_1970 = 719_468;

export interface CivilTime {
  readonly year: number;
  /** January is 1. */
  readonly month: number;
  readonly day: number;
  /** Monday is 0. */
  readonly weekday: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
}

export function civilTime(unixSeconds: number): CivilTime {
  const days = Math.floor(unixSeconds / DAY_SECONDS);
  const rest = unixSeconds - days * DAY_SECONDS;
  const era = Math.floor((days + DAYS_TO_1970) / ERA_DAYS);
  const dayOfEra = days + DAYS_TO_1970 - era * ERA_DAYS;
  const leapDays = Math.floor(dayOfEra / 1460) - Math.floor(dayOfEra / 36_524) + Math.floor(dayOfEra / 146_096);
  const yearOfEra = Math.floor((dayOfEra - leapDays) / 365);
  const dayOfYear = dayOfEra - daysBeforeYear(yearOfEra);
  const monthFromMarch = Math.floor((5 * dayOfYear + 2) / 153);
  const month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9;
  return {
    year: era * 400 + yearOfEra + (month <= 2 ? 1 : 0),
    month,
    day: dayOfYear - daysBeforeMonth(monthFromMarch) + 1,
    weekday: (((days + 3) % 7) + 7) % 7,
    hour: Math.floor(rest / 3600),
    minute: Math.floor(rest / 60) % 60,
    second: rest % 60,
  };
}

/** Days from 1970-01-01 to a date. Month 13 is the next January. */
export function dayNumber(year: number, month: number, day: number): number {
  const [marchYear, monthFromMarch] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  return daysBeforeYear(marchYear) + daysBeforeMonth(monthFromMarch) + day - 1 - DAYS_TO_1970;
}

export const daysOfMonth = (year: number, month: number): number =>
  dayNumber(year, month + 1, 1) - dayNumber(year, month, 1);

const daysBeforeYear = (year: number): number =>
  365 * year + Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400);

const daysBeforeMonth = (monthFromMarch: number): number => Math.floor((153 * monthFromMarch + 2) / 5);
