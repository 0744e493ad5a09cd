// A real program at either end of a connection. `real-peer.mjs server`: says `ready`, then answers at 7000 with what it
// is sent, and takes everything at 7001. `real-peer.mjs exchange HOST COUNT`: 64 bytes there and back, one after the
// other. `real-peer.mjs bulk HOST BYTES`. Both print a line of JSON.

import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';

const ECHO_PORT = 7000;
const SINK_PORT = 7001;
const MESSAGE = Buffer.alloc(64, 1);
const CHUNK = Buffer.alloc(256 * 1024, 1);

const [role, host, amount] = process.argv.slice(2);
const nowUs = () => Number(process.hrtime.bigint()) / 1_000;

/** How many segments this network namespace has sent again. */
function sentAgain() {
  const [names, values] = readFileSync('/proc/net/snmp', 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('Tcp:'))
    .map((line) => line.split(' '));
  return Number(values[names.indexOf('RetransSegs')]);
}

function opened(port) {
  const socket = connect(port, host).setNoDelay(true);
  return new Promise((resolve, reject) => {
    socket.once('connect', () => resolve(socket)).once('error', reject);
  });
}

async function exchange(count) {
  const socket = await opened(ECHO_PORT);
  const takenUs = [];
  while (takenUs.length < count) {
    const begun = nowUs();
    socket.write(MESSAGE);
    for (let got = 0; got < MESSAGE.length;) {
      got += (
        await new Promise((resolve) => {
          socket.once('data', resolve);
        })
      ).length;
    }
    takenUs.push(nowUs() - begun);
  }
  socket.destroy();
  takenUs.sort((a, b) => a - b);
  return { leastUs: takenUs[0], medianUs: takenUs[count >> 1] };
}

async function bulk(bytes) {
  const socket = await opened(SINK_PORT);
  const before = sentAgain();
  const begun = nowUs();
  for (let left = bytes; left > 0; left -= CHUNK.length) {
    if (!socket.write(CHUNK.subarray(0, left)))
      await new Promise((resolve) => {
        socket.once('drain', resolve);
      });
  }
  // The other end closes once it has everything.
  socket.end();
  socket.resume();
  await new Promise((resolve) => {
    socket.once('close', resolve);
  });
  return { megabitsASecond: (8 * bytes) / (nowUs() - begun), sentAgain: sentAgain() - before };
}

if (role === 'server') {
  createServer((socket) =>
    socket
      .setNoDelay(true)
      .on('error', () => undefined)
      .pipe(socket),
  ).listen(ECHO_PORT);
  createServer((socket) => socket.on('error', () => undefined).resume()).listen(SINK_PORT, () => console.log('ready'));
} else {
  console.log(JSON.stringify(await (role === 'exchange' ? exchange : bulk)(Number(amount))));
}
