// How a scenario gets its project from this machine: the snapshot as an included file, its folders as shared ones.

import { dirname } from 'node:path';
import { imageOf } from '@netreel/compose';
import { fullReference, isRealName } from '@netreel/engine';
import { labImagesOf } from '../lab-images.js';
import { ScenarioData, type ScenarioSource } from '../position.js';
import { type ScenarioShape, scenarioShape } from '../shape.js';
import type { ProjectLayout, WantedFolder } from '../share.js';
import { snapshotOf } from './deploy.js';
import { projectKeyOf } from './shape.js';
import { SNAPSHOT_FILE, selectionOf } from './snapshot.js';
import { readVersions } from './versions.js';

/** The files of a scenario that a program has put together, for `ScenarioData`. `file`: beside which paths count. */
export function composeFiles(value: object, file: string, environment: NodeJS.ProcessEnv): Record<string, string> {
  const source = new ScenarioData(value);
  return projectKeyOf(value) ? { [SNAPSHOT_FILE]: snapshotText(source, file, environment) } : {};
}

/** The text of the snapshot for the scenario in `file`. */
export function snapshotText(source: ScenarioSource, file: string, environment: NodeJS.ProcessEnv): string {
  const { steps, meanwhile, files } = source.value as Record<string, unknown>;
  const lines = textsIn([steps, meanwhile]);
  const hostFiles = scenarioShape.shape.files.safeParse(files).data ?? {};
  return JSON.stringify(readVersions(selectionOf(source), dirname(file), environment, lines, hostFiles));
}

const textsIn = (value: unknown): string[] =>
  typeof value === 'string'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(textsIn)
      : [];

export function projectLayout(source: ScenarioSource): ProjectLayout | undefined {
  if (projectKeyOf(source.value) === undefined) return undefined;
  const { layout, used } = snapshotOf(source);
  return layout && { ...layout, used: used.map((each) => each.source), data: selectionOf(source).data ?? [] };
}

/** The files and folders that the project binds or builds from. */
export function composeFolders(source: ScenarioSource, shape: ScenarioShape): readonly WantedFolder[] {
  if (projectKeyOf(shape) === undefined) return [];
  const images = labImagesOf(source, shape);
  const { project, used } = snapshotOf(source);
  return used.map(({ source: path, place, builds }) => {
    const image = builds === undefined ? undefined : imageOf(project, builds);
    const isReal = image !== undefined && isRealName(image, images);
    return { source: path, place, isImplied: true, ...(isReal && { image: fullReference(image), images }) };
  });
}
