// The images of a scenario's lab, with the order in which real ones are looked up.

import { imageOf } from '@netreel/compose';
import { fullReference } from '@netreel/engine';
import type { LabImages } from '@netreel/sim';
import { snapshotOf } from './compose/deploy.js';
import type { ScenarioSource } from './position.js';
import { readImages } from './read-images.js';
import type { ScenarioShape } from './shape.js';

/** Reads the keys `images` and `image-lookup`. */
export function labImagesOf(source: ScenarioSource, shape: ScenarioShape): LabImages | undefined {
  const { images, 'image-lookup': lookup } = shape;
  if (lookup !== 'engine-first') return images === undefined ? undefined : readImages(source, images);
  const local = shape.compose === undefined ? [] : localImages(source);
  return { ...readImages(source, images ?? []), lookup, local };
}

/** The images of the services that have `build` and no `image`. */
function localImages(source: ScenarioSource): readonly string[] {
  const { project } = snapshotOf(source);
  return Object.entries(project.services).filter(([, { image }]) => image === undefined)
    .map(([name]) => fullReference(imageOf(project, name)));
}
