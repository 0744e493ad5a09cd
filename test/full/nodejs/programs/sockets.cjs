// Options and mistakes of TCP and UDP sockets.
'use strict';

const dgram = require('node:dgram');
const { once } = require('node:events');
const net = require('node:net');
const tls = require('node:tls');
const { report, listen } = require('./report.cjs');

const attempt = (action) => {
  try {
    return action() ?? 'done';
  } catch (error) {
    return error.code;
  }
};

/** Runs `action` with a bound UDP socket. */
async function withSocket(action) {
  const socket = dgram.createSocket('udp4');
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  try {
    return await action(socket, socket.address().port);
  } finally {
    socket.close();
  }
}

const NUMBERS = [-2, -1, 0, 1, 1.5, 255, 256, NaN, 2 ** 32 + 7, Infinity];

report({
  'an unbound UDP socket': () => {
    const socket = dgram.createSocket('udp4');
    const codes = [
      'address',
      'setTTL',
      'setMulticastTTL',
      'setBroadcast',
      'setMulticastLoopback',
      'getRecvBufferSize',
    ].map((method) => attempt(() => socket[method](1)));
    socket.close();
    return codes;
  },
  'TTLs': () =>
    withSocket((socket) =>
      ['setTTL', 'setMulticastTTL'].map((method) =>
        NUMBERS.map((ttl) => attempt(() => String(socket[method](ttl)))).join(),
      ),
    ),
  'buffer sizes': () =>
    withSocket((socket) =>
      [1, 10_000, 2 ** 31].map((size) => [attempt(() => socket.setRecvBufferSize(size)), socket.getRecvBufferSize()]),
    ),
  'multicast addresses': () =>
    withSocket((socket) =>
      ['0.0.0.0', '224.0.0.2', 'none'].map((address) => attempt(() => socket.setMulticastInterface(address))),
    ),
  'a socket that is disconnected sends to others again': () =>
    withSocket((socket, port) =>
      withSocket(async (other, otherPort) => {
        await new Promise((done) => {
          socket.connect(port, '127.0.0.1', done);
        });
        socket.disconnect();
        socket.send('heard', otherPort, '127.0.0.1');
        return String((await once(other, 'message'))[0]);
      }),
    ),
  'a full receive buffer': () =>
    withSocket(async (socket, port) => {
      let count = 0;
      socket.setRecvBufferSize(4000);
      socket.on('message', () => count++);
      for (let sent = 0; sent < 100; sent++) socket.send('a', port, '127.0.0.1');
      await once(socket, 'message');
      await new Promise((done) => {
        setTimeout(done, 50);
      });
      return count < 50;
    }),
  'bind with a callback alone': async () => {
    const socket = dgram.createSocket('udp4');
    await new Promise((done) => {
      socket.bind(done);
    });
    const { port } = socket.address();
    socket.close();
    return port > 0;
  },
  'UDP of IPv6': async () => {
    const socket = dgram.createSocket('udp6');
    await once(socket.bind(0, '::ffff:127.0.0.1'), 'listening');
    socket.send('six', socket.address().port, '::ffff:127.0.0.1');
    const [message, { address, family }] = await once(socket, 'message');
    socket.close();
    return [String(message), address, family];
  },
  'a port that is taken': async () => {
    const first = net.createServer();
    const port = await listen(first);
    const [{ code, syscall }] = await once(net.createServer().listen(port, '127.0.0.1'), 'error');
    const [ofClient] = await once(
      net.connect({ host: '127.0.0.1', port, localAddress: '127.0.0.1', localPort: port }),
      'error',
    );
    first.close();
    return [code, syscall, ofClient.code, ofClient.syscall];
  },
  'TLS from a local address': async () => {
    const server = net.createServer((peer) => peer.destroy());
    const socket = tls.connect({ host: '127.0.0.1', port: await listen(server), localAddress: '127.0.0.1' });
    const [{ code }] = await once(socket, 'error');
    server.close();
    return code;
  },
  'backlogs and keep-alive times out of range': async () => {
    const states = [];
    for (const number of [...NUMBERS, 1e12, 1e300]) {
      const server = net.createServer((peer) => peer.end());
      await once(server.listen(0, '127.0.0.1', number), 'listening');
      const socket = net.connect(server.address().port, '127.0.0.1');
      await once(socket, 'connect');
      socket.setKeepAlive(true, number * 1000).resume();
      states.push((await once(socket, 'close'))[0]);
      server.close();
    }
    return states;
  },
});
