// Whose files are where: those of a container, of a volume, of the host itself.

import type { EngineCore } from '../core.js';
import { keepFile } from '../container/files.js';
import { imageTree } from '../image/store.js';
import type { MountSpec } from '../mount/spec.js';
import type { ContainerRow, EngineTables, KeptFiles } from '../tables.js';
import { STORAGE_FOLDERS_TREE, storageFolders } from '../volume/shared-storage.js';
import { mountpointOf, volumeTree } from '../volume/volume.js';
import { store } from './change.js';
import type { Disk } from './disk.js';
import { withSimulatedPrograms } from './host-programs.js';
import { HOST_TREE, sharedTree } from './host-tree.js';
import { SHARED_MEMORY, isNoExec, makeTargets, tmpfsRoot } from './mount-points.js';
import { namesOf, type FolderNode, writableRoot } from './node.js';
import { resolvedPath } from './resolved-path.js';
import type { MountPoint } from './seen-files.js';
import { type FileEvent, FileSpace, type SpaceSource } from './space.js';
import type { Pair } from './union.js';

/** The tree of what a container changed. */
export function containerTree(id: string): string {
  return `container/${id}`;
}

export function tmpfsTree(id: string, target: string): string {
  return `tmpfs/${id}${target}`;
}

/** A container's files as its processes see them; with `bare` without what lives only while it runs. */
export function containerSpace(core: EngineCore, row: ContainerRow, bare = false, isForPrograms = false): FileSpace {
  const { mounts } = row.spec;
  const points = mounts.length === 0 ? NO_POINTS : mounts.filter((mount) => !bare || mount.type !== 'tmpfs')
    .map((mount) => mountPoint(core, row, mount));
  return new FileSpace(new ContainerSource(core, row, points, isForPrograms), true);
}

/** A container's own layer over its image, writable also where its programs may only read. */
export function ownSpace(core: EngineCore, row: ContainerRow): FileSpace {
  return new FileSpace(new ContainerSource(core, row, NO_POINTS, false, false, false), true);
}

/** Creates the folders at which its volumes and binds are mounted, as Docker does before it copies files. */
export function makeMountTargets(core: EngineCore, row: ContainerRow): void {
  const points = row.spec.mounts.filter(({ type }) => type !== 'tmpfs').map((mount) => mountPoint(core, row, mount));
  makeTargets(points, (some) => new FileSpace(new ContainerSource(core, row, some, false, false, false), true));
}

const NO_POINTS: readonly MountPoint[] = [];

/** A class, as every running container keeps one. */
class ContainerSource implements SpaceSource {
  readonly tree: string;

  constructor(private readonly core: EngineCore, private readonly row: ContainerRow,
    private readonly points: readonly MountPoint[], private readonly isForPrograms: boolean, readonly isReal = false,
    readonly readOnly = row.spec.host.sent['ReadonlyRootfs'] === true) {
    this.tree = containerTree(row.id);
  }

  get writer(): string | undefined {
    return this.isForPrograms ? this.row.id : undefined;
  }

  forRealPrograms(): SpaceSource {
    const { core, row, points } = this;
    const tree = tmpfsTree(row.id, SHARED_MEMORY);
    // That tree goes when the container stops, so this is done once for each start.
    if (!core.tables.trees.has(tree)) {
      makeTargets(points, (some) => new FileSpace(new ContainerSource(core, row, some, false, false, false), true));
      const asked = row.spec.mounts.filter(({ type }) => type === 'tmpfs').map(({ target }) => target);
      for (const target of new Set([SHARED_MEMORY, ...asked])) {
        for (const event of tmpfsRoot(tmpfsTree(row.id, target), target, row, this.lower())) core.emit(event);
      }
    }
    const added = points.some(({ target }) => target === SHARED_MEMORY) ? []
      : [{ target: SHARED_MEMORY, tree, root: [], readOnly: false, isNoExec: true }];
    return new ContainerSource(core, row, [...points, ...added], true, true);
  }

