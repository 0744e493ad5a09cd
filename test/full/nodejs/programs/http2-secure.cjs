'use strict';

const http2 = require('node:http2');
const https = require('node:https');
const { report, pair, ca, listen, textOf } = require('./report.cjs');

async function main() {
  const secure = http2.createSecureServer({ ...pair('local'), allowHTTP1: true }, (request, response) =>
    response.end(`${request.httpVersion} ${request.socket.alpnProtocol}`),
  );
  const port = await listen(secure);
  await report({
    'over TLS': async () => {
      const session = http2.connect(`https://localhost:${port}`, { ca });
      return textOf(session.request({ ':path': '/' })).finally(() => session.close());
    },
    'HTTP/1 at the same port': () =>
      new Promise((done) => {
        https.get({ port, host: 'localhost', ca, agent: false }, (response) => done(textOf(response)));
      }),
  });
  secure.close();
}

main();
