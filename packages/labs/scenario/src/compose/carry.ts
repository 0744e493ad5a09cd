// How a scenario gets its project from this machine: the snapshot as an included file, its folders as shared ones.

import { dirname } from 'node:path';
import { imageOf } from '@netreel/compose';
import { fullReference, isChosenReal } from '@netreel/engine';
import { labImagesOf } from '../lab/lab-images.js';
import type { ScenarioSource } from '../source/position.js';
import { ScenarioData } from '../source/scenario-data.js';
import { type ScenarioShape, scenarioShape } from '../shape.js';
import type { ProjectLayout, WantedFolder } from '../lab/share.js';
import { versionFolder } from './checkout.js';
import { snapshotOf } from './deploy.js';
import type { UsedPath } from './host-paths.js';
import { readBothVersions } from './old-version.js';
import { projectCopies } from './script-folder.js';
import { projectKeyOf } from './shape.js';
import { SNAPSHOT_FILE, type Selection, type Snapshot, selectionOf } from './snapshot.js';
import { readVersions } from './versions.js';

/** The files of a scenario that a program has put together, for `ScenarioData`. `file`: beside which paths count. */
export function composeFiles(value: object, file: string, environment: NodeJS.ProcessEnv): Record<string, string> {
  const source = new ScenarioData(value);
  return projectKeyOf(value) ? { [SNAPSHOT_FILE]: snapshotText(source, file, environment) } : {};
}

/** The text of the snapshot for the scenario in `file`. */
export function snapshotText(source: ScenarioSource, file: string, environment: NodeJS.ProcessEnv): string {
  const { steps, meanwhile, drill, files } = source.value as Record<string, unknown>;
  const selection = selectionOf(source);
  const ofUpgrade = selection['upgrade-from'] && (drill as Record<string, unknown> | undefined)?.['upgrade'];
  const lines = textsIn([steps, meanwhile, ofUpgrade]);
  const hostFiles = scenarioShape.shape.files.safeParse(files).data ?? {};
  const read = (each: Selection): Snapshot => readVersions(each, dirname(file), environment, lines, hostFiles);
  return JSON.stringify(selection['upgrade-from'] ? readBothVersions(selection, dirname(file), read) : read(selection));
}

const textsIn = (value: unknown): string[] =>
  typeof value === 'string'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(textsIn)
      : [];

export function projectLayout(source: ScenarioSource): ProjectLayout | undefined {
  if (projectKeyOf(source.value) === undefined) return undefined;
  const { layout, used, old } = snapshotOf(source);
  const sources = [...used, ...(old?.snapshot.used ?? [])].map((each) => each.source);
  return layout && { ...layout, used: sources, data: selectionOf(source).data ?? [] };
}

/** The files and folders that the project binds or builds from. */
export function composeFolders(source: ScenarioSource, shape: ScenarioShape): readonly WantedFolder[] {
  if (projectKeyOf(shape) === undefined) return [];
  const images = labImagesOf(source, shape);
  const snapshot = snapshotOf(source);
  const wanted = ({ project }: Snapshot, { source: path, place, builds }: Omit<UsedPath, 'isFile'>): WantedFolder => {
    const image = builds === undefined ? undefined : imageOf(project, builds);
    const isReal = image !== undefined && isChosenReal(image, images);
    return { source: path, place, isImplied: true, ...(isReal && { image: fullReference(image), images }) };
  };
  const { old } = snapshot;
  const own = [snapshot, ...(old ? [old.snapshot] : [])].flatMap((each) => each.used.map((path) => wanted(each, path)));
  const copies = (old?.copies ?? []).flatMap((copy) =>
    (['old', 'new'] as const).flatMap((version) => {
      if (copy[version] === undefined) return [];
      const folder = wanted(old!.snapshot, {
        ...copy,
        source: copy[version],
        place: versionFolder(version) + copy.place,
      });
      return version === 'new'
        ? folder
        : { ...folder, layout: { ...old!.layout, data: selectionOf(source).data ?? [] } };
    }),
  );
  return [...own, ...copies, ...projectCopies(shape, snapshot)];
}
