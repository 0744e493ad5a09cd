// AsyncLocalStorage through callbacks that come from OpenSSL and HTTP/2.
'use strict';

const { AsyncLocalStorage } = require('node:async_hooks');
const crypto = require('node:crypto');
const http2 = require('node:http2');
const https = require('node:https');
const { report, pair, ca, listen, textOf } = require('./report.cjs');

const storage = new AsyncLocalStorage();
const here = () => storage.getStore();

async function main() {
  const secure = https.createServer(pair('local'), (request, response) =>
    storage.run(request.url, () => setTimeout(() => response.end(here()), 1)),
  );
  const two = http2.createServer();
  two.on('stream', (stream, headers) =>
    storage.run(headers[':path'], () =>
      stream
        .on('end', () => {
          stream.respond();
          stream.end(here());
        })
        .resume(),
    ),
  );
  const [port, other] = [await listen(secure), await listen(two)];
  const client = http2.connect(`http://127.0.0.1:${other}`);
  const within = (name, action) => [name, () => storage.run(name, () => new Promise(action))];
  await report(
    Object.fromEntries([
      within('https', (done) =>
        https.get({ port, host: 'localhost', ca, path: '/a', agent: false }, (response) => {
          const seen = [here()];
          response.on('data', (piece) => seen.push(String(piece), here())).on('end', () => done([...seen, here()]));
        }),
      ),
      within('http2', (done) => {
        const stream = client.request({ ':path': '/b' });
        const seen = [];
        stream.on('response', () => seen.push(here())).on('data', (piece) => seen.push(String(piece), here()));
        stream.on('end', () => done([...seen, here()]));
      }),
      within('a promise', (done) => textOf(client.request({ ':path': '/c' })).then((text) => done([text, here()]))),
      within('a ping', (done) => client.ping(() => done(here()))),
      within('keys', (done) => crypto.generateKeyPair('ed25519', () => done(here()))),
      within('bytes', (done) => crypto.randomBytes(4, () => done(here()))),
      within('Web Crypto', (done) =>
        crypto.webcrypto.subtle.digest('SHA-1', Buffer.from('x')).then(() => done(here())),
      ),
    ]),
  );
  client.close();
  two.close();
  secure.close();
}

main();
