// Dates and times of day as people type them: 2026-03-01T14:03:00Z, 2026-03-01 14:03+01:00, 14:03.

const DATE = /^(\d{4}-\d\d-\d\d)(?:[T ](.+))?$/i;
const TIME = /^(\d\d?):(\d\d)(:\d\d(?:\.\d{1,9})?)? ?(Z|UTC|[+-]\d\d:?\d\d)?$/i;
const DAY_MS = 86_400_000;

/** Milliseconds since 1970; undefined if the text is not a date. `zone` applies if it names none; '' is local time. */
export function readDate(text: string, zone: 'Z' | ''): number | undefined {
  const [, day, time = '0:00'] = DATE.exec(text) ?? [];
  const [, hour, minute, second = '', offset = zone] = TIME.exec(time) ?? [];
  if (day === undefined || hour === undefined) return undefined;
  const ms = Date.parse(`${day}T${hour.padStart(2, '0')}:${minute}${second}${offset.replace(/utc|z/i, 'Z')}`);
  // Date.parse accepts 30 February.
  return Number.isNaN(ms) || !new Date(day).toISOString().startsWith(day) ? undefined : ms;
}

/** A date, or the occurrence of a time of day that is nearest to `nearMs`. Local time unless a zone is given. */
export function readClockTime(text: string, nearMs: number): number | undefined {
  if (!TIME.test(text)) return readDate(text, '');
  return [-1, 0, 1]
    .map((days) => new Date(nearMs + days * DAY_MS).toISOString().slice(0, 10))
    .flatMap((day) => readDate(`${day}T${text}`, '') ?? [])
    .sort((a, b) => Math.abs(a - nearMs) - Math.abs(b - nearMs))[0];
}
