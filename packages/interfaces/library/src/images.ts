// The images of a test for the hosts of its lab: one archive that each engine loads, which is in the history, and the
// programs that only this process has.

import { imageArchive } from '@netreel/engine';
import type { Program } from '@netreel/process';
import { catalogue } from '@netreel/host';
import { EXIT, UserError } from '@netreel/errors';
import type { Images } from './image.js';
import { readImage } from './read-image.js';
import type { LabOptions } from './types/lab.js';

export interface OwnImages {
  /** For `docker load`, in base64. */
  readonly archive: string;
  /** All that files of images can name. */
  readonly programs: ReadonlyMap<string, Program>;
  /** Those that only this process has. */
  readonly own: readonly string[];
}

type DefinedImages = Readonly<Record<string, Exclude<Images[string], string>>>;

const isChoice = (image: unknown): boolean => image === 'real' || image === 'simulated';

/** Parts the option into the value of the scenario key `images` and the images that the test defines. */
export function splitImages(images: LabOptions['images']): {
  readonly chosen?: string | object | undefined;
  readonly own?: DefinedImages | undefined;
} {
  if (images === undefined || typeof images === 'string' || Array.isArray(images)) return { chosen: images };
  if (typeof images !== 'object' || images === null) {
    throw new UserError(EXIT.wrong, "images: expected images by name, { 'mycompany/app': { … } }");
  }
  const real = Object.entries(images).filter(([, image]) => isChoice(image));
  const own = Object.entries(images).filter(([, image]) => !isChoice(image));
  return {
    chosen: real.length === 0 ? undefined : Object.fromEntries(real),
    own: real.length > 0 && own.length === 0 ? undefined : (Object.fromEntries(own) as DefinedImages),
  };
}

export function readImages(images: DefinedImages): OwnImages {
  const read = Object.entries(images).map(([name, image]) => readImage(name, image));
  const programs = read.flatMap((each) => each.programs);
  return {
    archive: imageArchive(read.map(({ image }) => image)).toBase64(),
    own: programs.map(([name]) => name),
    programs: new Map([...catalogue, ...programs]),
  };
}
