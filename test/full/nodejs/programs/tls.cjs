'use strict';

const net = require('node:net');
const tls = require('node:tls');
const { report, pair, ca, listen, textOf } = require('./report.cjs');

/** Asks a server of its own, which is gone afterwards. */
async function ask(server, options = {}, text = 'hello') {
  const port = await listen(server);
  const socket = tls.connect({ port, host: 'localhost', ca, ...options });
  try {
    socket.end(text);
    return await textOf(socket);
  } finally {
    // It may not have heard of the connection yet.
    await new Promise((done) => {
      setTimeout(done, 10);
    });
    server.close();
  }
}

const echo = (options = {}) => {
  const server = tls.createServer({ ...pair('local'), ...options }, (socket) => {
    socket.on('error', () => {});
    socket.pipe(socket);
  });
  return server.on('tlsClientError', (error) => console.log('the server saw', error.code));
};

/** What a client knows of a connection once it stands. */
async function seen(server, options, look) {
  const port = await listen(server);
  return new Promise((done, fail) => {
    const socket = tls.connect({ port, host: 'localhost', ca, ...options }, () => {
      const found = look(socket);
      socket.destroy();
      // What the server says of this connection must not race with the next one.
      server.close(() => setTimeout(done, 1, found));
    });
    socket.on('error', fail);
  });
}

const facts = (socket) => [socket.getProtocol(), socket.getCipher().name, socket.authorized, socket.alpnProtocol];

report({
  'echo': () => ask(echo()),
  'a megabyte': async () => (await ask(echo(), {}, 'x'.repeat(1_000_000))).length,
  'TLS 1.3': () => seen(echo(), {}, facts),
  'TLS 1.2': () => seen(echo(), { maxVersion: 'TLSv1.2' }, facts),
  'ALPN': () => seen(echo({ ALPNProtocols: ['one', 'two'] }), { ALPNProtocols: ['two'] }, facts),
  'no common protocol': () => ask(echo({ ALPNProtocols: ['one'] }), { ALPNProtocols: ['three'] }),
  'ALPN by a callback': () =>
    seen(echo({ ALPNCallback: ({ protocols }) => protocols[1] }), { ALPNProtocols: ['one', 'two'] }, facts),
  'SNI': () => {
    const server = echo();
    server.addContext('two.test', pair('two'));
    return seen(server, { servername: 'two.test' }, (socket) => {
      const certificate = socket.getPeerCertificate(true);
      return [
        certificate.subject.CN,
        certificate.issuer.CN,
        certificate.subjectaltname,
        certificate.valid_from,
        certificate.issuerCertificate.subject.CN,
        Buffer.isBuffer(certificate.raw),
        socket.getPeerX509Certificate().subject,
      ];
    });
  },
  'SNI by a callback': () =>
    seen(
      echo({
        SNICallback: (name, done) => setTimeout(done, 5, null, tls.createSecureContext(pair(name.split('.')[0]))),
      }),
      { servername: 'two.test' },
      (socket) => socket.getPeerCertificate().subject.CN,
    ),
  'a client certificate': () =>
    ask(
      tls.createServer({ ...pair('local'), ca, requestCert: true }, (socket) => {
        socket.end(`${socket.authorized} ${socket.getPeerCertificate().subject.CN}`);
      }),
      pair('client'),
    ),
  'no client certificate': () => ask(echo({ ca, requestCert: true })),
  'an old version': () => ask(echo(), { minVersion: 'TLSv1.1', maxVersion: 'TLSv1.1' }),
  'a wrong name': () => ask(tls.createServer(pair('two'))),
  'an expired certificate': () => ask(tls.createServer(pair('expired'))),
  'a certificate from the future': () => ask(tls.createServer(pair('early'))),
  'an unknown authority': () => ask(tls.createServer(pair('local')), { ca: [] }),
  'no TLS there': () => ask(net.createServer((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'))),
  'a key of another certificate': () => tls.createSecureContext({ ...pair('local'), key: pair('two').key }),
  'no certificate at all': () => tls.createSecureContext({ cert: 'nothing' }),
  'STARTTLS': async () => {
    const server = net.createServer((socket) =>
      socket.once('data', () => {
        socket.write('go ahead');
        const secure = new tls.TLSSocket(socket, { isServer: true, ...pair('local') });
        secure.pipe(secure);
      }),
    );
    const plain = net.connect(await listen(server), '127.0.0.1');
    plain.write('STARTTLS');
    await new Promise((done) => {
      plain.once('data', done);
    });
    const secure = tls.connect({ socket: plain, servername: 'localhost', ca });
    secure.end('upgraded');
    return textOf(secure).finally(() => server.close());
  },
  'TLS in TLS': async () => {
    const inner = await listen(echo().unref());
    const proxy = tls.createServer(pair('local'), (socket) => {
      const there = net.connect(inner, '127.0.0.1');
      socket.pipe(there).pipe(socket);
    });
    const outer = tls.connect({ port: await listen(proxy), host: 'localhost', ca });
    const secure = tls.connect({ socket: outer, servername: 'localhost', ca });
    secure.end('twice');
    return textOf(secure).finally(() => proxy.close());
  },
  'a shared key': () => {
    const key = Buffer.from('0123456789abcdef');
    return ask(
      tls.createServer(
        {
          ciphers: 'PSK',
          maxVersion: 'TLSv1.2',
          pskIdentityHint: 'who',
          pskCallback: (socket, identity) => (identity === 'me' ? key : null),
        },
        (socket) => socket.pipe(socket),
      ),
      {
        ciphers: 'PSK',
        maxVersion: 'TLSv1.2',
        checkServerIdentity: () => undefined,
        pskCallback: () => ({ psk: key, identity: 'me' }),
      },
    );
  },
});
