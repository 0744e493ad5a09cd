// The version of Docker Engine, as scenarios, options and the environment name it.

import { EXIT, UserError } from '@netreel/errors';
import {
  DEFAULT_ENGINE,
  ENGINE_CHOICES,
  type EngineVersion,
  engineNamed,
  engineOfApi,
  engineRemark,
} from '@netreel/sim';
import { z } from 'zod';
import { text } from '../values.js';

type Keys = Readonly<Record<string, unknown>>;

const unknownEngine = (given: string): string =>
  `no engine version ${JSON.stringify(given)}; expected ${ENGINE_CHOICES}`;

export const engineShape = text.transform((given, context): EngineVersion => {
  const version = engineNamed(given);
  if (version === undefined) context.addIssue({ code: 'custom', message: unknownEngine(given) });
  return version ?? z.NEVER;
});

/** The version that each of some hosts gets. */
export const upgradeShape = z
  .record(z.string(), engineShape, { error: 'expected hosts and versions: { host1: 29 }' })
  .refine((hosts) => Object.keys(hosts).length > 0, 'expected hosts and versions: { host1: 29 }');

/** The version for new labs that name neither an engine nor an API version. */
export function defaultEngine({ NETREEL_ENGINE: given = '' }: NodeJS.ProcessEnv): EngineVersion {
  const version = engineNamed(given);
  if (given !== '' && version === undefined) throw new UserError(EXIT.wrong, `NETREEL_ENGINE: ${unknownEngine(given)}`);
  return version ?? DEFAULT_ENGINE;
}

/** Whether a scenario chooses its engine. An API version stands for the engine that had it. */
export const namesEngine = ({ engine, api }: Keys): boolean => (engine ?? api) !== undefined;

/** What is simulated for the releases that a scenario's keys name, and for NETREEL_ENGINE where that decides. */
export function engineRemarks(keys: Keys, { NETREEL_ENGINE: usual = '' }: NodeJS.ProcessEnv): string[] {
  const names = keys['engine'] === engineNamed(usual) ? [usual] : [];
  withEngines(keys, (name) => (names.push(name), name));
  return [...new Set(names.flatMap((name) => engineRemark(name) ?? []))];
}

/** With a full release for each version, so that a file written from the keys keeps its engines. */
export const withReleases = (keys: Keys): Keys => withEngines(withEngineOfApi(keys), engineNamed);

export function withEngineOfApi(keys: Keys): Keys {
  const { engine, api } = keys;
  return engine === undefined && isScalar(api) ? { ...keys, engine: engineOfApi(String(api)) } : keys;
}

/** Replaces each version that the keys name: the lab's, its hosts' and its upgrades'. The others stay as written. */
export function withEngines(keys: Keys, replacementOf: (name: string) => EngineVersion | undefined): Keys {
  const replaced = (name: unknown): unknown => (isScalar(name) ? (replacementOf(String(name)) ?? name) : name);
  const inHost = (host: unknown): unknown => mapped(host, (value, key) => (key === 'engine' ? replaced(value) : value));
  // Steps may hold further steps.
  const inSteps = (steps: unknown): unknown =>
    mapped(steps, (value, key) => (key === 'upgrade' ? mapped(value, replaced) : inSteps(value)));
  return mapped(keys, (value, key) => {
    if (key === 'engine') return replaced(value);
    if (key === 'hosts') return mapped(value, inHost);
    return key === 'steps' || key === 'meanwhile' ? inSteps(value) : value;
  }) as Keys;
}

const isScalar = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number';

/** A list or a mapping with other values; anything else as it is. */
function mapped(value: unknown, change: (value: unknown, key?: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => change(item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, change(inner, key)]));
}
