// Decompresses a stream by what its first bytes say, as Docker does: media types and file names are often wrong.

import { Readable, type Transform, pipeline } from 'node:stream';
import { constants, createGunzip, createZstdDecompress } from 'node:zlib';
import { LIMITS, invalidImage } from './limits.js';

export type Chunks = AsyncIterable<Uint8Array>;

const MAGIC_BYTES = 10;
const CHUNK = { chunkSize: 2 ** 18 };
/** `zstd --long` writes windows of up to 2 GiB, and the decoder takes 128 MiB by default. */
const ZSTD = { ...CHUNK, params: { [constants.ZSTD_d_windowLogMax]: 31 } };

/** The plain bytes of a gzip, zstd or plain stream, up to the limit. */
export async function* decompressed(chunks: Chunks): Chunks {
  const source = chunks[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  for (let next; head.length < MAGIC_BYTES && (next = await source.next()).done !== true;) {
    head = Buffer.concat([head, next.value]);
  }
  const whole = (async function* (): Chunks {
    yield head;
    yield* { [Symbol.asyncIterator]: () => source };
  })();
  let sizeBytes = 0;
  try {
    for await (const chunk of decoderFor(head.subarray(0, MAGIC_BYTES).toString('hex'))(whole)) {
      sizeBytes += chunk.length;
      if (sizeBytes > LIMITS.unpackedBytes) throw invalidImage(`it unpacks to more than ${LIMITS.unpackedBytes} bytes`);
      yield chunk;
    }
  } finally {
    await source.return?.();
  }
}

function decoderFor(magic: string): (chunks: Chunks) => Chunks {
  if (magic.startsWith('1f8b08')) return (chunks) => decoded(chunks, 'gzip', createGunzip(CHUNK));
  // The second is a skippable frame, RFC 8878 section 3.1.2.
  if (/^(28b52ffd|5.2a4d18)/.test(magic)) return (chunks) => decoded(chunks, 'zstd', createZstdDecompress(ZSTD));
  const other = magic.startsWith('fd377a585a00') ? 'xz' : /^425a683.314159265359/.test(magic) ? 'bzip2' : undefined;
  if (other !== undefined) throw invalidImage(`it is compressed with ${other}; only gzip and zstd are read`);
  return (chunks) => chunks;
}

async function* decoded(chunks: Chunks, format: string, decoder: Transform): Chunks {
  try {
    yield* pipeline(Readable.from(chunks), decoder, () => undefined);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    throw /^Z(STD)?_/.test(code) ? invalidImage(`its ${format} data is damaged: ${message}`) : error;
  }
}
