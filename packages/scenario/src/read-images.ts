// Reads the images of a lab from the scenario key `images` and from the option `--images`.

import { familiarName, referenceFlaw } from '@netreel/engine';
import type { ImageDescription, LabImages } from '@netreel/sim';
import type { z } from 'zod';
import { type Path, checked } from './checked.js';
import { describedShape, type imagesShape, inspectedShape } from './image-shape.js';
import type { ScenarioSource } from './position.js';
import { readTextFile } from './text-file.js';
import { SourceFile, placeOf, plain, wrongAt } from './written.js';

const NONE: LabImages = { any: false, described: {} };
const ANY: LabImages = { any: true, described: {} };

/** The key `images`. Its files are carried with the scenario, as included files are. */
export function readImages(source: ScenarioSource, given: z.output<typeof imagesShape>): LabImages {
  return [given].flat().map((each, place) => {
    const path = Array.isArray(given) ? ['images', place] : ['images'];
    if (typeof each !== 'string') return named(source, path, each);
    if (each === 'any') return ANY;
    const text = source.textOf(each);
    if (text === undefined) throw source.error(path, `expected any or a file of images; there is no file ${each}`);
    return imageFile(each, text);
  }).reduce(merged, NONE);
}

/** Adds the values of `--images` to the images of a lab. */
export function withImageOptions(images: LabImages | undefined, options: readonly string[]): LabImages {
  return options.map((each) => (each === 'any' ? ANY : imageFile(each, readTextFile(each))))
    .reduce(merged, images ?? NONE);
}

function merged(earlier: LabImages, later: LabImages): LabImages {
  return { any: earlier.any || later.any, described: { ...earlier.described, ...later.described } };
}

/** Descriptions by name, or the list that `docker image inspect` prints. */
function imageFile(name: string, text: string): LabImages {
  const root = new SourceFile(name, text).read();
  const source = { error: (path: Path, message: string) => wrongAt(placeOf(root, path), message) };
  return named(source, [], root.kind === 'list' ? checked(source, [], inspectedShape, withNulls(plain(root)))
    : checked(source, [], describedShape, plain(root)));
}

/** The reader keeps `null` as a text. Under Docker's keys it stands for an absent value. */
function withNulls(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (key, each: unknown) =>
    (each === 'null' && /^[A-Z]/.test(key) ? null : each));
}

function named(source: Pick<ScenarioSource, 'error'>, path: Path,
  descriptions: Readonly<Record<string, ImageDescription | null>>): LabImages {
  return { any: false, described: Object.fromEntries(Object.entries(descriptions).map(([name, description]) => {
    const flaw = referenceFlaw(name);
    if (flaw !== undefined) throw source.error([...path, name], `${name}: ${flaw}`);
    return [familiarName(name).split('@')[0]!, description ?? {}];
  })) };
}
