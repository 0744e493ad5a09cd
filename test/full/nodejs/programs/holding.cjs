// Keeps objects open that C++ holds on to: HTTP parsers, message ports, and TLS with a write that cannot finish.
const http = require('node:http');
const tls = require('node:tls');

const psk = Buffer.from('secret');
structuredClone({});
http.createServer((_, response) => response.end()).listen(80);
tls.createServer({ ciphers: 'PSK', pskCallback: () => psk }, (socket) => socket.pause()).listen(443);
http.get('http://localhost', () => {
  const socket = tls.connect(
    443,
    { ciphers: 'PSK', pskCallback: () => ({ psk, identity: 'test' }), checkServerIdentity() {} },
    () => {
      socket.write(Buffer.alloc(8 * 1024 * 1024), () => process.abort());
      console.log('all open');
    },
  );
});
