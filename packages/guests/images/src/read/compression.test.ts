import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { zstdCompressSync } from 'node:zlib';
import { decompressed } from './compression.js';

const SKIPPABLE = Buffer.from('502a4d1802000000ffff', 'hex');
const FRAMES = Buffer.concat([SKIPPABLE, zstdCompressSync('one '), SKIPPABLE, zstdCompressSync('two'), SKIPPABLE]);

function read(bytes: Buffer, size = bytes.length): Promise<string> {
  const starts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, place) => place * size);
  return text(decompressed(Readable.from(starts.map((start) => bytes.subarray(start, start + size)))));
}

it('reads all frames of zstd, wherever the chunks end', async () => {
  for (let size = 1; size <= FRAMES.length; size++) expect([size, await read(FRAMES, size)]).toEqual([size, 'one two']);
});

it('reads zstd with a long window', async () => {
  // The window has 256 MiB, and the raw block one letter.
  expect(await read(Buffer.from('28b52ffd009009000061', 'hex'))).toBe('a');
});

it.each([
  ['is cut in a later frame', FRAMES.subarray(0, -SKIPPABLE.length - 2)],
  ['has a block of no known type', Buffer.from('28b52ffd00580f000061', 'hex')],
])('refuses zstd that %s', (_, bytes) => expect(read(bytes)).rejects.toThrow('its zstd data is damaged'));
