// Reads the images of a lab from the scenario key `images` and from the option `--images`.

import { resolve } from 'node:path';
import { familiarName, referenceFlaw } from '@netreel/engine';
import { EXIT, UserError } from '@netreel/errors';
import type { ImageDescription, LabImages } from '@netreel/sim';
import type { z } from 'zod';
import { type Path, checked } from '../source/checked.js';
import { describedShape, type imagesShape, inspectedShape } from './image-shape.js';
import type { ScenarioSource } from '../source/position.js';
import { ScenarioData } from '../source/scenario-data.js';
import { readTextFile } from '../source/text-file.js';
import { SourceFile, placeOf, plain, wrongAt } from '../source/written.js';

const NONE: LabImages = { any: false, described: {} };
/** Takes back all earlier choices of real images. */
const SIMULATED: LabImages = { ...NONE, any: true, ignoresVersions: true };
const WORDS: ReadonlyMap<string, LabImages> = new Map([
  ['any', { ...NONE, any: true }],
  ['catalogue', { ...NONE, ignoresVersions: true }],
  ['real', { ...NONE, real: true }],
  ['simulated', SIMULATED],
]);

/** Whether an entry of the key `images` is no file. */
export const isImageWord = (entry: string): boolean => WORDS.has(entry);

const CHOICE = /^(.*)=(real|simulated)$/;

type Choice = NonNullable<LabImages['chosen']>[string];

/** The key `images`. Its files are carried with the scenario, as included files are. */
export function readImages(source: ScenarioSource, given: z.output<typeof imagesShape>): LabImages {
  return [given]
    .flat()
    .map((each, place) => {
      const path = Array.isArray(given) ? ['images', place] : ['images'];
      if (typeof each !== 'string') return named(source, path, each);
      if (WORDS.has(each)) return WORDS.get(each)!;
      const text = source.textOf(each);
      if (text === undefined) {
        throw source.error(path, `expected any, real or a file of images; there is no file ${each}`);
      }
      return imageFile(each, text);
    })
    .reduce(merged, NONE);
}

/** The names that the key `images` describes in place. */
export const describedInPlace = (given: z.output<typeof imagesShape> = []): string[] =>
  [given]
    .flat()
    .flatMap((each) => (typeof each === 'string' ? [] : Object.keys(named(new ScenarioData({}), [], each).described)));

/** Adds the values of `--images` to the images of a lab. */
export function withImageOptions(images: LabImages | undefined, options: readonly string[]): LabImages {
  const source = { error: (_: Path, message: string) => new UserError(EXIT.wrong, `--images ${message}`) };
  return options
    .map((each) => {
      const [, name, choice] = CHOICE.exec(each) ?? [];
      return (
        WORDS.get(each)
        ?? (name === undefined ? imageFile(each, readTextFile(each)) : named(source, [], { [name]: choice as Choice }))
      );
    })
    .reduce(merged, images ?? NONE);
}

/** The values of `--images` as entries of the key `images`. A mistake is reported as one of the option. */
export function imageEntries(options: readonly string[]): readonly unknown[] {
  withImageOptions(undefined, options);
  return options.map((each) => {
    const [, name, choice] = CHOICE.exec(each) ?? [];
    return name !== undefined ? { [name]: choice } : WORDS.has(each) ? each : resolve(each);
  });
}

function merged(earlier: LabImages, later: LabImages): LabImages {
  if (later === SIMULATED) return { ...SIMULATED, described: earlier.described };
  const { chosen: before = {}, ...rest } = earlier;
  const kept = Object.entries(before).filter(([name]) => !Object.hasOwn(later.described, name));
  const chosen = { ...Object.fromEntries(kept), ...later.chosen };
  return {
    ...rest,
    any: earlier.any || later.any,
    described: { ...earlier.described, ...later.described },
    ...(earlier.real === true || later.real === true ? { real: true } : {}),
    ...(later.ignoresVersions === true && { ignoresVersions: true }),
    ...(Object.keys(chosen).length === 0 ? {} : { chosen }),
  };
}

/** Descriptions by name, or the list that `docker image inspect` prints. */
function imageFile(name: string, text: string): LabImages {
  const root = new SourceFile(name, text).read();
  const source = { error: (path: Path, message: string) => wrongAt(placeOf(root, path), message) };
  return named(
    source,
    [],
    root.kind === 'list'
      ? checked(source, [], inspectedShape, withNulls(plain(root)))
      : checked(source, [], describedShape, plain(root)),
  );
}

/** The reader keeps `null` as a text. Under Docker's keys it stands for an absent value. */
function withNulls(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (key, each: unknown) =>
    each === 'null' && /^[A-Z]/.test(key) ? null : each,
  );
}

function named(
  source: Pick<ScenarioSource, 'error'>,
  path: Path,
  given: Readonly<Record<string, ImageDescription | Choice | null>>,
): LabImages {
  const entries = Object.entries(given).map(([name, value]) => {
    const flaw = referenceFlaw(name);
    if (flaw !== undefined) throw source.error([...path, name], `${name}: ${flaw}`);
    return [familiarName(name).split('@')[0]!, value ?? {}] as const;
  });
  const described = entries.filter((entry): entry is [string, ImageDescription] => typeof entry[1] !== 'string');
  const chosen = entries.filter((entry): entry is [string, Choice] => typeof entry[1] === 'string');
  return { any: false, described: Object.fromEntries(described), chosen: Object.fromEntries(chosen) };
}
