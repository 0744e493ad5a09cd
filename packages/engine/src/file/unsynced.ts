// What a host has written and its disk does not hold for certain yet. A file's data is safe after its fsync(2). Names
// reach the disk in the order of their changes, and any fsync in their tree commits them, as ext4's journal does. Both
// are safe after Linux's write-back time. Modes, times and all that Docker itself writes count as safe at once.

import { SECOND, type SimTime } from '@netreel/sim';
import { isStorageTree } from '../volume/shared-storage.js';
import { type FileContent, lengthOf, partOf, sizeIn, withPatch } from './content.js';
import { changedPieces } from './difference.js';
import { filesIn, pathsOf } from './inode.js';
import { type FileNode, type FolderNode, type SeenNode, namesOf, nodeAt } from './node.js';
import { PAGE_BYTES } from './pages.js';
import type { Place } from './seen-files.js';
import type { FileSpace } from './space.js';

/** vm.dirty_expire_centisecs. */
export const WRITE_BACK_NS = 30 * SECOND;
/** What a disk writes whole or not at all. */
export const SECTOR_BYTES = 512;

/** A change of a name. Paths are within its tree. */
export interface NameChange {
  readonly kind: 'create' | 'remove' | 'rename';
  readonly path: string;
  /** The new name, of a rename. */
  readonly to?: string;
}

/** A file whose data the disk may not hold. */
export interface UnsyncedFile {
  readonly tree: string;
  readonly path: string;
  /** Its size now, and the least that it had since it was synced. What lies between was added to its end. */
  readonly sizeBytes: number;
  readonly leastBytes: number;
}

/** What becomes of unsynced data. A torn file has a size, and each of its sectors is either new or as it was synced. */
export type DataOutcome = 'keep' | 'drop' | { readonly sizeBytes: number; isWritten(sector: number): boolean };

/** What a power loss leaves. */
export interface PowerLossChoices {
  /** How many of a tree's unsynced name changes, from the oldest on, have reached the disk. */
  namesKept(tree: string, changes: readonly NameChange[]): number;
  data(file: UnsyncedFile): DataOutcome;
}

interface LoggedChange extends NameChange {
  /** What was removed or replaced. */
  readonly lost?: SeenNode | undefined;
}

interface DirtyFile {
  /** What the file held until `since`, or when Docker wrote to it last. */
  synced: FileContent;
  /** The least size to which it was cut since. */
  cutBytes: number;
  readonly since: SimTime;
  /** Whether only real programs have written to it since. */
  isReal: boolean;
}

interface TreeState {
  /** The tree alone, without mounts. */
  readonly space: FileSpace;
  /** Oldest first. */
  names: (LoggedChange & { readonly at: SimTime; readonly isReal: boolean })[];
}

/** Trees that no power loss leaves anyway. */
export const VOLATILE = /^(?:tmpfs|step)\//;

export class Unsynced {
  /** By the root, so that the state goes when its tree does. */
  private states = new WeakMap<FolderNode, TreeState>();
  private dirty = new WeakMap<FileNode, DirtyFile>();
  private hasRealWrites = false;
  isRollingBack = false;

  constructor(private readonly trees: ReadonlyMap<string, FolderNode>, private readonly now: () => SimTime) {}

  written(space: FileSpace, place: Place, before: FileContent, keptBytes: number): void {
    const file = place.pair.upper?.kind === 'file' ? place.pair.upper : this.nodeAt(place.tree, place.inner);
    if (file?.kind !== 'file') return;
    const { isReal } = space;
    if (this.syncedContent(file) === undefined) {
      if (this.stateOf(space, place) === undefined) return;
      this.dirty.set(file, { synced: before, cutBytes: Infinity, since: this.now(), isReal });
    }
    const dirty = this.dirty.get(file)!;
    dirty.isReal &&= isReal;
    if (space.writer === undefined) dirty.synced = file.content;
    dirty.cutBytes = space.writer === undefined ? Infinity : Math.min(dirty.cutBytes, keptBytes);
  }

  named(space: FileSpace, place: Place, change: LoggedChange): void {
    // A file server commits a name before it answers.
    if (isStorageTree(place.tree)) return;
    const state = this.stateOf(space, place);
    if (state === undefined) return;
    if (space.writer === undefined) {
      state.names = [];
      return;
    }
    const now = this.now();
    // Forgetting only every other write-back time keeps the cost of a change constant.
    if (now - (state.names[0]?.at ?? now) >= 2 * WRITE_BACK_NS) this.expire(state);
    state.names.push({ ...change, at: now, isReal: space.isReal });
  }

  /** fsync(2) of a file or a folder. */
  sync(tree: string, path: string): void {
    const node = this.nodeAt(tree, path);
    if (node?.kind === 'file') this.dirty.delete(node);
    this.states.get(this.trees.get(tree)!)?.names.splice(0);
  }

  /** sync(2). */
  syncAll(): void {
    this.states = new WeakMap();
    this.dirty = new WeakMap();
  }

  /** Makes the trees what the disk would hold after a power loss now, by ordinary file events. Afterwards all is
   * synced. */
  losePower(choices: PowerLossChoices): void {
    this.isRollingBack = true;
    try {
      for (const [tree, root] of [...this.trees]) {
        const state = this.states.get(root);
        if (state !== undefined) this.rollBack(tree, root, state, choices);
      }
    } finally {
      this.syncAll();
      this.isRollingBack = false;
    }
  }

