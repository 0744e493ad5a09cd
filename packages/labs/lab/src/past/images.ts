// The real images of a recorded run. Its history holds their ids, and the image store their files.

import type { CutOffs } from '@netreel/guests';
import { loadStoreCode } from '@netreel/images';
import type { RunManifest } from '@netreel/runtime';
import { type LabSpec, hasRealImages } from '@netreel/sim';

/** Refuses a run whose recorded answers name an image that the store lacks. */
export type ImageCheck = (images: CutOffs['images']) => void;

/** Lets folds and engines read the store, if the run may need it. With `isThorough` the check reads every file. */
export async function bringImages(
  { run, lab }: { readonly run: string; readonly lab: RunManifest['lab'] | LabSpec },
  isThorough = false,
): Promise<ImageCheck | undefined> {
  if (!hasRealImages((lab as unknown as LabSpec).images)) return undefined;
  const { mustBeIntact, mustHaveImage, openStoreOf } = await loadStoreCode();
  const store = openStoreOf();
  const checked = new Set<string>();
  return (images) => {
    for (const image of images) {
      if (checked.has(image.id)) continue;
      checked.add(image.id);
      mustHaveImage(store, run, image);
      if (isThorough) mustBeIntact(store, image);
    }
  };
}
