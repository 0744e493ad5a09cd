// Compresses in many ways. Prints whether each result decompresses, and with `bytes` also its digest.
const { createHash } = require('node:crypto');
const { once } = require('node:events');
const { buffer } = require('node:stream/consumers');
const zlib = require('node:zlib');

const text = Buffer.from(Array.from({ length: 9000 }, (_, line) => `${(line * line) % 9973} squared\n`).join(''));
const digests = createHash('sha256');

function show(name, packed, unpacked, expected = text) {
  digests.update(packed);
  process.stdout.write(`${name} ${unpacked.equals(expected)} ${packed.length < expected.length}\n`);
}

async function main() {
  const dictionary = Buffer.from('squared\n');
  for (const [pack, unpack] of [
    ['gzip', 'gunzip'],
    ['deflate', 'inflate'],
    ['deflateRaw', 'inflateRaw'],
  ]) {
    for (const options of [
      {},
      { level: 0 },
      { level: 9, memLevel: 9 },
      { windowBits: 9, chunkSize: 64 },
      { strategy: zlib.constants.Z_RLE },
      { dictionary },
    ]) {
      const packed = zlib[`${pack}Sync`](text, options);
      show(`${pack} ${Object.keys(options)}`, packed, zlib[`${unpack}Sync`](packed, options));
    }
    const empty = zlib[`${pack}Sync`]('');
    show(`${pack} of nothing`, empty, zlib[`${unpack}Sync`](empty), Buffer.alloc(0));
    const stream = zlib[`create${pack[0].toUpperCase()}${pack.slice(1)}`]();
    const collected = buffer(stream);
    stream.write(text.subarray(0, 50_000));
    await new Promise((done) => stream.params(0, zlib.constants.Z_DEFAULT_STRATEGY, done));
    stream.end(text.subarray(50_000));
    const packed = await collected;
    show(`${pack} with two levels, ${packed.includes(text.subarray(-20))}`, packed, zlib[`${unpack}Sync`](packed));
  }
  const [packer, unpacker] = [zlib.createGzip(), zlib.createGunzip()];
  packer.pipe(unpacker);
  packer.write('flushed');
  packer.flush();
  process.stdout.write(`${await once(unpacker, 'data')}\n`);
  if (process.argv[2] === 'bytes') process.stdout.write(`${digests.digest('hex')}\n`);
}
void main();
