// TLS and HTTP/2 over streams that the program plays itself.
'use strict';

const http2 = require('node:http2');
const tls = require('node:tls');
const { Duplex } = require('node:stream');
const { report, pair, ca, textOf } = require('./report.cjs');

/** Two ends of one line. */
function line() {
  const ends = [];
  for (const place of [0, 1]) {
    ends.push(
      new Duplex({
        read() {},
        write(piece, _, done) {
          setImmediate(() => {
            ends[1 - place].push(piece);
            done();
          });
        },
        final(done) {
          ends[1 - place].push(null);
          done();
        },
      }),
    );
  }
  return ends;
}

report({
  'TLS': () => {
    const [client, server] = line();
    const secure = new tls.TLSSocket(server, { isServer: true, ...pair('local') });
    secure.on('data', (piece) => secure.end(`${piece} ${secure.getProtocol()}`));
    const socket = tls.connect({ socket: client, servername: 'localhost', ca });
    socket.write('hello over');
    return textOf(socket);
  },
  'HTTP/2': () => {
    const [client, server] = line();
    http2.performServerHandshake(server).on('stream', (stream, headers) => {
      stream.respond();
      stream.end(headers[':path']);
    });
    const session = http2.connect('http://somewhere', { createConnection: () => client });
    return textOf(session.request({ ':path': '/own' })).finally(() => session.close());
  },
  'TLS that is cut off': () => {
    const [client, server] = line();
    server.on('data', () => server.destroy());
    const socket = tls.connect({ socket: client, servername: 'localhost', ca });
    setTimeout(() => client.destroy(new Error('cut')), 10);
    return textOf(socket);
  },
});
