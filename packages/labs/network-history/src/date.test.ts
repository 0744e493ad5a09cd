import { readClockTime, readDate } from './date.js';

it.each(['2026-03-01T13:00:00Z', '2026-03-01 14:00+01:00', '2026-03-01 8:00 -0500', '2026-03-01 13:00'])(
  'reads %s',
  (text) => expect(readDate(text, 'Z')).toBe(Date.UTC(2026, 2, 1, 13)),
);

it.each(['2026-02-30', '2026-13-01', '01/02/2026', '2026-03-01 25:00', '14:00'])('refuses %s as a date', (text) =>
  expect(readDate(text, 'Z')).toBeUndefined(),
);

it('takes the nearest occurrence of a time of day, in local time unless it has a zone', () => {
  expect(readClockTime('23:50Z', Date.UTC(2026, 2, 1, 0, 10))).toBe(Date.UTC(2026, 1, 28, 23, 50));
  expect(readClockTime('14:03', new Date(2026, 2, 1, 9).getTime())).toBe(new Date(2026, 2, 1, 14, 3).getTime());
});
