'use strict';

const http2 = require('node:http2');
const { report, listen, textOf } = require('./report.cjs');

const answers = {
  '/push': (stream) => {
    stream.pushStream({ ':path': '/pushed' }, (error, pushed) => {
      pushed.respond({ ':status': 200 });
      pushed.end('pushed');
    });
    stream.respond();
    stream.end('asked for');
  },
  '/refused': (stream) => stream.close(http2.constants.NGHTTP2_ENHANCE_YOUR_CALM),
  '/silent': (stream) => stream.on('aborted', () => console.log('the server saw an end')),
  '/headers': (stream) => {
    stream.respond({
      ':status': 200,
      'x-many': ['1', '2'],
      'set-cookie': ['a=1', 'b=2'],
      'x-long': 'y'.repeat(20_000),
    });
    stream.end();
  },
  '/early': (stream) => {
    stream.additionalHeaders({ ':status': 103, 'link': '</style.css>' });
    stream.respond({ ':status': 204 }, { endStream: true });
  },
  '/trailers': (stream) => {
    stream.respond({ ':status': 200 }, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'x-sum': '42' }));
    stream.end('body');
  },
};

function answer(stream, headers) {
  stream.on('error', () => {});
  const known = answers[headers[':path']];
  if (known !== undefined) return known(stream);
  stream.respond({ ':status': 200 });
  return textOf(stream).then(
    (text) => stream.end(`${headers[':method']} ${text.length}`),
    () => {},
  );
}

const told = (stream, ...events) =>
  new Promise((done) => {
    const all = [];
    for (const event of events) {
      stream.on(event, (headers) => all.push([event, headers[':status'] ?? headers['x-sum']]));
    }
    stream.on('close', () => done(all)).resume();
  });

async function main() {
  const server = http2.createServer({ settings: { maxConcurrentStreams: 20, initialWindowSize: 1000 } });
  server.on('stream', answer);
  const client = http2.connect(`http://127.0.0.1:${await listen(server)}`);
  client.on('error', (error) => console.log('the client saw', error.code));
  const get = (path, headers) => client.request({ ':path': path, ...headers });
  await report({
    'settings of the server': () =>
      new Promise((done) => {
        client.once('remoteSettings', done);
      }),
    'a request': () => textOf(get('/')),
    'a body beyond small windows': () => {
      const stream = get('/', { ':method': 'POST' });
      stream.end('x'.repeat(100_000));
      return textOf(stream);
    },
    'fifty at once': async () => new Set(await Promise.all(Array.from({ length: 50 }, () => textOf(get('/'))))).size,
    'a push': async () => {
      const pushed = new Promise((done) => {
        client.once('stream', (stream, headers) => textOf(stream).then((text) => done([headers[':path'], text])));
      });
      return [await textOf(get('/push')), await pushed];
    },
    'headers': () =>
      new Promise((done) => {
        get('/headers')
          .on('response', (headers) => done([headers['x-many'], headers['set-cookie'], headers['x-long'].length]))
          .resume();
      }),
    'early hints': () => told(get('/early'), 'headers', 'response'),
    'trailers': () => told(get('/trailers'), 'response', 'trailers'),
    'HEAD': () => told(get('/', { ':method': 'HEAD' }), 'response'),
    'a refused stream': () => textOf(get('/refused')),
    'an end by the client': () => {
      const controller = new AbortController();
      const stream = client.request({ ':path': '/silent' }, { signal: controller.signal });
      setTimeout(() => controller.abort(), 10);
      return textOf(stream);
    },
    'new settings': () =>
      new Promise((done) => {
        client.settings({ initialWindowSize: 5000 }, (error, settings) => done([error, settings.initialWindowSize]));
      }),
    'a ping': () =>
      new Promise((done) => {
        client.ping(Buffer.from('12345678'), (error, duration, payload) =>
          done([error, duration >= 0, payload.toString()]),
        );
      }),
    'too many headers': () =>
      textOf(get('/', Object.fromEntries(Array.from({ length: 200 }, (_, number) => [`x-${number}`, 'y'])))),
    'HTTP/2 to a server without': async () => {
      const plain = require('node:http').createServer();
      const session = http2.connect(`http://127.0.0.1:${await listen(plain)}`);
      session.on('error', () => {});
      return textOf(session.request({ ':path': '/' })).finally(() => plain.close());
    },
    'a goodbye': () =>
      new Promise((done) => {
        client.close(() => done([client.closed, client.destroyed]));
      }),
  });
  server.close();
}

main();
