// What `stat` answers: an array of numbers, in the order in which Node's library reads them.

import type { FileStat } from '@netreel/process';
import type { NodeProcess } from '../process/node-process.js';

/** S_IFMT of inode(7). */
const KINDS = { file: 0o100_000, folder: 0o040_000, socket: 0o140_000, link: 0o120_000, device: 0o020_000,
  pipe: 0o010_000 } as const;
const BLOCK_BYTES = 4096;
const SECTOR_BYTES = 512;
/** Those of a second look, too: `fs.watchFile` compares. */
const NUMBERS = 36;

export type StatKind = keyof typeof KINDS;
export type SeenStat = { readonly kind: StatKind } & Omit<FileStat, 'kind'>;

export class Stats {
  /** The library knows these two: an answer that it reads at once need not have an array of its own. */
  readonly numbers = new Float64Array(NUMBERS);
  readonly bigNumbers = new BigInt64Array(NUMBERS);

  constructor(private readonly node: NodeProcess) {}

  /** `path`: by which a file is told from others. */
  fill({ kind, mode, sizeBytes, modifiedAt }: SeenStat, path: string, isBig: boolean): Float64Array | BigInt64Array {
    const seconds = Math.floor(this.node.clock.epochAt(0)) + Math.floor(modifiedAt / 1e9);
    const nanoseconds = modifiedAt % 1e9;
    const blocks = Math.ceil(sizeBytes / BLOCK_BYTES) * (BLOCK_BYTES / SECTOR_BYTES);
    const values = [1, KINDS[kind] | (mode & 0o7777), kind === 'folder' ? 2 : 1, 0, 0, 0, BLOCK_BYTES, numberOf(path),
      sizeBytes, blocks, seconds, nanoseconds, seconds, nanoseconds, seconds, nanoseconds, seconds, nanoseconds];
    if (!isBig) {
      this.numbers.set(values);
      return this.numbers;
    }
    for (let place = 0; place < values.length; place++) this.bigNumbers[place] = BigInt(values[place]!);
    return this.bigNumbers;
  }
}

/** In the place of an inode's number: FNV-1a, with room for 53 bits of it. */
function numberOf(path: string): number {
  let low = 0x811c9dc5;
  let high = 0;
  for (let at = 0; at < path.length; at++) {
    low = Math.imul(low ^ path.charCodeAt(at), 0x01000193);
    high = Math.imul(high ^ low, 0x01000193);
  }
  return (low >>> 0) + (high & 0xfffff) * 0x1_0000_0000;
}
