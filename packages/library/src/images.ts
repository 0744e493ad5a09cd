// The images of a test for the hosts of its lab: one archive that each engine loads, which is in the history, and the
// programs that only this process has.

import { base64Of, imageArchive } from '@netreel/engine';
import type { Program } from '@netreel/process';
import { catalogue } from '@netreel/host';
import { EXIT, UserError } from '@netreel/errors';
import type { Images } from './image.js';
import { readImage } from './read-image.js';

export interface OwnImages {
  /** For `docker load`, in base64. */
  readonly archive: string;
  /** All that files of images can name. */
  readonly programs: ReadonlyMap<string, Program>;
  /** Those that only this process has. */
  readonly own: readonly string[];
}

export function readImages(images: Images): OwnImages {
  if (typeof images !== 'object' || images === null || Array.isArray(images)) {
    throw new UserError(EXIT.wrong, 'images: expected images by name, { \'mycompany/app\': { … } }');
  }
  const read = Object.entries(images).map(([name, image]) => readImage(name, image));
  const programs = read.flatMap((each) => each.programs);
  return { archive: base64Of(imageArchive(read.map(({ image }) => image))), own: programs.map(([name]) => name),
    programs: new Map([...catalogue, ...programs]) };
}
