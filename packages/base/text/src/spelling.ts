// Numbers and units as people spell them: `10 %`, `20 ms`, `10S`, `100μs`, `1_000`. One value has many spellings; what
// could mean two values is a problem that says so.

import { HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND } from '@netreel/sim';

/** A value that was read, or why it could not be. */
export type Spelled = number | { readonly problem: string };

/** The same text in plain letters: without full-width forms, with one kind of space and one micro sign. */
export function plainSpelling(text: string): string {
  // NFKC makes the micro sign U+00B5 a Greek mu.
  return text
    .normalize('NFKC')
    .replace(/[\s\u200b]+/g, ' ')
    .trim()
    .replaceAll('μ', 'u')
    .replace(/[\u2212\u2013]/g, '-');
}

const NUMBER = String.raw`\d[\d_]*(?:\.\d+)?|\.\d+`;

/** `1,5` is one and a half to some and fifteen to others. */
function commaProblem(text: string): string | undefined {
  return /\d,\d/.test(text)
    ? `${JSON.stringify(text)} has a comma; write a decimal point, and no thousands separator`
    : undefined;
}

/** The quantities of a text that has nothing else, such as `5ms 10ms` or `1 %; 2 %`. Empty for any other text. */
export function quantitiesIn(text: string): string[] {
  const parts = plainSpelling(text).split(/(?: ?; ?| ?, | )(?=\.?\d)/);
  return parts.every((part) => /^(?:\d[\d_]*(?:\.\d+)?|\.\d+) ?[a-z%/]*$/i.test(part) && !/ to$/i.test(part))
    ? parts
    : [];
}

/** How many of the smallest unit `digits` of a unit are; what is smaller than one is cut off. */
function scaled(digits: string, unit: number): number {
  const [whole = '', fraction = ''] = digits.replaceAll('_', '').split('.');
  const places = fraction.slice(0, 9);
  return Number(whole) * unit + Math.floor((Number(places.padEnd(9, '0')) * unit) / 1_000_000_000);
}

const DURATIONS: ReadonlyMap<string, number> = new Map(
  (
    [
      ['ns nsec nanosecond nanoseconds', 1],
      ['us usec microsecond microseconds', MICROSECOND],
      ['ms msec millisecond milliseconds', MILLISECOND],
      ['s sec secs second seconds', SECOND],
      ['m min mins minute minutes', MINUTE],
      ['h hr hrs hour hours', HOUR],
      ['d day days', 24 * HOUR],
    ] as const
  ).flatMap(([names, ns]) => names.split(' ').map((name) => [name, ns] as const)),
);

/** In nanoseconds. */
export function readDuration(given: string | number): Spelled {
  const text = plainSpelling(String(given)).toLowerCase();
  if (/^0(\.0*)?$/.test(text)) return 0;
  const comma = commaProblem(text);
  if (comma !== undefined) return { problem: comma };
  const shown = JSON.stringify(given);
  if (new RegExp(`^(?:${NUMBER})$`).test(text)) return { problem: `${shown} has no unit; write ${text}s or ${text}ms` };
  if (text.startsWith('-')) return { problem: `${shown} is negative` };
  const part = new RegExp(`(${NUMBER}) ?([a-z]+) ?`, 'y');
  const parts = quantitiesIn(text);
  const several = {
    problem: `${shown} is ${parts.length} values; write one, or a list such as [${parts.join(', ')}] under sweep`,
  };
  if (parts.length > 1 && /[,;]/.test(text)) return several;
  let totalNs = 0;
  let lastUnitNs = Infinity;
  while (part.lastIndex < text.length) {
    const [, digits, unit = ''] = part.exec(text) ?? [];
    const unitNs = DURATIONS.get(unit);
    if (digits === undefined || unitNs === undefined) {
      return { problem: `${shown} is not a duration; expected for example 200us, 1.5s or 2m` };
    }
    // The units of one duration fall, as in `1m 30s`.
    if (parts.length > 1 && unitNs >= lastUnitNs) return several;
    lastUnitNs = unitNs;
    totalNs += scaled(digits, unitNs);
  }
  if (text === '') return { problem: `${shown} is not a duration; expected for example 200us, 1.5s or 2m` };
  return Number.isSafeInteger(totalNs) ? totalNs : { problem: `${shown} is longer than a run can last: 104 days` };
}

/** `10%` in parts of a million. */
export function readShare(given: string | number, mostPercent = 100): Spelled {
  const text = plainSpelling(String(given)).toLowerCase();
  const comma = commaProblem(text);
  if (comma !== undefined) return { problem: comma };
  const shown = JSON.stringify(given);
  const [, digits] = new RegExp(`^(${NUMBER}) ?(?:%|percent)$`).exec(text) ?? [];
  const ppm = digits === undefined ? NaN : scaled(digits, 10_000);
  if (ppm <= mostPercent * 10_000) return ppm;
  if (ppm > 0) return { problem: `${shown} is more than ${mostPercent}%` };
  const bare = Number(text === '' ? NaN : text);
  const meant =
    bare > 0 && bare < 1
      ? `; write ${Number((bare * 100).toFixed(4))}%`
      : bare >= 1 && bare <= mostPercent
        ? `; write ${text}%`
        : '; expected for example 10% or 0.5%';
  return { problem: `${shown} is not a percentage${meant}` };
}

