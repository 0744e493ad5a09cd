// What a TLS server is asked between a client's hello and its own answer.
'use strict';

const { once } = require('node:events');
const net = require('node:net');
const tls = require('node:tls');
const { report, pair, ca, listen, textOf } = require('./report.cjs');

const serving = (options) => tls.createServer({ ...pair('local'), ...options }, (socket) => socket.end('served'));
const byName = (name, done) => setTimeout(done, 1, null, tls.createSecureContext(pair(name.split('.')[0])));

async function visit(server, options, port) {
  const socket = tls.connect({ port: port ?? (await listen(server.unref())), host: 'localhost', ca, ...options });
  let stapled;
  socket.on('OCSPResponse', (response) => {
    stapled = String(response);
  });
  await once(socket, 'secureConnect');
  return [socket.getPeerCertificate().subject.CN, socket.alpnProtocol, stapled, await textOf(socket)];
}

/** Passes a client's bytes on, the first hundred of them apart from the rest. */
const splitting = (port) =>
  net.createServer((near) =>
    near.once('data', (first) => {
      const far = net.connect(port, '127.0.0.1');
      far.write(first.subarray(0, 100));
      setTimeout(() => {
        far.write(first.subarray(100));
        near.pipe(far).pipe(near);
      }, 20);
    }),
  );

report({
  'a name and a protocol': () =>
    visit(serving({ SNICallback: byName, ALPNProtocols: ['h2'] }), { servername: 'two.test', ALPNProtocols: ['h2'] }),
  'a hello in two pieces': async () => {
    const server = serving({ SNICallback: byName }).unref();
    return visit(server, { servername: 'two.test' }, await listen(splitting(await listen(server)).unref()));
  },
  'a refused name': () =>
    visit(serving({ SNICallback: (name, done) => done(new Error(name)) }), { servername: 'two.test' }).catch(
      (error) => error.code,
    ),
  'a stapled status': () =>
    visit(
      serving().on('OCSPRequest', (own, issuer, done) => done(null, Buffer.from('good'))),
      { requestOCSP: true },
    ),
  'a session store': async () => {
    const asked = new Set();
    const server = serving()
      .on('resumeSession', (id, done) => {
        asked.add('resume');
        done(null, null);
      })
      .on('newSession', (id, session, done) => {
        asked.add('new');
        done();
      });
    return [await visit(server, {}), [...asked]];
  },
  'no hello': async () => {
    const server = serving({ SNICallback: byName }).unref();
    net
      .connect(await listen(server), '127.0.0.1')
      .on('error', () => {})
      .resume()
      .write('GET / HTTP/1.1\r\n\r\n');
    return (await once(server, 'tlsClientError'))[0].code;
  },
});
