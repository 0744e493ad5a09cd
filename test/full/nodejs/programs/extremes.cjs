// Gives numbers and texts that make no sense to every call that hands them on to the system. Each call may throw.
'use strict';

const { spawn } = require('node:child_process');
const dgram = require('node:dgram');
const dns = require('node:dns');
const { once } = require('node:events');
const net = require('node:net');
const os = require('node:os');

const VALUES = [
  -1,
  0,
  0.5,
  65_536,
  2 ** 31,
  2 ** 53,
  1e300,
  NaN,
  -Infinity,
  undefined,
  '',
  '\ud800',
  'a'.repeat(70_000),
  '224.0.0.1',
  '255.255.255.255',
  '::',
  'fe80::1%0',
  'fe80::1%4294967296',
  '::ffff:0.0.0.0',
];

const ignore = () => undefined;
const opened = [];
const quiet = (handle) => {
  opened.push(handle);
  return handle.on('error', ignore);
};
const udp = async (type, use) => {
  const socket = quiet(dgram.createSocket(type));
  await once(socket.bind(0), 'listening');
  use(socket);
  socket.send('a', 9, '127.0.0.1', ignore);
};
const ofUdp = (use) => (value) =>
  Promise.allSettled(['udp4', 'udp6'].map((type) => udp(type, (socket) => use(socket, value))));
const words = () => new Int32Array(new SharedArrayBuffer(4));

const CALLS = [
  (value) => quiet(net.createServer()).listen({ port: value, host: '127.0.0.1' }),
  (value) => quiet(net.createServer()).listen({ port: 0, host: value, backlog: value }),
  (value) => quiet(net.connect({ port: 9, host: value, autoSelectFamilyAttemptTimeout: 10 })),
  (value) => quiet(net.connect({ port: 9, host: '127.0.0.1', localPort: value })).setKeepAlive(true, value),
  (value) => quiet(net.connect({ port: 9, host: '127.0.0.1', localAddress: value })).setTimeout(value),
  (value) => quiet(dgram.createSocket('udp4')).bind(value),
  (value) => quiet(dgram.createSocket('udp6')).bind(0, value),
  ...[
    'setTTL',
    'setMulticastTTL',
    'setRecvBufferSize',
    'setSendBufferSize',
    'setMulticastInterface',
    'addMembership',
  ].map((method) => ofUdp((socket, value) => socket[method](value))),
  ofUdp((socket, value) => socket.send('a', 9, value, ignore)),
  ofUdp((socket, value) => socket.connect(9, value)),
  ofUdp((socket, value) => socket.send(value, 9, '127.0.0.1', ignore)),
  (value) => dns.lookup(value, ignore),
  (value) => dns.resolve4(value, ignore),
  (value) => dns.reverse(value, ignore),
  (value) => dns.lookupService(value, 9, ignore),
  (value) => new dns.Resolver({ timeout: value, tries: value }).resolve4('a.test', ignore),
  (value) => {
    const resolver = new dns.Resolver();
    resolver.setServers([`127.0.0.1:${value}`]);
    resolver.resolve4('a.test', ignore);
  },
  (value) => setTimeout(ignore, value).unref(),
  (value) => Atomics.waitAsync(words(), 0, 0, value),
  (value) => process.kill(value, 0),
  (value) => process.kill(99_999, value),
  (value) => {
    process.title = value;
  },
  (value) => process.umask(process.umask(value)),
  (value) => os.setPriority(value),
  (value) => process.stderr.write(String(value).slice(0, 10)),
  (value) => quiet(spawn('sleep', ['1'], { argv0: value, timeout: value })).kill(value),
];

async function main() {
  for (const call of CALLS) {
    for (const value of VALUES) {
      try {
        await call(value);
      } catch {
        /* A refusal is a right answer. */
      }
    }
    await new Promise((done) => {
      setTimeout(done, 10);
    });
    for (const handle of opened.splice(0)) {
      try {
        (handle.destroy ?? handle.close)?.call(handle);
      } catch {
        /* It never opened. */
      }
    }
  }
  console.log('done');
  process.reallyExit(2 ** 53 + 0.5);
}

process.on('uncaughtException', ignore);
main();
