// Reads the version of a project that the key `upgrade-from` names. That version is read as if its files lay in the
// project's own folder, so that both versions get the same name and the same paths on the hosts.

import { basename, join, relative, resolve } from 'node:path';
import { type ComposeProject, type ProjectFiles, mapNamed } from '@netreel/compose';
import { EXIT, UserError } from '@netreel/errors';
import type { ProjectLayout } from '../lab/share.js';
import type { ChangedFile } from './checkout.js';
import { isWithin } from './host-paths.js';
import type { UpgradeFrom } from './shape.js';
import { DISK, type Selection, type Snapshot } from './snapshot.js';

export interface OldVersion {
  /** Its paths on this machine are those of the project's own folder. */
  readonly snapshot: Snapshot;
  /** The files and folders that it uses, and has its own copy of. */
  readonly copies: readonly Copy[];
  /** For those copies. */
  readonly layout: Omit<ProjectLayout, 'data'>;
  /** The places on the hosts of what belongs to no version. */
  readonly unversioned: readonly string[];
}

interface Copy {
  readonly place: string;
  /** Absent if the old version mounts the path and lacks it. */
  readonly old?: string;
  /** Absent if the new version lacks it. */
  readonly new?: string;
  readonly builds?: string;
}

/** Docker reads a file of such a name only because it exists. */
const FOUND_BY_NAME = /^(\.env|(docker-)?(compose|stack|swarm)([.-](override|stack|swarm))?\.ya?ml)$/;

type Read = (selection: Selection) => Snapshot;

/** The new version's snapshot, with all that a lab needs for both. `read` reads in the scenario's `folder`. */
export function readBothVersions(selection: Selection, folder: string, read: Read): Snapshot {
  const both = (each: Selection): Snapshot => {
    const current = read(each);
    const old = readOldVersion(each, folder, current, read);
    return {
      ...current,
      images: [...new Set([...current.images, ...old.snapshot.images])],
      privateVariables: { ...old.snapshot.privateVariables, ...current.privateVariables },
      old,
    };
  };
  const named = both(selection);
  if (selection.project === undefined || selection.isStack) return named;
  // `init` writes the name that the project has by itself, which must not hide a change of that name.
  try {
    const own = both({ ...selection, project: undefined });
    const names = new Set([own, own.old!.snapshot].map(({ project }) => project.name));
    return names.size > 1 && names.has(selection.project) ? own : named;
  } catch (error) {
    // The name of a folder need not be a valid name of a project.
    if (error instanceof UserError) return named;
    throw error;
  }
}

function readOldVersion(selection: Selection, folder: string, current: Snapshot, read: Read): OldVersion {
  const from = selection['upgrade-from']!;
  const { folder: projectFolder, place } = current.layout!;
  const oldFolder = from.folder === undefined ? projectFolder : resolve(folder, from.folder);
  if (DISK.kindOf(oldFolder) !== 'folder') throw wrong(`there is no folder ${oldFolder}`);
  const unversioned = from.unversioned.map((path) => resolve(projectFolder, path));
  const counterpart = (path: string): string => join(oldFolder, relative(projectFolder, path));
  const added = (from.added ?? []).map((path) => resolve(projectFolder, path));
  const isVersioned = (path: string): boolean =>
    (FOUND_BY_NAME.test(basename(path)) || added.some((each) => isWithin(path, each)))
    && !unversioned.some((each) => isWithin(path, each));
  // The present file stands in for one that the old folder lacks, unless it is known to belong to a version.
  const pathInOldVersion = (path: string): string =>
    isVersioned(path) || DISK.kindOf(counterpart(path)) ? counterpart(path) : path;
  const files: ProjectFiles = {
    kindOf: (path) => DISK.kindOf(pathInOldVersion(path)),
    read: (path) => DISK.read(pathInOldVersion(path)),
  };
  // A Compose file may have got another of its usual names.
  const isRenamed = typeof selection.files === 'string' && !files.kindOf(resolve(folder, selection.files));
  const view = { files, place: place! };
  const written = readWithTests({ ...selection, ...(isRenamed && { files: projectFolder }), view }, read);
  const snapshot = withImages(written, from.images);
  const copies = snapshot.used
    .filter(({ source }) => pathInOldVersion(source) !== source)
    .map(({ source, place: at, builds }) => ({
      place: at,
      ...(builds && { builds }),
      old: counterpart(source),
      ...(DISK.kindOf(source) && { new: source }),
    }));
  const mounts = Object.values(snapshot.project.services).flatMap(({ volumes = [] }) => volumes);
  const addedMounts = current.used
    .filter(({ source, place: at }) => !files.kindOf(source) && mounts.some((mount) => mount.source === at))
    .map(({ source, place: at }) => ({ place: at, new: source }));
  const writable = Object.entries(snapshot.layout!.writable).map(([path, at]) => [counterpart(path), at] as const);
  return {
    snapshot: { ...snapshot, used: snapshot.used.filter(({ source }) => DISK.kindOf(source)) },
    copies: [...copies, ...addedMounts],
    layout: { folder: oldFolder, used: copies.map(({ old }) => old), writable: Object.fromEntries(writable) },
    unversioned: unversioned.map((path) => join(place!, relative(projectFolder, path))),
  };
}

/** Docker creates a folder for a bind mount that the old version lacks, so a new file has to replace that folder. */
export const withCreatedFolders = (changed: readonly ChangedFile[], { copies }: OldVersion): ChangedFile[] =>
  changed.map((each) =>
    each.new === 'file' && copies.some(({ place, old }) => place === each.place && old === undefined)
      ? { ...each, old: 'folder' }
      : each,
  );

/** The old version may lack the services that run tests. */
function readWithTests(selection: Selection, read: Read): Snapshot {
  try {
    return read(selection);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    if (selection.tests?.length) return readWithTests({ ...selection, tests: [] }, read);
    throw wrong(error.message);
  }
}

/** A service with a given image is not built. */
function withImages(snapshot: Snapshot, images: UpgradeFrom['images']): Snapshot {
  const { project, used, versions } = snapshot;
  const unknown = Object.keys(images).find((name) => !Object.hasOwn(project.services, name));
  if (unknown !== undefined) {
    throw wrong(`it has no service ${unknown}; there are ${Object.keys(project.services).join(', ')}`);
  }
  const services: ComposeProject['services'] = mapNamed(project.services, (service, name) => {
    if (!Object.hasOwn(images, name)) return service;
    const pulled = { ...service, image: images[name]! };
    delete pulled.build;
    return pulled;
  });
  const list = versions?.list.map((each) =>
    'snapshot' in each ? { ...each, snapshot: withImages(each.snapshot, images) } : each,
  );
  return {
    ...snapshot,
    project: { ...project, services },
    images: [...snapshot.images, ...Object.values(images)],
    used: used.filter(({ builds }) => builds === undefined || !Object.hasOwn(images, builds)),
    ...(versions && { versions: { ...versions, list: list! } }),
  };
}

const wrong = (problem: string): UserError => new UserError(EXIT.wrong, `the old version: ${problem}`);
