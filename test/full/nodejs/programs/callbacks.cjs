// Ends within a callback that C++ calls. Usage: node callbacks.cjs PLACE throw|exit|limit; without arguments it lists
// the places.
'use strict';

const http = require('node:http');
const http2 = require('node:http2');
const net = require('node:net');
const { Duplex } = require('node:stream');
const tls = require('node:tls');
const v8 = require('node:v8');
const vm = require('node:vm');
const zlib = require('node:zlib');
const { pair, listen } = require('./report.cjs');

const [, , place, way] = process.argv;
const end = {
  throw() {
    throw new Error('mine');
  },
  exit() {
    process.exit(3);
  },
  limit() {
    Array.from({ length: 1e9 });
  },
}[way];

const ignore = () => undefined;
const client = { host: '127.0.0.1', rejectUnauthorized: false };
const preshared = { ciphers: 'PSK', maxVersion: 'TLSv1.2', checkServerIdentity: ignore };
const psk = Buffer.alloc(16, 1);

/** A write waits on both sides, so that C++ has more to do after each callback. */
async function secure(serverOptions, clientOptions = {}) {
  const server = tls
    .createServer({ ...pair('local'), ...serverOptions }, (peer) => peer.write('a'.repeat(40_000)))
    .on('tlsClientError', ignore)
    .unref();
  const socket = tls.connect({ ...client, port: await listen(server), ...clientOptions }).on('error', ignore);
  socket.write('hi');
  return { server, socket };
}

async function request(handler) {
  net
    .connect(await listen(http.createServer(handler)), '127.0.0.1')
    .end(
      (
        'POST / HTTP/1.1\r\nHost: a\r\n' + 'Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n1\r\nb\r\n0\r\nX: y\r\n\r\n'
      ).repeat(2),
    );
}

function parse(callback) {
  const { HTTPParser } = require('node:_http_common');
  const parser = new HTTPParser();
  parser.initialize(HTTPParser.REQUEST, {});
  parser[HTTPParser[callback]] = end;
  parser.execute(Buffer.from(`POST / HTTP/1.1\r\n${'X: y\r\n'.repeat(40)}Content-Length: 1\r\n\r\na`.repeat(2)));
}

const PLACES = {
  secureConnect: async () => (await secure({})).socket.on('secureConnect', end),
  secureConnection: async () => (await secure({})).server.on('secureConnection', end),
  data: async () => (await secure({})).socket.on('data', end),
  written: async () => (await secure({})).socket.write('more', end),
  keylog: async () => (await secure({})).socket.on('keylog', end),
  tlsClientError: async () =>
    (await secure({ minVersion: 'TLSv1.3' }, { maxVersion: 'TLSv1.2' })).server.on('tlsClientError', end),
  newSession: async () => (await secure({ maxVersion: 'TLSv1.2' })).server.on('newSession', end),
  ocsp: async () => (await secure({}, { requestOCSP: true })).socket.on('OCSPResponse', end),
  sni: () => secure({ SNICallback: end }, { servername: 'localhost' }),
  alpn: () => secure({ ALPNCallback: end }, { ALPNProtocols: ['a'] }),
  psk: () => secure({ ...preshared, pskCallback: () => psk }, { ...preshared, pskCallback: end }),
  ownStream: () => tls.connect({ ...client, socket: new Duplex({ read: ignore, write: end }) }),
  http2: async () =>
    http2.connect(`https://127.0.0.1:${await listen(http2.createSecureServer(pair('local'), end))}`, client).request(),
  request: () => request(end),
  parserBegin: () => parse('kOnMessageBegin'),
  parserHeaders: () => parse('kOnHeaders'),
  parserBody: () => parse('kOnBody'),
  parserComplete: () => parse('kOnMessageComplete'),
  zlib: () => Object.assign(zlib.createInflate(), { destroy: end }).write('no deflate'),
  serializer: () => Object.assign(new v8.DefaultSerializer(), { _writeHostObject: end }).writeValue(Buffer.alloc(1)),
  clone: () =>
    structuredClone({
      get field() {
        return end();
      },
    }),
  interceptor: () =>
    vm.runInNewContext('field', {
      get field() {
        return end();
      },
    }),
};

if (place === undefined) console.log(Object.keys(PLACES).join('\n'));
else setImmediate(PLACES[place]);