const BITS: ReadonlyMap<string, number> = new Map([
  ['', 1],
  ['k', 1_000],
  ['m', 1_000_000],
  ['g', 1_000_000_000],
]);

/** `100Mbit`, `1 Gbit/s`, `10Gbps` in bits a second. */
export function readBandwidth(given: string | number): Spelled {
  const text = plainSpelling(String(given));
  const comma = commaProblem(text);
  if (comma !== undefined) return { problem: comma };
  const [, digits, factor = '', unit = ''] =
    new RegExp(`^(${NUMBER}) ?([kmg]?)(bits?(?:/s|ps)?|b/s|bps)$`, 'i').exec(text) ?? [];
  const shown = JSON.stringify(given);
  if (digits !== undefined && /^B(\/s|ps)$/.test(unit)) {
    const bits = `${Number((Number(digits.replaceAll('_', '')) * 8).toFixed(6))}${factor.toUpperCase()}bit`;
    return { problem: `${shown} counts bytes; a bandwidth counts bits: write ${bits}` };
  }
  const bits = digits === undefined ? 0 : scaled(digits, BITS.get(factor.toLowerCase())!);
  return Number.isSafeInteger(bits) && bits > 0
    ? bits
    : { problem: `${shown} is not a bandwidth; expected for example 100Mbit or 10Gbit` };
}

const BYTES: ReadonlyMap<string, number> = new Map([
  ['', 1],
  ['k', 1_000],
  ['m', 1_000_000],
  ['g', 1_000_000_000],
  ['ki', 1024],
  ['mi', 1024 * 1024],
  ['gi', 1024 * 1024 * 1024],
]);

/** `40kB`, `20 MB`, `1MiB` in bytes. */
export function readSize(given: string | number): Spelled {
  const text = plainSpelling(String(given));
  const comma = commaProblem(text);
  if (comma !== undefined) return { problem: comma };
  const [, digits, factor = ''] = new RegExp(`^(${NUMBER}) ?((?:[kmg]i?)?)(?:b|bytes?)$`, 'i').exec(text) ?? [];
  const bytes = digits === undefined ? NaN : scaled(digits, BYTES.get(factor.toLowerCase())!);
  return Number.isSafeInteger(bytes)
    ? bytes
    : { problem: `${JSON.stringify(given)} is not a size; expected for example 40kB or 20MB` };
}

const RATE = /^(\d{1,6}(?:\.\d{1,6})?|\.\d{1,6})(?: ?(?:\/|per) ?(s|sec|second|m|min|minute|h|hour))?$/;

/** `50/s`, `2.5 / sec` or `10 per minute` as `50/s`, and the ramp `5 to 50/s` as `5/s..50/s`. Otherwise undefined. */
export function readRate(given: string): string | undefined {
  const ends = (rangeEnds(given) ?? [given]).map((end) => RATE.exec(plainSpelling(end).toLowerCase()) ?? []);
  const lastUnit = ends.at(-1)![2];
  // A count such as 1.000 may mean a thousand.
  if (lastUnit === undefined || ends.some(([, count]) => count === undefined || /^[1-9]\d{0,2}\.000$/.test(count))) {
    return undefined;
  }
  if (ends.every(([, count]) => Number(count) === 0)) return undefined;
  return ends.map(([, count, unit = lastUnit]) => `${Number(count)}/${unit[0]}`).join('..');
}

export const isRamp = (rate: string): boolean => readRate(rate)?.includes('..') === true;

/** A whole number: `3`, `1_000`, `1e3`, `0x1F`, `0o17`. */
export function readWhole(given: string | number): Spelled {
  const text = plainSpelling(String(given)).toLowerCase();
  const comma = commaProblem(text);
  if (comma !== undefined) return { problem: comma };
  if (/^[1-9]\d{0,2}\.000$/.test(text)) {
    return { problem: `${JSON.stringify(given)} is ambiguous; write ${text.replace('.', '')} or ${Number(text)}` };
  }
  const digits = /^[-+]?\d[\d_]*(?:\.0*)?(?:e\+?\d{1,2})?$|^0x[\da-f_]+$|^0o[0-7_]+$/.test(text)
    ? Number(text.replaceAll('_', ''))
    : NaN;
  return Number.isSafeInteger(digits) ? digits : { problem: `expected a whole number, not ${JSON.stringify(given)}` };
}

/** Both ends of `1 to 5`, `1-5`, `1..5`, `5s to 20s`; undefined for what is no range. */
export function rangeEnds(given: string): readonly [from: string, to: string] | undefined {
  const [, from, to] = /^([\d.][^-]*?)(?: to | ?(?:-|\.\.\.?|…) ?)(\d.*)$/i.exec(plainSpelling(given)) ?? [];
  return from === undefined ? undefined : [from, to!];
}
