import assert from 'node:assert/strict';
import { DAY_SECONDS, civilTime, dayNumber, daysOfMonth } from './calendar.js';

it('agrees with Date from the year 1 to 2500', () => {
  for (let days = -719_162; days < 194_000; days += 97) {
    const seconds = days * DAY_SECONDS + (Math.abs(days) % DAY_SECONDS);
    const date = new Date(seconds * 1000);
    const { year, month, day, hour, minute, second, weekday } = civilTime(seconds);
    assert.deepEqual(
      [year, month, day, hour, minute, second, (weekday + 1) % 7, dayNumber(year, month, day)],
      [...date.toISOString().match(/\d+/g)!.slice(0, 6).map(Number), date.getUTCDay(), days],
    );
  }
});

it('knows the leap years, and December', () => {
  expect([2023, 2024, 2100, 2400].map((year) => daysOfMonth(year, 2))).toEqual([28, 29, 28, 29]);
  expect(daysOfMonth(2023, 12)).toBe(31);
});
