// The devices of /dev that programs read and write. null(4), random(4), full(4).

import { MICROSECOND, type RandomStream } from '@netreel/sim';
import type { TextSource } from './contract.js';

const PIECE = 65_536;
/** Some gigabytes a second. */
const PIECE_NS = 16 * MICROSECOND;
const NO_SPACE = 'No space left on device';

/** A device, as far as it is a file: what reads and writes of it answer. */
interface DeviceFile { readonly endless?: 'zero' | 'random'; readonly refuses?: string }

const DEVICES: ReadonlyMap<string, DeviceFile> = new Map<string, DeviceFile>([
  ['/dev/full', { endless: 'zero', refuses: NO_SPACE }], ['/dev/null', {}], ['/dev/random', { endless: 'random' }],
  ['/dev/stderr', {}], ['/dev/stdin', {}], ['/dev/stdout', {}], ['/dev/tty', {}],
    ['/dev/urandom', { endless: 'random' }],
  ['/dev/zero', { endless: 'zero' }],
]);

/** What `ls /dev` shows of them, with the folders and links that a container has there. */
export const DEVICE_NAMES: readonly string[] = ['core', 'fd', 'full', 'mqueue', 'null', 'ptmx', 'pts', 'random', 'shm',
  'stderr', 'stdin', 'stdout', 'tty', 'urandom', 'zero'];

export function deviceAt(path: string): DeviceFile | undefined {
  return DEVICES.get(path);
}

/** Whoever reads on and on gets longer pieces, each as slow as the short ones together. */
const GROWTHS: readonly number[] = [1, 16, 256];
const PIECES_OF_A_SIZE = 1024;
const zeros: string[] = [];

/** One text for all readers. */
function zerosOf(size: number): string {
  return zeros[size] ??= '\0'.repeat(PIECE * GROWTHS[size]!);
}

/** A source that never ends. Bytes beyond ASCII stand as code units from 0xdc80 on. */
export function endlessSource(kind: 'zero' | 'random', random: () => RandomStream): TextSource {
  const draw = (): string => {
    const stream = random();
    const units = new Uint16Array(PIECE);
    for (let at = 0; at < PIECE; at += 4) {
      const word = stream.word();
      for (let byte = 0; byte < 4; byte++) {
        const value = (word >>> (8 * byte)) & 0xff;
        units[at + byte] = value < 0x80 ? value : 0xdc00 + value;
      }
    }
    return Array.from({ length: 8 }, (_, part) =>
      String.fromCharCode(...units.subarray(part * PIECE / 8, (part + 1) * PIECE / 8))).join('');
  };
  let taken = 0;
  let size = 0;
  return {
    get paceNs() { return PIECE_NS * GROWTHS[size]!; },
    onReadable: undefined,
    takeSome: (length) => {
      if (kind === 'zero') size = Math.min(Math.floor(taken++ / PIECES_OF_A_SIZE), GROWTHS.length - 1);
      const text = kind === 'zero' ? zerosOf(size) : draw();
      return text.slice(0, length?.(text));
    },
    // Of zeros there is no line, and there is never all of it.
    takeLine: () => (kind === 'zero' ? 'wait' : { line: draw().split('\n')[0]! }),
    takeAll: () => 'wait',
    abandon: () => undefined,
  };
}
