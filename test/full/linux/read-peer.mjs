// The two ends of measure-reads.mjs. Usage: read-peer.mjs write | read ADDRESS CASES
// The reader asks for `writes` writes of `sizeBytes` each, and counts the reads in which they arrive.

import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

const PORT = 5000;
const REPEATS = 15;
const CONTENT = Buffer.alloc(1 << 20);

if (process.argv[2] === 'write') serve();
else await measure(process.argv[3], JSON.parse(process.argv[4]));

function serve() {
  createServer({ noDelay: true }, (socket) =>
    socket
      .on('error', () => undefined)
      .on('data', (request) => {
        const { writes, sizeBytes } = JSON.parse(request);
        for (let left = writes; left > 0; left--) socket.write(CONTENT.subarray(0, sizeBytes));
      }),
  ).listen(PORT, () => console.log('ready'));
}

async function measure(address, cases) {
  console.log('ready');
  // Until V8 has compiled both ends, they are much slower than a running service.
  for (let left = 300; left > 0; left--) await countReads(address, { writes: 2, sizeBytes: 100 });
  for (const wanted of cases) {
    const reads = [];
    for (let left = REPEATS; left > 0; left--) reads.push(await countReads(address, wanted));
    console.log(JSON.stringify({ ...wanted, reads: reads.sort((a, b) => a - b) }));
  }
}

async function countReads(address, { writes, sizeBytes }) {
  const socket = connect(PORT, address);
  await once(socket, 'connect');
  await pause(1);
  socket.write(JSON.stringify({ writes, sizeBytes }));
  let reads = 0;
  let leftBytes = writes * sizeBytes;
  await new Promise((resolve) => {
    socket.on('data', (piece) => {
      reads++;
      leftBytes -= piece.length;
      if (leftBytes === 0) resolve();
    });
  });
  socket.resetAndDestroy();
  return reads;
}
