// The keys of a scenario that build a run's lab again. They are read back, and each field that differs is reported.

import { isDeepStrictEqual } from 'node:util';
import { UserError } from '@netreel/errors';
import { type ScenarioText, readScenario, storedEngine } from '@netreel/scenario';
import { type LabSpec, type SharedFolder, engineProfile, imagesOfLab } from '@netreel/sim';
import { stringify } from 'yaml';
import { type Keys, LAB_FIELDS, topologyKeys } from './lab-fields.js';

export interface LabKeys {
  readonly keys: Keys;
  /** The commands that keys such as `swarm` and `compose` run before a scenario's steps. */
  readonly setUp: readonly { readonly host: string; readonly command: string }[];
  /** What the lab has and the keys lack. */
  readonly missing: readonly string[];
}

/** Keys of a scenario that say what is done and checked; all others describe the lab. */
const SCRIPT_KEYS = new Set([
  'steps',
  'meanwhile',
  'explore',
  'always',
  'eventually',
  'availability',
  'measure',
  'never',
  'sometimes',
]);

const DIGEST_KEYS = new Set(['shared', 'programs-taken']);

export const scriptKeys = ({ value }: ScenarioText): Keys =>
  Object.fromEntries(Object.entries(value as Keys).filter(([key]) => SCRIPT_KEYS.has(key)));

/**
 * `source` is the run's scenario. Options of `up`, and the library, add settings that no text has. The result also has
 * the keys of `script`.
 */
export function labKeys(recorded: LabSpec, source: ScenarioText | undefined, script: Keys = {}): LabKeys {
  // An export names its engine, as NETREEL_ENGINE would otherwise choose one.
  const nodes = recorded.nodes.map((node) =>
    node.engine ? { ...node, engine: engineProfile(node.engine).release } : node,
  );
  const images = imagesOfLab(recorded);
  const lab: LabSpec = { ...recorded, nodes, engine: storedEngine(recorded), ...(images && { images }) };
  const written = (source?.value ?? topologyKeys(lab)) as Keys;
  const { share, unshared } = sharing(lab, written);
  let keys: Keys = {
    name: lab.name,
    ...Object.fromEntries(Object.entries(written).filter(([key]) => !SCRIPT_KEYS.has(key) && !DIGEST_KEYS.has(key))),
    seed: lab.seed,
    engine: lab.engine,
    ...(share && { share }),
    ...(source && underlayFiles(source)),
    ...script,
  };
  const read = () =>
    readScenario(lab.name, stringify(keys, { aliasDuplicateObjects: false }), undefined, (name) => {
      const included = source?.textOf(name);
      return included === undefined ? undefined : { name, text: included };
    });
  try {
    // One key can imply another, as `images` implies `assertions`, so the second round corrects the first.
    for (let round = 0; round < 2; round++) {
      for (const field of differences(lab, read().lab)) keys = { ...keys, ...field.keys };
    }
    const again = read();
    const setUp = again.steps.filter((step) => step.kind === 'command');
    return { keys, setUp, missing: [...differences(lab, again.lab).map(({ what }) => what), ...unshared] };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { keys, setUp: [], missing: [`valid settings (${error.message.split('\n')[0]})`] };
  }
}

/** The export holds the topology, the matrix and the traces itself. Other included files may have secrets. */
function underlayFiles(source: ScenarioText): Keys {
  const { underlay } = source.value as {
    underlay?: { 'topology'?: { file: string }; 'round-trips'?: string; 'links'?: { trace?: string }[] };
  };
  const files = [
    underlay?.topology?.file,
    underlay?.['round-trips'],
    ...(underlay?.links ?? []).map(({ trace }) => trace),
  ];
  const texts = files.flatMap((file) => (file ? [[file, source.textOf(String(file))]] : []));
  return texts.length === 0 ? {} : { included: Object.fromEntries(texts) };
}

function differences(lab: LabSpec, other: LabSpec): { what: string; keys: Keys | undefined }[] {
  return (Object.keys(LAB_FIELDS) as (keyof LabSpec)[]).flatMap((name) => {
    const field = LAB_FIELDS[name];
    if (field === null) return [];
    const { what, keys, meaning = (each: LabSpec) => each[name] } = field;
    if (isDeepStrictEqual(stored(meaning(lab)), stored(meaning(other)))) return [];
    const value = lab[name] ?? meaning(lab);
    return [{ what, keys: value === undefined ? undefined : keys?.(value as never, lab) }];
  });
}

/** A value as a manifest keeps it. */
const stored = (value: unknown): unknown => JSON.parse(JSON.stringify(value ?? null));

/** Shares the folders that the scenario's text does not account for. The key gives each folder one place. */
function sharing({ sharedFolders = [] }: LabSpec, written: Keys): { share: Keys | undefined; unshared: string[] } {
  const known = (written['shared'] ?? []) as readonly SharedFolder[];
  const added = sharedFolders.filter(({ path }) => !known.some((each) => each.path === path));
  const places = new Map<string | undefined, string>(
    'share' in written ? [] : added.flatMap(({ source, path }) => (source === undefined ? [] : [[source, path]])),
  );
  return {
    share: places.size === 0 ? undefined : Object.fromEntries(places),
    unshared: added.filter(({ source, path }) => places.get(source) !== path).map(({ path }) => `the folder ${path}`),
  };
}
