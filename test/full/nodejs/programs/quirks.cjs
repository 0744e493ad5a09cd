// What packages rely on without saying so.
const dgram = require('node:dgram');
const { once } = require('node:events');
const { writeFileSync, mkdtempSync, rmSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { inspect } = require('node:util');
const vm = require('node:vm');

const folder = mkdtempSync(`${tmpdir()}/quirks-`);
const load = (name, text) => {
  writeFileSync(`${folder}/${name}`, text);
  try {
    return require(`${folder}/${name}`);
  } catch (error) {
    return `${error.name}: ${error.message}`;
  }
};

Promise.resolve().then(() => console.log('reactions wait for the end of the script'));
console.log(vm.runInThisContext('1 + 1'), load('standard.mjs', 'export const one = 1;').one);
try {
  vm.runInThisContext('null.x');
} catch (error) {
  console.log(error instanceof TypeError);
}

const place = 'module.exports = /js:(\\d+:\\d+)/.exec(new Error().stack)[1]';
console.log(load('shebang.js', `#!/usr/bin/env node\n${place}`), load('first.js', `${place} // no newline`));
console.log(load('brace.js', '}; {'), load('return.js', 'exports.a = this === exports; return; exports.a = 0'));

process.env.PORT = 8080;
process.env.PATH = undefined;
const heir = Object.create(process.env);
heir.PORT = heir.OTHER = 1;
console.log([process.env.PORT, process.env.PATH, process.env.OTHER, structuredClone({ env: process.env }).env.PORT]);
console.log(inspect(process.env).includes("PORT: '8080'"), delete process.env.PORT, 'PORT' in process.env);

process.noDeprecation = true;
console.log(typeof process.binding('stream_wrap').kReadBytesOrError);
try {
  console.log(typeof process.binding('http_parser').HTTPParser);
} catch ({ message }) {
  console.log(message);
}
const session = new (require('node:inspector').Session)();
session.connect();
session.disconnect();
console.log(require('node:inspector').url());

const v8 = require('node:v8');
const sent = {
  map: new Map([[{}, new Date(0)]]),
  set: new Set([[/a/g]]),
  error: new RangeError('a', { cause: [1] }),
  bytes: Buffer.from('ab'),
  raw: new ArrayBuffer(2),
  boxed: Object(1n),
  constructor: 1,
};
sent.itself = sent;
const serialized = v8.serialize(sent);
const received = v8.deserialize(serialized);
console.log(
  serialized instanceof Buffer,
  require('node:util').isDeepStrictEqual(received, sent),
  received.error.cause instanceof Array,
  received.itself === received,
);
try {
  v8.deserialize(Buffer.from('no'));
} catch (error) {
  console.log(error instanceof Error);
}

async function sharePort() {
  const sockets = [0, 1].map(() => dgram.createSocket({ type: 'udp4', reuseAddr: true }));
  await once(sockets[0].bind(0, '127.0.0.1'), 'listening');
  await once(sockets[1].bind(sockets[0].address().port, '127.0.0.1'), 'listening');
  const third = dgram.createSocket('udp4').bind(sockets[0].address().port, '127.0.0.1');
  console.log((await once(third, 'error'))[0].code);
  for (const socket of [...sockets, third]) socket.close();
}
sharePort().finally(() => rmSync(folder, { recursive: true }));
