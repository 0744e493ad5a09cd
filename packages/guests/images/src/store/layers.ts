// Shows the layers of a store to the engines of this process.

import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { type LayerFinder, findLayersWith } from '@netreel/engine';
import { EXIT, UserError } from '@netreel/errors';
import { ImageStore } from './store.js';

/** By folder. A digest names the same files in all of them. */
const stores = new Map<string, ImageStore>();

/** Opens a store. Engines and folds read its layers from now on, when they first need them. */
export function openImageStore(folder: string): ImageStore {
  findLayersWith(layerFinderOf(folder));
  return stores.get(folder)!;
}

/** It finds the layers of all stores that this process has opened, and opens this one. */
export function layerFinderOf(folder: string): LayerFinder {
  const store = stores.get(folder) ?? new ImageStore(folder);
  for (const known of stores.keys()) if (!existsSync(known)) stores.delete(known);
  stores.set(folder, store);
  // Another layer may have the same file, and be read through this one's source after its store is gone.
  const realPath = (digits: string): string =>
    (stores.values().find((each) => existsSync(each.fileOf(digits))) ?? store).fileOf(digits);
  return {
    find: (layer) =>
      holderOf(layer) === undefined
        ? undefined
        : {
            entries: () => (holderOf(layer) ?? store).entriesOf(layer),
            realPath,
            read: (digits, from, to) => readPart(realPath(digits), from, to),
          },
    refuse() {
      throw new UserError(
        EXIT.missing,
        `the run needs a file of a real image that the image store ${folder} does not have; `
          + '`netreel verify RUN` names the image, and `netreel image load FILE` adds it',
      );
    },
  };
}

/** Asked at each use, because a store may be deleted while the process lives. */
const holderOf = (layer: string): ImageStore | undefined => [...stores.values()].find((store) => store.hasLayer(layer));

function readPart(path: string, from: number, to: number): Uint8Array {
  const bytes = new Uint8Array(Math.max(0, to - from));
  const file = openSync(path, 'r');
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, from));
  } finally {
    closeSync(file);
  }
}
