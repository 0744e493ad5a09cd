// Python's standard library as files, where the official image has it.

import { type FileStat, textOf } from '@netreel/process';
import type { Archive } from '../code/archive.js';
import { STARTED_WITH } from './started-with.js';

const ROOT = '/usr/local/lib';
const FOLDER = `${ROOT}/python3.14`;
/** Where modules in machine code would lie: Python looks for it as it starts. */
const MACHINE_CODE = `${FOLDER}/lib-dynload`;
const NONE = new Uint8Array(0);

const FOLDER_STAT: FileStat = { kind: 'folder', mode: 0o755, sizeBytes: 4096, modifiedAt: 0 };

export class Library {
  /** By path, the names in it. */
  private readonly folders = new Map<string, Set<string>>([[MACHINE_CODE, new Set()]]);
  private readonly changed = new Map<string, Uint8Array>();

  constructor(private readonly archive: Archive) {
    this.enter(MACHINE_CODE);
    for (const name of [...archive.names, ...STARTED_WITH.keys()]) {
      const path = `${FOLDER}/${name}`;
      if (path.endsWith('/')) this.folders.set(path.slice(0, -1), new Set());
      this.enter(path.replace(/\/$/, ''));
    }
  }

  private enter(path: string): void {
    if (path === '') return;
    const cut = path.lastIndexOf('/');
    const parent = path.slice(0, cut);
    const isNew = !this.folders.has(parent);
    if (isNew) this.folders.set(parent, new Set());
    this.folders.get(parent)!.add(path.slice(cut + 1));
    if (isNew) this.enter(parent);
  }

  list(path: string): readonly string[] | undefined {
    const names = path.startsWith(ROOT) ? this.folders.get(path) : undefined;
    return names === undefined ? undefined : [...names].sort();
  }

  stat(path: string): FileStat | undefined {
    if (!path.startsWith(ROOT)) return undefined;
    if (this.folders.has(path)) return FOLDER_STAT;
    const content = this.read(path);
    return content && { kind: 'file', mode: 0o644, sizeBytes: content.length, modifiedAt: 0 };
  }

  read(path: string): Uint8Array | undefined {
    if (!path.startsWith(`${FOLDER}/`)) return undefined;
    const name = path.slice(FOLDER.length + 1);
    const change = STARTED_WITH.get(name);
    const known = this.changed.get(name);
    if (change === undefined || known !== undefined) return known ?? this.archive.read(name);
    const content = Buffer.from(change(textOf(this.archive.read(name) ?? NONE)));
    this.changed.set(name, content);
    return content;
  }
}