  lower(): FolderNode {
    return lowerOf(this.core.tables, this.row);
  }

  treeOf(name: string): FolderNode | undefined {
    return this.core.tables.trees.get(name);
  }

  get disk(): Disk {
    return this.core.disk;
  }

  shared(): FolderNode | undefined {
    return sharedTree(this.core.tables.sharedFolders);
  }

  mounts(): readonly MountPoint[] {
    return this.points;
  }

  kept(): KeptFiles {
    return this.row.files;
  }

  keep(path: string, content: string): void {
    keepFile(this.core, this.row, path, content);
  }

  emit(event: FileEvent): void {
    this.core.emit(event);
  }
}

/** What a container's own changes lie upon. */
export function lowerOf(tables: EngineTables, row: ContainerRow): FolderNode {
  return imageTree(tables, tables.images.get(row.spec.imageId)?.layers ?? NO_LAYERS);
}

const NO_LAYERS: readonly string[] = [];

function mountPoint({ tables, port }: EngineCore, row: ContainerRow, { type, name, source, target: asked,
  readOnly, storage }: MountSpec): MountPoint {
  const target = resolvedPath(ownTree(tables, row), asked);
  switch (type) {
    case 'volume': return { target, tree: storage ?? volumeTree(name), root: [], readOnly };
    case 'tmpfs': return { target, tree: tmpfsTree(row.id, asked), root: [], readOnly,
      isNoExec: isNoExec(row, asked) };
    case 'bind': return { target, tree: storage ?? HOST_TREE, root: namesOf(onHost(tables, source)), readOnly,
      lower: sharedTree(tables.sharedFolders, port) };
  }
}

/** A container's tree without what is mounted in it. */
export function ownTree(tables: EngineTables, row: ContainerRow): Pair {
  return { upper: tables.trees.get(containerTree(row.id)), lower: lowerOf(tables, row) };
}

/** The host's own files over those that it shares. */
export function hostTree(tables: EngineTables): Pair {
  return { upper: tables.trees.get(HOST_TREE), lower: sharedTree(tables.sharedFolders) };
}

/** A path of the host without links. */
export function onHost(tables: EngineTables, path: string): string {
  return resolvedPath(hostTree(tables), path);
}

const VOLUMES_FOLDER = '/var/lib/docker/volumes';

/** The folders at which the host sees its volumes. */
function volumeFolders({ volumes }: EngineTables): FolderNode {
  const root = writableRoot();
  for (const name of volumes.keys()) {
    store(root, { path: mountpointOf(name), kind: 'folder', mode: 0o755, content: '' }, 0);
  }
  return root;
}

/** The host's files, volumes among them. */
export function hostSpace(core: EngineCore): FileSpace {
  const { tables, port: { hostPrograms } } = core;
  const volumesFolder: MountPoint = { target: VOLUMES_FOLDER, tree: HOST_TREE, root: namesOf(VOLUMES_FOLDER),
    readOnly: false, get lower() { return volumeFolders(tables); } };
  const source: SpaceSource = {
    ...hostPrograms && { forRealPrograms: () => ({ ...source, isReal: true,
      lower: () => withSimulatedPrograms(source.lower()!, hostPrograms) }) },
    tree: HOST_TREE, lower: () => sharedTree(tables.sharedFolders, core.port),
    treeOf: (name) => tables.trees.get(name),
    disk: core.disk, shared: () => sharedTree(tables.sharedFolders), readOnly: false,
    mounts: () => [
      volumesFolder,
      ...[...tables.volumes.values()].map(({ name, storage = volumeTree(name) }) =>
        ({ target: mountpointOf(name), tree: storage, root: [], readOnly: false })),
      ...storageFolders(core.port.sharedStorage).map((target) =>
        ({ target, tree: STORAGE_FOLDERS_TREE, root: namesOf(target), readOnly: false,
          lower: sharedTree(tables.sharedFolders, core.port) })),
    ],
    kept: () => undefined, keep: () => undefined, emit: (event) => core.emit(event),
  };
  return new FileSpace(source, false);
}
