// How HTTP/2 streams end when their session, or something that they need, does.
'use strict';

const { once } = require('node:events');
const http2 = require('node:http2');
const { report, listen } = require('./report.cjs');

const ignore = () => undefined;

/** What `count` requests end with. `serve` is called when all have arrived. */
async function endings(count, serve, options) {
  const streams = [];
  const server = http2
    .createServer()
    .on('sessionError', ignore)
    .on('stream', (stream) => {
      if (streams.push(stream.on('error', ignore)) === count) serve(stream);
    });
  const client = http2.connect(`http://127.0.0.1:${await listen(server)}`, options).on('error', ignore);
  const messages = await Promise.all(
    Array.from({ length: count }, async () => (await once(client.request().resume(), 'error'))[0].message),
  );
  client.destroy();
  server.close();
  return messages;
}

const destroy = ({ session }) => session.destroy(http2.constants.NGHTTP2_ENHANCE_YOUR_CALM);

report({
  'a session that the peer destroys': () => endings(1, destroy),
  'the same with three streams': () => endings(3, (stream) => setImmediate(destroy, stream)),
  'a file that cannot be read': () => endings(1, (stream) => stream.respondWithFD(999)),
  'headers that are too long to send': () => endings(1, ignore, { maxSendHeaderBlockLength: 10 }),
  'a window that shrinks while data comes': async () => {
    const server = http2.createServer((_, response) => response.end(Buffer.alloc(200_000)));
    const client = http2.connect(`http://127.0.0.1:${await listen(server)}`);
    await once(client, 'connect');
    client.setLocalWindowSize(5000);
    const body = Buffer.concat(await client.request().toArray());
    client.close();
    server.close();
    return body.length;
  },
});
