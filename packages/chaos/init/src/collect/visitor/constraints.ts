// Values within the constraints that an input of HTML or a JSON Schema states.

import RandExp from 'randexp';
import { withinSeconds } from '@netreel/runtime';

export interface Constraints {
  readonly minLength?: number | undefined;
  readonly maxLength?: number | undefined;
  /** It may match anywhere, as in JSON Schema. */
  readonly pattern?: RegExp | undefined;
  /** Of dates and times, whose texts sort as their values do. */
  readonly earliest?: string | undefined;
  readonly latest?: string | undefined;
}

export interface Range {
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  readonly excluded?: readonly (number | undefined)[];
  /** A value is `base` and a whole number of steps. */
  readonly step?: number | undefined;
  readonly base?: number | undefined;
}

const LENGTH_MAX = 4096;
const SAMPLES_MAX = 40;
const PATTERN_SECONDS_MAX = 1;
/** The sources of the patterns that took too long. They count as absent. */
const slowPatterns = new Set<string>();

export function numberOf(written: unknown): number | undefined {
  const number = typeof written === 'string' && written.trim() !== '' ? Number(written) : written;
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined;
}

/** Undefined for an expression that is not JavaScript's with any of these flags. */
export function patternOf(source: unknown, flags: readonly string[]): RegExp | undefined {
  for (const each of typeof source === 'string' ? flags : []) {
    try {
      return new RegExp(source as string, each);
    } catch {
      continue;
    }
  }
  return undefined;
}

export function fits(text: string, constraints: Constraints): boolean {
  const { minLength = 0, maxLength = Infinity, pattern, earliest = text, latest = text } = constraints;
  if (text.length < minLength || text.length > maxLength || text < earliest || text > latest) return false;
  return pattern === undefined || (using(pattern, () => pattern.test(text)) ?? true);
}

function using<Result>({ source }: RegExp, work: () => Result): Result | undefined {
  if (slowPatterns.has(source)) return undefined;
  try {
    return withinSeconds(PATTERN_SECONDS_MAX, work);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') slowPatterns.add(source);
    return undefined;
  }
}

export const padded = (text: string, length: number, letter = 'x'): string =>
  text.padEnd(Math.min(length, LENGTH_MAX), letter);

/** A text that is not unique, and the same each time. */
export function textWithin(constraints: Constraints): string | undefined {
  const { minLength = 0, maxLength, pattern, earliest, latest } = constraints;
  const plain = ['sample', 'Sample', '1'].map((each) => padded(each, minLength, each.at(-1)).slice(0, maxLength));
  const isValid = (text: string | undefined): boolean => Boolean(text) && fits(text!, constraints);
  return [earliest, latest, ...plain].find(isValid) ?? (pattern && samplesOf(pattern, minLength).find(isValid));
}

function samplesOf(pattern: RegExp, minLength: number): string[] {
  const samples = using(pattern, () => {
    const generator = new RandExp(pattern.source);
    let state = 1;
    // Lehmer's generator, so that `init` writes the same scenario each time.
    generator.randInt = (from, to) => from + ((state = (state * 48_271) % 2_147_483_647) % (to - from + 1));
    return Array.from({ length: SAMPLES_MAX }, (_, index) => {
      generator.max = Math.min(index % 2 === 0 ? 3 : 2 * minLength + 8, LENGTH_MAX);
      return generator.gen();
    });
  });
  // Servers trim spaces, and many refuse more characters than their patterns do.
  const oddness = (text: string): number => text.replace(/[a-z\d]/gi, '').length;
  return (samples ?? []).filter(({ length }) => length <= LENGTH_MAX).sort((a, b) => oddness(a) - oddness(b));
}

export const isWithin = (number: number, { min = -Infinity, max = Infinity, excluded = [] }: Range): boolean =>
  number >= min && number <= max && !excluded.includes(number);

/** The valid number that is nearest to `wanted`. */
export function numberWithin(range: Range, wanted = 1): number {
  const { min = -Infinity, max = Infinity, base = 0 } = range;
  const step = range.step !== undefined && range.step > 0 ? range.step : undefined;
  const bounded = Math.min(Math.max(wanted, min), max);
  const near = step === undefined ? bounded : base + Math.round((bounded - base) / step) * step;
  const unit = step ?? Math.min(1, (max - min) / 2);
  const candidates = [near, near + unit, near - unit].map((each) => Number(each.toPrecision(15)));
  return candidates.find((each) => isWithin(each, range)) ?? bounded;
}
