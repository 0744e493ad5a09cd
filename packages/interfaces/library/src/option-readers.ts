// Reads the options of the functions that stand for commands.

import { EXIT, UserError } from '@netreel/errors';
import { ENGINE_CHOICES, type EngineVersion, engineNamed, engineRemark } from '@netreel/sim';
import { didYouMean, isPlainObject, readSize } from '@netreel/text';
import { type Duration, millisecondsOf, nanosecondsOf } from './duration.js';

/** Checks a value, which JavaScript may give in any type, and returns it as a request has it. */
export type Reader<Value> = (key: string, given: unknown) => Value;
export type Readers<Options> = { readonly [Key in keyof Options]-?: Reader<unknown> };
type Read<Table extends Record<string, Reader<unknown>>> = { readonly [Key in keyof Table]?: ReturnType<Table[Key]> };

export function refuse(key: string, problem: string): never {
  throw new UserError(EXIT.wrong, `${key}: ${problem}`);
}

/** `caller` is the function that has got the options. */
export function refuseUnknown(caller: string, options: unknown, known: readonly string[]): void {
  if (typeof options !== 'object' || options === null) refuse(caller, 'expected an object of options');
  const key = Object.keys(options).find((each) => !known.includes(each));
  if (key === undefined) return;
  refuse(key, `${caller} has no such option${didYouMean(key, known) || `; there are ${known.join(', ')}`}`);
}

/** An option that is undefined counts as absent. */
export function readOptions<Table extends Record<string, Reader<unknown>>>(
  caller: string,
  options: object,
  readers: Table,
): Read<Table> {
  refuseUnknown(caller, options, Object.keys(readers));
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return Object.fromEntries(given.map(([key, value]) => [key, readers[key]!(key, value)])) as Read<Table>;
}

export const flag: Reader<boolean> = (key, given) =>
  typeof given === 'boolean' ? given : refuse(key, 'expected true or false');

export const text: Reader<string> = (key, given) =>
  typeof given === 'string' && given !== '' ? given : refuse(key, 'expected a string that is not empty');

export const scalar: Reader<string> = (key, given) =>
  ['string', 'number', 'boolean'].includes(typeof given)
    ? String(given)
    : refuse(key, 'expected a string, a number or a boolean');

export const whole =
  (least: number, most = Number.MAX_SAFE_INTEGER): Reader<number> =>
  (key, given) =>
    typeof given === 'number' && Number.isInteger(given) && given >= least && given <= most
      ? given
      : refuse(key, `expected a whole number, ${least} ${most < Number.MAX_SAFE_INTEGER ? `to ${most}` : 'or more'}`);

export const oneOf =
  <Name extends string>(names: readonly Name[]): Reader<Name> =>
  (key, given) =>
    names.find((name) => name === given)
    ?? refuse(key, `expected one of ${names.join(', ')}${didYouMean(String(given), names)}`);

/** A single value stands for a list of it. */
export const listOf =
  <Value>(item: Reader<Value>): Reader<readonly Value[]> =>
  (key, given) =>
    [given].flat().map((each) => item(key, each));

export const byName =
  <Value>(item: Reader<Value>): Reader<Readonly<Record<string, Value>>> =>
  (key, given) =>
    isPlainObject(given)
      ? Object.fromEntries(Object.entries(given).map(([name, each]) => [name, item(`${key}.${name}`, each)]))
      : refuse(key, 'expected an object');

export const milliseconds: Reader<number> = (key, given) => millisecondsOf(nanosecondsOf(key, given as Duration));

export const bytes: Reader<number> = (key, given) => {
  const size = typeof given === 'string' ? readSize(given) : whole(1)(key, given);
  return typeof size === 'number' ? size : refuse(key, "expected bytes, or a size with a unit, such as '500MB'");
};

/** As a number, the release 29.10 cannot be told from 29.1. */
export const engineName: Reader<string> = (key, given) =>
  given === 29.1 ? refuse(key, "as a number, 29.10 is 29.1; write '29.10' or '29.1'") : String(given);

export const engine: Reader<EngineVersion> = (key, given) => {
  const name = engineName(key, given);
  const remark = engineRemark(name);
  if (remark !== undefined) process.emitWarning(remark, 'NetreelWarning');
  return engineNamed(name) ?? refuse(key, `expected ${ENGINE_CHOICES}`);
};

/** Of `ScenarioChoices` and `WorkerOptions`. */
export const SHARED_READERS = {
  vars: byName(scalar),
  engine,
  images: listOf(text),
  fromEngine: text,
  on: text,
  priority: whole(1, 100),
  wait: milliseconds,
  withSecrets: flag,
};

/** By option: those of which it needs one, and those that it excludes. */
const RULES: Readonly<Record<string, { readonly needs?: readonly string[]; readonly excludes?: readonly string[] }>> = {
  priority: { needs: ['on'] },
  wait: { needs: ['on'] },
  fetch: { needs: ['on'] },
  store: { excludes: ['on', 'redis'] },
  withSecrets: { needs: ['on', 'store', 'out'] },
  withoutSecrets: { needs: ['store'], excludes: ['withSecrets'] },
};

/** Refuses an option that the others would leave without effect. */
export function mustFitTogether(options: object): void {
  const given = Object.keys(options);
  for (const key of given) {
    const { needs, excludes = [] } = RULES[key] ?? {};
    if (needs?.every((other) => !given.includes(other))) refuse(key, `it needs ${needs.join(' or ')}`);
    const other = excludes.find((each) => given.includes(each));
    if (other !== undefined) refuse(key, `it cannot be used with ${other}`);
  }
}
