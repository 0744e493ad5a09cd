// Values of scenarios, and of options that take the same: durations, shares, bandwidths, patterns, names. They accept
// what `spelling.ts` reads. A text may be written as a number: `title: 3.10`.

import { javascriptExpression } from '@netreel/patterns';
import {
  type Spelled,
  plainSpelling,
  readBandwidth,
  readDuration,
  readShare,
  readSize,
  readWhole,
  similar,
} from '@netreel/text';
import { z } from 'zod';

const numberOrText = z.string().or(z.number());

const spelled = (read: (given: string | number) => Spelled) => numberOrText.transform((given, context) => {
  const value = read(given);
  if (typeof value === 'number') return value;
  context.addIssue({ code: 'custom', message: value.problem });
  return z.NEVER;
});

/** In nanoseconds. */
export const duration = spelled(readDuration);
/** In bytes. */
export const size = spelled(readSize);
/** In bits a second. */
export const bandwidth = spelled(readBandwidth);
/** A share, `10%` or `0.5%`, in parts of a million. */
export const share = spelled(readShare);
/** The same where more than all makes sense. */
export const percentage = spelled((given) => readShare(given, 999));

/** A text, whatever YAML takes it for. */
export const text = z.union([z.string(), z.number(), z.boolean()]).transform(String);
/** The same, but not empty. */
export const word = text.refine((given) => given.trim() !== '', 'expected a non-empty string');

/** A port with or without its protocol; neither for `any`. */
export interface PortChoice {
  readonly port?: number;
  readonly protocol?: 'tcp' | 'udp';
}

/** Reads `5432`, `53/udp` or `any`. A string says what is wrong. */
export function readPort(given: string): PortChoice | string {
  const spelling = plainSpelling(given).toLowerCase();
  if (spelling === 'any') return {};
  const [, digits, protocol] = /^(\d{1,5})(?:\/(tcp|udp))?$/.exec(spelling) ?? [];
  const number = Number(digits);
  if (!(number >= 1 && number <= 65_535)) return 'expected a port from 1 to 65535, such as 5432 or 53/udp, or any';
  return protocol === undefined ? { port: number } : { port: number, protocol: protocol as 'tcp' | 'udp' };
}

/** See `readPort`. */
export const port = numberOrText.transform((given, context) => {
  const choice = readPort(String(given));
  if (typeof choice !== 'string') return choice;
  context.addIssue({ code: 'custom', message: choice });
  return z.NEVER;
});

/** A whole number within these bounds. */
export const whole = (least: number, most = Number.MAX_SAFE_INTEGER) =>
  z.int().min(least).max(most).or(z.string().transform((given, context) => {
    const value = readWhole(given);
    const problem = typeof value !== 'number' ? value.problem
      : value < least || value > most ? boundsProblem(value, least, most) : undefined;
    if (problem === undefined) return value as number;
    context.addIssue({ code: 'custom', message: problem });
    return z.NEVER;
  }));

export function boundsProblem(value: unknown, least: number, most: number): string {
  const bounds = most === Number.MAX_SAFE_INTEGER ? `${least} or more` : `${least} to ${most}`;
  return `expected ${bounds}, not ${String(value)}`;
}

const YES = ['true', 'yes', 'on'];
const NO = ['false', 'no', 'off'];

export const flag = z.boolean().or(z.string().transform((given, context) => {
  const answer = plainSpelling(given).toLowerCase();
  if (YES.includes(answer) || NO.includes(answer)) return YES.includes(answer);
  context.addIssue({ code: 'custom', message: `expected true or false, not ${JSON.stringify(given)}` });
  return z.NEVER;
}));

/** Whether a shape is {@link flag}, with a description of its own or without. */
export const isFlag = (shape: z.ZodType): boolean => shape instanceof z.ZodUnion
  && shape.options[0] instanceof z.ZodBoolean;

/** One of a few words, in small or capital letters. */
export const oneOf = <const W extends string>(words: readonly W[], problem?: string) =>
  z.enum(words).or(z.string().transform((given, context) => {
    const meant = plainSpelling(given).toLowerCase();
    const found = words.find((each) => each.toLowerCase() === meant);
    if (found !== undefined) return found;
    const near = similar(meant, words);
    context.addIssue({ code: 'custom', message: problem ?? `${JSON.stringify(given)} is not one of ${words.join(', ')}${
      near === undefined ? '' : `; did you mean ${near}?`}` });
    return z.NEVER;
  }));

/** A text that has to occur, or a regular expression between slashes. */
export const textMatch = text.transform((source, context) => {
  const match = /^\/([^]*)\/([imsu]*)$/.exec(source);
  if (match === null) {
    // Macs write an accent as a letter of its own: `é` is the same text in one and in two.
    const composed = source.normalize('NFC');
    return { source, matches: (given: string) => given.includes(source) || given.normalize('NFC').includes(composed) };
  }
  try {
    const expression = javascriptExpression(match[1]!, match[2]);
    return { source, matches: (given: string) => expression.matches(given) };
  } catch (error) {
    context.addIssue({ code: 'custom', message: `${source} is not a regular expression: ${(error as Error).message}` });
    return z.NEVER;
  }
});

/** One name or several. */
export const names = word.transform((name) => [name]).or(z.array(word).min(1));

/** Such as `GET /prices/*`. */
export const requestPattern = text.transform((given) => given.trim())
  .refine((given) => given.length > 0 && given.length <= 1000, 'expected 1 to 1000 characters, such as GET /prices/*');
