// What the loaders of modules ask of files beside reading them.

import { fileURLToPath } from 'node:url';
import type { Places } from './places.js';

const NOTHING_THERE = -2;
const WASM = Uint8Array.of(0, 0x61, 0x73, 0x6d);

/** By the library's list of endings: of the package's `main`, and without one. */
const MAIN_ENDINGS = ['', '.js', '.json', '.node', '/index.js', '/index.json', '/index.node'] as const;
const INDEXES = ['index.js', 'index.json', 'index.node'] as const;

export class ModuleFiles {
  constructor(private readonly places: Places) {}

  /** 0 for a file, 1 for a folder. */
  kindOf(path: unknown): number {
    const found = this.places.tree.stat(this.places.absolute(path));
    return found === undefined ? NOTHING_THERE : found.kind === 'folder' ? 1 : 0;
  }

  /** 1 for WebAssembly, 0 for JavaScript. */
  formatOf(path: unknown): number {
    const head = this.places.tree.bytes(this.places.absolute(path), 0, WASM.length);
    return head !== undefined && Buffer.compare(head, WASM) === 0 ? 1 : 0;
  }

  /** Which file a package without `exports` means. */
  legacyMain(folder: string, main: string | undefined, from: string | undefined): number {
    const { tree, node } = this.places;
    const isFile = (name: string): boolean => tree.stat(this.places.absolute(`${folder}/${name}`))?.kind === 'file';
    const place = main === undefined ? -1 : MAIN_ENDINGS.findIndex((ending) => isFile(main + ending));
    if (place >= 0) return place;
    const index = INDEXES.findIndex(isFile);
    if (index >= 0) return MAIN_ENDINGS.length + index;
    const by = from === undefined ? '' : ` imported from ${from.startsWith('file:') ? fileURLToPath(from) : from}`;
    throw node.realm.error('ERR_MODULE_NOT_FOUND', `Cannot find package '${folder}'${by}`);
  }
}
