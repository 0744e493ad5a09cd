// The images of a scenario's lab, with the order in which real ones are looked up.

import { imageOf } from '@netreel/compose';
import { fullReference } from '@netreel/engine';
import { HOSTED_MAJORS, type LabImages } from '@netreel/sim';
import { snapshotOf } from '../compose/deploy.js';
import { snapshotsOf } from '../compose/versions.js';
import type { ScenarioSource } from '../source/position.js';
import { readImages } from './read-images.js';
import type { ScenarioShape } from '../shape.js';

/** A clone runs none of the programs of its server. */
export function labImagesOf(source: ScenarioSource, shape: ScenarioShape): LabImages | undefined {
  const images = statedImages(source, shape);
  const implied = {
    ...(shape.clone !== undefined && { ignoresVersions: true }),
    ...(Number.parseInt(process.versions.node) !== HOSTED_MAJORS.node && { lacksHosting: true }),
  };
  return Object.keys(implied).length === 0 ? images : { ...(images ?? readImages(source, [])), ...implied };
}

/** Reads the keys `images` and `image-lookup`. */
function statedImages(source: ScenarioSource, shape: ScenarioShape): LabImages | undefined {
  const { images, 'image-lookup': lookup } = shape;
  if (lookup !== 'engine-first') return images === undefined ? undefined : readImages(source, images);
  return { ...readImages(source, images ?? []), lookup, ...((shape.compose ?? shape.stack) && projectImages(source)) };
}

export function projectImages(source: ScenarioSource): Pick<LabImages, 'deployed' | 'local'> {
  const services = snapshotsOf(snapshotOf(source)).flatMap(({ project }) =>
    Object.entries(project.services).map(([name, { image }]) => ({
      reference: fullReference(imageOf(project, name)),
      isUnnamed: image === undefined,
    })),
  );
  return {
    deployed: services.map(({ reference }) => reference),
    local: services.filter(({ isUnnamed }) => isUnnamed).map(({ reference }) => reference),
  };
}
