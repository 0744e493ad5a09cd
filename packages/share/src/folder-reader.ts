// Reads a folder of this machine as it is now, into bundles: the folder's own, and one for each `node_modules` in it,
// so that a change of one's own files leaves the packages as they were.

import { type Stats, readlinkSync } from 'node:fs';
import { textOf } from '@netreel/docker-api';
import { type Listed, bundleHead, contentHash } from '@netreel/protocol';
import { BundleBuffer } from './bundle-buffer.js';
import type { Digests } from './digests.js';
import { type Path, isClosed, shown } from './names.js';
import type { FolderMemory } from './folder-memory.js';
import { type Signature, signatureOf } from './signature.js';
import { isSame, readStable } from './stable-file.js';
import type { Entry, Survey } from './survey.js';
import { FOLDER_BYTES_MAX, type Tally } from './tally.js';

const PACKAGES = 'node_modules';
/** More than most entries take in a bundle's listing. */
const LISTED_BYTES = 160;

/** Its contents are read when somebody needs them: mostly they are kept already. */
export interface FoundBundle {
  readonly digest: string;
  bytes(): Uint8Array;
}

/** What cannot be shared, and why. */
export interface Omission {
  readonly path: string;
  readonly reason: string;
}

/** A file was written to since its folder was looked through. */
export class FolderChanged extends Error {}

/** A bundle that is being put together. */
interface Draft {
  readonly buffer: BundleBuffer;
  /** Digests of the contents that have a place in the buffer. */
  readonly placed: Set<string>;
  /** Files whose digests were known. Their places are still empty. */
  readonly unread: { readonly path: Path; readonly state: Stats; readonly start: number }[];
  readonly digests: Digests;
}

export class FolderReader {
  readonly bundles: FoundBundle[] = [];
  readonly omissions: Omission[] = [];
  /** Digests of bundles, by the paths of their folders. */
  private readonly done = new Map<string, string>();

  /**
   * `memoryOf`: what is known of a folder from the last time. `isThere`: whether a bundle is kept.
   */
  constructor(private readonly survey: Survey, private readonly tally: Tally,
    private readonly memoryOf: (folder: Path) => FolderMemory, private readonly isThere: (digest: string) => boolean) {}

  /** The digest of the bundle with all that is there. `state`: with links followed. */
  read(path: Path, state: Stats, name = ''): string {
    const key = shown(path);
    let digest = this.done.get(key);
    if (digest !== undefined) return digest;
    const memory = this.memoryOf(path);
    const before = memory.found();
    // Taken before any file is read: what changes meanwhile is another folder the next time.
    const signature = this.signatureOf(path, name, state);
    if (before?.signature === signature.hash && this.isThere(before.digest)) {
      digest = before.digest;
      this.bundles.push({ digest, bytes: () => { throw new FolderChanged(); } });
    } else {
      digest = this.readAnew(path, name, state, memory, signature);
    }
    this.done.set(key, digest);
    return digest;
  }

  private readAnew(path: Path, name: string, state: Stats, memory: FolderMemory, signature: Signature): string {
    const buffer = new BundleBuffer(Math.min(signature.fileBytes, FOLDER_BYTES_MAX) + signature.entries * LISTED_BYTES);
    const draft: Draft = { buffer, placed: new Set(), unread: [], digests: memory.digests };
    const omitted = this.omissions.length;
    const listed = this.listed(path, name, state, draft) ?? [state.mode & 0o7777, []];
    const { digest, bytes } = bundleHead(listed);
    this.bundles.push({ digest, bytes: () => filled(draft).behind(bytes) });
    // What was left out is told of each time.
    memory.keep(omitted === this.omissions.length ? signature : { ...signature, isSettled: false }, digest);
    return digest;
  }

  private signatureOf(folder: Path, folderName: string, folderState: Stats): Signature {
    return signatureOf(folder, folderName, folderState, this.survey, (entry) =>
      (isPackages(entry) ? this.read(entry.path, entry.state, entry.name) : undefined));
  }

  private listed(path: Path, name: string, state: Stats, draft: Draft): Listed | undefined {
    if (state.isSymbolicLink()) return textOf(readlinkSync(path, 'buffer'));
    try {
      if (state.isFile()) return this.file(path, name, state, draft);
      if (state.isDirectory()) return this.folder(path, name, state, draft);
    } catch (error) {
      if (!isClosed(error)) throw error;
      this.omissions.push({ path: shown(path), reason: 'you have no permission to read it' });
      return undefined;
    }
    this.omissions.push({ path: shown(path), reason: 'it is no file' });
    return undefined;
  }

  private file(path: Path, name: string, found: Stats, draft: Draft): Listed {
    this.tally.file(name, found.size);
    const { buffer, placed, unread, digests } = draft;
    const start = buffer.length;
    const known = digests.of(found);
    const { state, bytes } = known === undefined ? readStable(path, found, (size) => buffer.at(start, size))
      : { state: found, bytes: undefined };
    const digest = known ?? contentHash(bytes!);
    if (known === undefined) digests.note(state, digest);
    if (!placed.has(digest)) {
      placed.add(digest);
      buffer.length += state.size;
      if (known !== undefined) unread.push({ path, state, start });
    }
    return [state.mode & 0o7777, state.size, digest];
  }

  private folder(path: Path, name: string, state: Stats, draft: Draft): Listed {
    const entries: [string, Listed][] = [];
    for (const entry of this.survey.entriesOf(path, name)) {
      const listed = this.child(entry, draft);
      if (listed !== undefined) entries.push([entry.base, listed]);
    }
    return [state.mode & 0o7777, entries];
  }

  private child(entry: Entry, draft: Draft): Listed | undefined {
    const { path, name, state } = entry;
    try {
      return isPackages(entry) ? { bundle: this.read(path, state, name) } : this.listed(path, name, state, draft);
    } catch (error) {
      // It went since its folder was listed.
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw error;
    }
  }
}

/** Whether a folder has a bundle of its own. */
function isPackages({ base, name, state }: Entry): boolean {
  return base === PACKAGES && state.isDirectory() && !name.includes(`${PACKAGES}/`);
}

function filled({ buffer, unread }: Draft): BundleBuffer {
  for (const { path, state, start } of unread) {
    // A file that has grown overwrites the next one, in a bundle that is given up.
    if (!isSame(state, readStable(path, state, (size) => buffer.at(start, size)).state)) throw new FolderChanged();
  }
  return buffer;
}
