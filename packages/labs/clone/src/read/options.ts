// Turns fields of API objects into docker options, and finds the fields that have none.

import { shellWord } from '@netreel/text';
import { writeDuration } from '@netreel/sim';
import type { Option } from '../cluster.js';
import type { ApiHealthcheck } from './api.js';

/** The option for each field. */
export type Flags = Readonly<Record<string, string>>;

const DURATION = /^health-timeout$|-(interval|period|delay|window|monitor)$/;
/** Options whose default is not 0. */
const ZERO_COUNTS = /^(stop-timeout|stop-grace-period|restart-delay)$/;

/** None for an empty value, one for each entry of a list or map. */
export function option(flag: string, value: unknown): Option[] {
  if (!value && !(value === 0 && ZERO_COUNTS.test(flag))) return [];
  if (value === true) return [[flag]];
  if (Array.isArray(value)) return value.flatMap((each) => option(flag, each));
  if (typeof value === 'object')
    return option(
      flag,
      Object.entries(value)
        .map((pair) => pair.join('='))
        .sort(),
    );
  return [[flag, typeof value === 'number' && DURATION.test(flag) ? writeDuration(value) : String(value)]];
}

export const optionsOf = (fields: object | null | undefined, flags: Flags): Option[] =>
  Object.entries(flags).flatMap(([field, flag]) => option(flag, (fields as Record<string, unknown>)?.[field]));

export const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(isSet) : Boolean(value);

/** The keys whose condition holds. */
export const those = (conditions: Readonly<Record<string, unknown>>): string[] =>
  Object.keys(conditions).filter((key) => conditions[key]);

export function healthOptions(check: ApiHealthcheck | null | undefined): Option[] {
  const [form, ...words] = check?.Test ?? [];
  if (form === 'NONE') return [['no-healthcheck']];
  return [
    ...option('health-cmd', (form === 'CMD' ? words.map(shellWord) : words).join(' ')),
    ...optionsOf(check, {
      Interval: 'health-interval',
      Timeout: 'health-timeout',
      Retries: 'health-retries',
      StartPeriod: 'health-start-period',
      StartInterval: 'health-start-interval',
    }),
  ];
}

export const isAnonymousVolume = (name: string): boolean => /^([\da-f]{64})?$/.test(name);

/** Undefined for a mount that cannot be cloned: the simulated host has none of the real one's files. */
export function mountOption(type: string, source: string, target: string, isReadOnly: boolean): Option[] | undefined {
  if (type === 'volume' && isAnonymousVolume(source)) return [];
  const isKnown = type === 'volume' || type === 'tmpfs' || /^(\/var)?\/run\/docker\.sock$/.test(source);
  if (!isKnown || /[,"]/.test(target)) return undefined;
  return option(
    'mount',
    `type=${type},${source && `source=${source},`}target=${target}${isReadOnly ? ',readonly' : ''}`,
  );
}

/** Without digest and default parts. An image that is known only by its id gets a name. */
export function imageName(reference: string): string {
  const id = /^(?:sha256:)?([\da-f]{12})[\da-f]*$/.exec(reference)?.[1];
  return id !== undefined
    ? `image-${id}`
    : reference
        .replace(/@.*$/, '')
        .replace(/:latest$/, '')
        .replace(/^docker\.io\/(library\/)?/, '');
}

/** The short form of an image's id, or of the digest in a reference. */
export const imageIdIn = (text: string): string | undefined => /(?:^|sha256:)([\da-f]{12})[\da-f]{52}$/.exec(text)?.[1];
