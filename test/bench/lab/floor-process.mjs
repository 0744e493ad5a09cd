// The least that a node of the windows bench has to do, on bare sockets: one append, one envelope, and a report to
// every other node. Nothing is simulated, encoded or hashed. floor-process.mjs REDIS-PORT NATS-PORT COUNT INDEX.

import { connect } from 'node:net';

const [redisPort, natsPort, count, self] = process.argv.slice(2).map(Number);
/** The one byte by which reports are counted. */
const REPORT_END = 1;

const command = (...words) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
const message = (target, payload) => `PUB node.${target} ${payload.length}\r\n${payload}\r\n`;
const APPEND = command('XADD', `commits:${self}`, '*', 'commit', 'c'.repeat(200));
const others = Array.from({ length: count }, (_, index) => index).filter((index) => index !== self);
const MESSAGES =
  message((self + 1) % count, 'e'.repeat(130))
  + others.map((target) => message(target, 'r'.repeat(24) + String.fromCharCode(REPORT_END))).join('');

let window = 0;
let until = 0;
let reports = 0;
let isAppending = false;

function socketTo(port, onRead) {
  const buffer = Buffer.allocUnsafeSlow(65_536);
  return connect({
    host: '127.0.0.1',
    port,
    noDelay: true,
    onread: { buffer, callback: (size) => onRead(buffer.subarray(0, size)) },
  });
}

function goOn() {
  if (isAppending || until === 0 || reports < window * others.length) return;
  if (window === until) {
    until = 0;
    process.send('done');
    return;
  }
  window++;
  isAppending = true;
  redis.write(APPEND, 'latin1');
}

const redis = socketTo(redisPort, () => {
  isAppending = false;
  nats.write(MESSAGES, 'latin1');
  goOn();
});
const nats = socketTo(natsPort, (bytes) => {
  if (window === 0 && bytes.includes('PONG')) process.send('subscribed');
  for (let at = bytes.indexOf(REPORT_END); at >= 0; at = bytes.indexOf(REPORT_END, at + 1)) reports++;
  goOn();
});
nats.write(`CONNECT {"verbose":false}\r\nSUB node.${self} 1\r\nPING\r\n`);
process
  .on('disconnect', () => process.exit())
  .on('message', (last) => {
    until = last;
    goOn();
  });