  /** A power loss that takes all that real programs have not synced, and nothing of what others wrote. */
  loseRealWrites(): void {
    if (!this.hasRealWrites) return;
    for (const root of this.trees.values()) {
      const state = this.states.get(root);
      if (state === undefined) continue;
      // Names reach the disk in order, so all before one that stays are safe too.
      state.names.splice(0, state.names.map(({ isReal }) => isReal).lastIndexOf(false) + 1);
      for (const file of [...[...filesIn(root)].map(([, node]) => node), ...state.names.map(({ lost }) => lost)]) {
        if (file?.kind === 'file' && this.dirty.get(file)?.isReal === false) this.dirty.delete(file);
      }
    }
    this.losePower({ namesKept: () => 0, data: () => 'drop' });
  }

  private rollBack(tree: string, root: FolderNode, state: TreeState, choices: PowerLossChoices): void {
    const { space } = state;
    const survivor = (file: FileNode, path: string): FileContent => {
      const synced = this.syncedContent(file);
      const { content } = file;
      if (synced === undefined || synced === content) return content;
      const leastBytes = Math.min(this.dirty.get(file)!.cutBytes, sizeIn(synced));
      const outcome = choices.data({ tree, path, sizeBytes: sizeIn(content), leastBytes });
      return outcome === 'keep' ? content : outcome === 'drop' ? synced : torn(synced, content, outcome);
    };
    this.expire(state);
    const changes = state.names.splice(0);
    const kept = changes.length === 0 ? 0
      : choices.namesKept(tree, changes.map(({ kind, path, to }) => ({ kind, path, ...to !== undefined && { to } })));
    for (const { kind, path, to = path, lost } of changes.slice(kept).reverse()) {
      if (kind === 'create') space.remove(path);
      if (kind === 'rename') space.move(to, path);
      if (lost !== undefined) restore(space, root, to, lost, survivor);
    }
    for (const [path, file] of [...filesIn(root)]) {
      if (file.kind !== 'file') continue;
      const content = survivor(file, path);
      this.dirty.delete(file);
      if (content !== file.content) rewrite(space, path, file.content, content);
    }
  }

  /** Undefined for a file whose data is safe. */
  private syncedContent(file: FileNode): FileContent | undefined {
    const dirty = this.dirty.get(file);
    return dirty !== undefined && this.now() - dirty.since < WRITE_BACK_NS ? dirty.synced : undefined;
  }

  private expire(state: TreeState): void {
    state.names = state.names.filter(({ at }) => this.now() - at < WRITE_BACK_NS);
  }

  /** Undefined where changes are not followed. */
  private stateOf(space: FileSpace, place: Place): TreeState | undefined {
    const root = this.trees.get(place.tree);
    if (root === undefined || this.isRollingBack || VOLATILE.test(place.tree)) return undefined;
    this.hasRealWrites ||= space.isReal;
    let state = this.states.get(root);
    if (state === undefined) this.states.set(root, state = { space: space.treeAt(place), names: [] });
    return state;
  }

  private nodeAt(tree: string, path: string): SeenNode | undefined {
    const root = this.trees.get(tree);
    const node = root && nodeAt(root, namesOf(path));
    return node?.kind === 'whiteout' ? undefined : node;
  }
}

/** Puts back what was removed or replaced. */
function restore(space: FileSpace, root: FolderNode, path: string, lost: SeenNode,
  survivor: (file: FileNode, path: string) => FileContent): void {
  const [other] = lost.kind === 'file' && (lost.inode?.links ?? 0) > 0 ? pathsOf(root, lost) : [];
  if (other !== undefined) space.link(other, path);
  else if (lost.kind === 'file') rewrite(space, path, undefined, survivor(lost, path), lost.mode);
  else if (lost.kind === 'pipe') space.makePipe(path, lost.mode);
  else if (lost.kind === 'folder') space.makeFolder(path, lost.mode);
  else if (lost.kind === 'link') space.makeLink(path, lost.target);
  else space.makeSocket(path, lost.mode);
  if (lost.owner !== undefined || lost.attributes !== undefined) space.setTraits(path, lost);
}

/** Gives a file a content. Of a large one only the pieces that differ are recorded. */
function rewrite(space: FileSpace, path: string, current: FileContent | undefined, wanted: FileContent,
  mode?: number): void {
  if (lengthOf(wanted) <= PAGE_BYTES || (typeof wanted === 'object' && 'digest' in wanted)) {
    space.write(path, wanted, mode);
    return;
  }
  if (current === undefined) space.write(path, '', mode);
  const pieces = changedPieces(current ?? '', wanted);
  space.resize(path, sizeIn(wanted));
  for (const { at, bytes } of pieces) space.writeBytes(path, at, bytes);
}

/** Only the sectors that differ are looked at: a file of a database may be large, and mostly holes. */
function torn(synced: FileContent, current: FileContent, outcome: Exclude<DataOutcome, string>): FileContent {
  const { sizeBytes } = outcome;
  const sized = (content: FileContent): FileContent => withPatch(content, 0, new Uint8Array(0), sizeBytes);
  const old = sized(synced);
  let content = sized(current);
  for (const { at, bytes } of changedPieces(content, old)) {
    for (let from = at - (at % SECTOR_BYTES); from < at + bytes.length; from += SECTOR_BYTES) {
      if (outcome.isWritten(from / SECTOR_BYTES)) continue;
      content = withPatch(content, from, partOf(old, from, from + SECTOR_BYTES), sizeBytes);
    }
  }
  return content;
}
