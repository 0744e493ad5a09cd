// The scenario keys `compose` and `stack`.

import { dirname, relative, resolve } from 'node:path';
import { type Json, MINUTE } from '@netreel/sim';
import { z } from 'zod';
import { backupShape } from '../drill/backup-shape.js';
import { dataShape, ownerShape } from '../lab/share.js';
import { duration, text, word } from '../values.js';

const words = word.transform((one) => [one]).or(z.array(word).min(1));
const files = word.or(z.array(word).min(1));

const isPort = (given: string): boolean => /^[1-9]\d*$/.test(given) && Number(given) < 2 ** 16;
const portPair = z
  .string()
  .refine(
    (pair) => pair.split(':').length === 2 && pair.split(':').every(isPort),
    'expected the host\'s port and the container\'s, such as "18001:3000"',
  );

const oldVersion = z.strictObject({
  folder: word.optional().describe("The project's folder as it was in that version (default: its present one)"),
  images: z.record(z.string(), word).default({}).describe('By service: its image in that version'),
  unversioned: z
    .array(word)
    .default([])
    .describe("Paths from the project's folder that both versions have, although that folder lacks them"),
  added: z.array(word).optional().describe("Paths from the project's folder that only the present version has"),
});

export type UpgradeFrom = z.output<typeof oldVersion>;

const settings = z.strictObject({
  'files': files
    .default('.')
    .describe('A file with its override file, a folder, or a list of files as with -f (default: .)'),
  'project': word.optional().describe("Name of the project (default: its name:, else its folder's)"),
  'profiles': words.optional().describe('Profiles to enable'),
  'tests': words.optional().describe('Services that run tests. They are not started, but what they depend on is'),
  'env-file': words.optional().describe('Files with variables, instead of .env'),
  'environment': z.record(z.string(), text).optional().describe('Variables for interpolation, before all others'),
  'placement': z
    .record(z.string(), words)
    .optional()
    .describe('The host of a service, or hosts for its replicas (default: spread evenly)'),
  'publish': z
    .record(z.string(), words.pipe(z.array(portPair)))
    .optional()
    .describe('By service: more ports to publish in the lab, such as "18001:3000"'),
  'data': dataShape
    .optional()
    .describe("Paths from the project's folder that hold its data and begin empty, such as ./db; !PATH keeps a file"),
  'owners': z
    .record(z.string(), z.record(z.string(), ownerShape))
    .optional()
    .describe(
      "By service and path in it: the UID:GID of a bind mount, or a path in one, that is not the share-owner's",
    ),
  'wait': z
    .literal(false)
    .or(duration)
    .default(5 * MINUTE)
    .describe('How long services may take to be running and healthy, or false (default: 5m)'),
  'checkout': z
    .strictObject({ without: z.array(word).default([]).describe("Paths from the project's folder that are left out") })
    .optional()
    .describe(
      "Gives the hosts the project's folder, for the scripts of a backup or an upgrade. A drill writes this key",
    ),
  'upgrade-from': oldVersion
    .optional()
    .describe('Deploys an older version instead. A drill writes this key into the file of an upgrade'),
});

/** A file, a list of files, or settings. */
export const composeShape = files.transform((given) => settings.parse({ files: given })).or(settings);

const contents = (kind: string) =>
  z.record(z.string(), text).optional().describe(`The contents of external ${kind}, by name (default: a placeholder)`);

const stackSettings = settings
  .pick({
    'environment': true,
    'publish': true,
    'data': true,
    'owners': true,
    'wait': true,
    'checkout': true,
    'upgrade-from': true,
  })
  .extend({
    'files': files.default('.').describe('A stack file, its folder, or a list of files as with -c (default: .)'),
    'project': word.optional().describe("Name of the stack (default: its folder's)"),
    'env-file': words.optional().describe('Files with variables for interpolation. Like Docker, a stack ignores .env'),
    'secrets': contents('secrets'),
    'configs': contents('configs'),
  });

export const stackShape = files.transform((given) => stackSettings.parse({ files: given })).or(stackSettings);

export type StackShape = z.output<typeof stackShape>;

/** The key with which a scenario deploys its project. */
export const projectKeyOf = (scenario: unknown): 'compose' | 'stack' | undefined =>
  (['stack', 'compose'] as const).find((key) => (scenario as Record<string, unknown>)[key] !== undefined);

/** The key after it was read. */
export type ComposeShape = z.output<typeof composeShape>;

/** Rewrites the key `compose` or `stack` of the scenario `file` for a copy of it in another folder. */
export function composeElsewhere(compose: unknown, file: string, copy: string): Json {
  const moved = (given: unknown): unknown =>
    Array.isArray(given)
      ? given.map(moved)
      : relative(resolve(dirname(copy)), resolve(dirname(file), String(given))) || '.';
  const { 'files': paths = '.', 'env-file': envFiles, 'upgrade-from': from, ...rest } = projectSettingsOf(compose);
  const { folder } = (from ?? {}) as Record<string, unknown>;
  return {
    files: moved(paths),
    ...(envFiles === undefined ? {} : { 'env-file': moved(envFiles) }),
    ...rest,
    ...(from === undefined
      ? {}
      : { 'upgrade-from': { ...from, ...(folder !== undefined && { folder: moved(folder) }) } }),
  } as Json;
}

/** The long form of the key `compose` or `stack`, as it is written. */
const projectSettingsOf = (given: unknown): Record<string, unknown> =>
  (typeof given === 'object' && !Array.isArray(given) ? given : { files: given }) as Record<string, unknown>;

/** The scenario with this key `upgrade-from` in its project, or without that key. */
export function withUpgradeFrom<Scenario extends object>(scenario: Scenario, from: object | undefined): Scenario {
  const key = projectKeyOf(scenario)!;
  const settings = { ...projectSettingsOf(scenario[key as keyof Scenario]) };
  delete settings['upgrade-from'];
  return { ...scenario, [key]: { ...settings, ...(from && { 'upgrade-from': from }) } };
}

/** The scenario with the key `checkout` in its project, if it has this key under `drill`. */
export function withCheckout<Scenario extends object>(scenario: Scenario, scripts: ScriptsKey | undefined): Scenario {
  const key = projectKeyOf(scenario);
  const { drill } = scenario as { drill?: Record<string, unknown> };
  if (key === undefined || scripts === undefined || !drill?.[scripts]) return scenario;
  const checkout = { without: backupShape.safeParse(drill['backup']).data?.keep ?? [] };
  return { ...scenario, [key]: { checkout, ...projectSettingsOf(scenario[key as keyof Scenario]) } };
}

export type ScriptsKey = 'backup' | 'upgrade';

export function hasUpgradeFrom(scenario: object): boolean {
  const key = projectKeyOf(scenario);
  return key !== undefined && 'upgrade-from' in projectSettingsOf(scenario[key as keyof object]);
}
