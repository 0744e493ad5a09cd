// The entries of the folders below a shared one. Each folder is listed once, for its signature and for its bundle.

import { type Stats, lstatSync } from 'node:fs';
import { type Path, childrenOf, inside } from './names.js';
import type { SizeLimits } from './size-limits.js';

export interface Entry {
  /** The entry's name within its folder. */
  readonly base: string;
  /** Its path relative to the shared folder. */
  readonly name: string;
  readonly path: Path;
  readonly state: Stats;
}

export class FolderListing {
  private readonly folders = new Map<string, readonly Entry[]>();

  /** `leavesOut` gets the path relative to the shared folder. */
  constructor(
    private readonly leavesOut: (name: string, path: Path) => boolean,
    private readonly limits: SizeLimits,
  ) {}

  /** Throws for a folder that may not be read. */
  entriesOf(folder: Path, folderName: string): readonly Entry[] {
    const known = this.folders.get(folderName);
    if (known !== undefined) return known;
    const entries: Entry[] = [];
    for (const child of childrenOf(folder)) {
      const name = folderName === '' ? child.name : `${folderName}/${child.name}`;
      const path = inside(folder, child.path);
      // The entry may have been removed since its folder was listed.
      const state = this.leavesOut(name, path) ? undefined : lstatSync(path, { throwIfNoEntry: false });
      if (state === undefined) continue;
      this.limits.entry(name);
      entries.push({ base: child.name, name, path, state });
    }
    this.folders.set(folderName, entries);
    return entries;
  }
}
