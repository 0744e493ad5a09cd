// `dns.Resolver` against a name server of the program's own.
'use strict';

const dgram = require('node:dgram');
const { Resolver } = require('node:dns').promises;
const { once } = require('node:events');
const { report } = require('./report.cjs');

const short = (number) => [number >> 8, number & 255];
const text = (word) => [word.length, ...Buffer.from(word)];
const name = (dotted) => [...dotted.split('.').flatMap(text), 0];
const HEADER_BYTES = 12;

/** By the number of their type. */
const RECORDS = {
  1: [10, 0, 0, 7],
  6: [...name('ns.test'), ...name('admin.test'), ...[1, 2, 3, 4, 5].flatMap((number) => [0, 0, 0, number])],
  15: [...short(5), ...name('mail.test')],
  16: [...text('one'), ...text('two')],
  33: [...short(1), ...short(2), ...short(27017), ...name('db.test')],
  257: [0, ...text('issue'), ...Buffer.from('ca.test')],
};

/** The first label of a name says what the server does: stay silent, fail with a code, or answer. */
function answer(query) {
  const label = query.toString('latin1', HEADER_BYTES + 1, HEADER_BYTES + 1 + query[HEADER_BYTES]);
  if (label === 'silent') return undefined;
  const end = query.indexOf(0, HEADER_BYTES) + 5;
  const type = query.readUInt16BE(end - 4);
  const rcode = Number(label) || 0;
  const data = rcode === 0 ? RECORDS[type] : undefined;
  const record =
    data === undefined ? [] : [0xc0, HEADER_BYTES, ...short(type), 0, 1, 0, 0, 0, 60, ...short(data.length), ...data];
  return Buffer.from([
    query[0],
    query[1],
    0x81,
    0x80 | rcode,
    0,
    1,
    0,
    data === undefined ? 0 : 1,
    0,
    0,
    0,
    0,
    ...query.subarray(HEADER_BYTES, end),
    ...record,
  ]);
}

const server = dgram
  .createSocket('udp4')
  .on('message', (query, { address, port }) => {
    const reply = answer(query);
    if (reply !== undefined) server.send(reply, port, address);
  })
  .unref();

function resolver(options) {
  const made = new Resolver(options);
  made.setServers([`127.0.0.1:${server.address().port}`]);
  return made;
}

const codeOf = (promise) =>
  promise.then(
    () => 'resolved',
    ({ code }) => code,
  );
/** Releases of Node.js differ in whether a record names its type. */
const untyped = (records) => JSON.stringify(records, (key, value) => (key === 'type' ? undefined : value));

server.bind(0, '127.0.0.1', () =>
  report({
    'A': () => resolver().resolve4('a.test', { ttl: true }),
    ...Object.fromEntries(
      ['SRV', 'TXT', 'MX', 'SOA', 'CAA'].map((type) => [
        type,
        async () => untyped(await resolver().resolve('a.test', type)),
      ]),
    ),
    'errors': () =>
      Promise.all(
        ['1.test', '2.test', '3.test', '4.test', '5.test', 'a..test', 'a.onion'].map((asked) =>
          codeOf(resolver().resolve4(asked)),
        ),
      ),
    'no such record': () => codeOf(resolver().resolve6('a.test')),
    'a server that is silent': async () => {
      let queries = 0;
      const count = () => queries++;
      server.on('message', count);
      const code = await codeOf(resolver({ timeout: 10, tries: 2 }).resolve4('silent.test'));
      server.off('message', count);
      return [code, queries];
    },
    'cancel': async () => {
      const own = resolver();
      const codes = [own.resolve4('silent.test'), own.resolveMx('silent.test')].map(codeOf);
      await once(server, 'message');
      own.cancel();
      return [...(await Promise.all(codes)), await own.resolve4('a.test')];
    },
    'new servers while a query is under way': () => {
      const own = resolver();
      codeOf(own.resolve4('a.test'));
      own.setServers(['127.0.0.1']);
    },
    'local addresses': () => resolver().setLocalAddress('127.0.0.1', '127.0.0.2'),
  }),
);
