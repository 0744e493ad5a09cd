// Calls everything that a module of Node.js exports, rightly and wrongly, and what these calls answer. Real Node.js may
// end then; a lab must not. Tells of functions of C++ that nothing guards. Usage: node walk.cjs
// MODULE [inside]
'use strict';

const v8 = require('v8');

const [, , id, inside] = process.argv;
/** Also into what lies behind symbols: objects of C++. */
const looksInside = inside === 'inside';

/** They end this program, as they should, or change what the walk itself needs. */
const ENDING = /^(removeAllListeners|exit|reallyExit|abort|_?kill|execve|causeSegfault|_(fatal|debug|raw).*|chdir)$/;
/** Each makes the same for every argument, or takes the machine's processor for long. */
const SLOW = /^(createContext|generatePrime|checkPrime|generateKeyPair|createDiffieHellman|scrypt|pbkdf2)/;
const DEPTH = 3;
/** The status that tells of an end as it should be. */
const WALKED = 42;

const values = () => [undefined, 1, 'x', {}, Buffer.from('abc'), () => undefined, -1, null, [1]];
const seen = new Set();

function given() {
  const single = values();
  return [
    [],
    ...single.map((each) => [each]),
    ...single.map((each) => [each, each]),
    ...single.map((each) => ['x', each]),
    ...single.map((each) => [1, each, each]),
    ...single.map((each) => [each, 1, 0, 1, each]),
  ];
}

function attempt(name, action) {
  process._rawDebug(`@${name}`);
  try {
    const answer = action();
    answer?.on?.('error', () => undefined);
    if (typeof answer?.then === 'function')
      answer.then(
        () => undefined,
        () => undefined,
      );
    return answer;
  } catch {
    return undefined;
  }
}

function membersOf(value) {
  const names = new Set();
  for (let shape = value; shape !== null && shape !== undefined; shape = Object.getPrototypeOf(shape)) {
    if (shape === Object.prototype || shape === Function.prototype || shape === Array.prototype) break;
    for (const name of Reflect.ownKeys(shape)) names.add(name);
  }
  return [...names].filter(
    (name) => name !== 'constructor' && !ENDING.test(String(name)) && (looksInside || typeof name === 'string'),
  );
}

/** One of a kind is enough: 'Socket.write' is the same for each socket. */
function isNew(value, path) {
  if (seen.has(value)) return false;
  seen.add(value);
  const shape = typeof value === 'object' ? Object.getPrototypeOf(value) : null;
  if (shape === null || shape === Object.prototype || shape === Array.prototype) return true;
  if (seen.has(shape) && path.includes('()')) return false;
  seen.add(shape);
  return true;
}

/** Documented: C++ looks at what they are given. */
const OPEN = new Set(
  [
    Buffer.prototype,
    ...[v8.Serializer, v8.Deserializer].map(({ prototype }) => Object.getPrototypeOf(prototype)),
    globalThis.URLPattern?.prototype ?? {},
    require('util').types,
  ]
    .flatMap((shape) => Object.values(Object.getOwnPropertyDescriptors(shape)))
    .map(({ value }) => value),
);
const found = new Set();

/** Whether it is neither JavaScript nor part of the program's own JavaScript engine. */
function isBare(member) {
  return (
    typeof member === 'function'
    && !OPEN.has(member)
    && !(member instanceof Function)
    && /\{ \[native code\] \}$/.test(Function.prototype.toString.call(member))
  );
}

/** Looks for bare functions, also behind symbols, and calls none. */
function look(value, path, depth) {
  if (value === null || typeof value !== 'object' || ArrayBuffer.isView(value) || found.has(value)) return;
  found.add(value);
  for (let shape = value; Object.getPrototypeOf(shape) !== null; shape = Object.getPrototypeOf(shape)) {
    // JavaScript's own classes are harmless, also those of another context.
    const kind = shape.constructor?.name;
    if (/\[native code\]/.test(globalThis[kind] ?? globalThis.Temporal?.[kind])) continue;
    for (const name of Reflect.ownKeys(shape)) {
      const { value: member } = Object.getOwnPropertyDescriptor(shape, name);
      if (isBare(member)) process._rawDebug(`!${path}.${String(name)} is not guarded`);
      else if (depth < 2 && typeof member === 'object') look(member, `${path}.${String(name)}`, depth + 1);
    }
  }
}

function walk(value, path, depth) {
  if (value === null || (typeof value !== 'object' && typeof value !== 'function') || depth > DEPTH) return;
  look(value, path, 0);
  if (value === globalThis || ArrayBuffer.isView(value) || !isNew(value, path)) return;
  // All modules once more, and the streams of the process.
  if (/start\(\)\.(context|createContext\(\)|(in|out)put(Stream)?)$/.test(path)) return;
  for (const name of membersOf(value)) {
    const place = `${path}.${String(name)}`;
    const member = attempt(`${place}?`, () => value[name]);
    if (typeof member === 'function') callAll(value, member, place, depth);
    else walk(member, place, depth + 1);
  }
}

function callAll(owner, member, place, depth) {
  if (seen.has(member)) return;
  seen.add(member);
  const lists = SLOW.test(member.name) ? given().slice(0, 3) : given();
  lists.forEach((list, index) => {
    const answer = attempt(`${place}() ${index}`, () => member.apply(owner, list));
    walk(answer, `${place}()`, depth + 1);
    if (Object.getOwnPropertyNames(member.prototype ?? {}).length === 0) return;
    walk(
      attempt(`new ${place}() ${index}`, () => new member(...list)),
      `new ${place}()`,
      depth + 1,
    );
  });
  walk(member, place, depth + 1);
}

process.on('uncaughtException', () => undefined);
process.on('unhandledRejection', () => undefined);
const { reallyExit } = process;
setTimeout(() => reallyExit(WALKED), 50);
const key = 'abcdefghijklmnopqrstuvwxyz012345';
/** What no call with a mistake makes. */
const MADE = {
  crypto: (crypto) => ({
    hash: crypto.createHash('sha256'),
    hmac: crypto.createHmac('sha256', key),
    sign: crypto.createSign('sha256'),
    verify: crypto.createVerify('sha256'),
    cipher: crypto.createCipheriv('aes-256-gcm', key, key.slice(0, 12)),
    decipher: crypto.createDecipheriv('aes-256-gcm', key, key.slice(0, 12)),
    group: crypto.getDiffieHellman('modp14'),
    ecdh: crypto.createECDH('prime256v1'),
    ...crypto.generateKeyPairSync('ec', { namedCurve: 'prime256v1' }),
    certificate: new crypto.X509Certificate(require('fs').readFileSync('/etc/ssl/certs/ca-certificates.crt')),
  }),
  vm: (vm) => ({ script: new vm.Script('1'), module: vm.SourceTextModule && new vm.SourceTextModule('1') }),
  zlib: (zlib) => ({ zip: zlib.createGzip(), brotli: zlib.createBrotliCompress() }),
};
const made = MADE[id]?.(require(id));
if (made !== undefined) walk(made, `${id} made`, 0);
walk(
  id === 'globals'
    ? Object.fromEntries(Reflect.ownKeys(globalThis).map((name) => [name, globalThis[name]]))
    : attempt(id, () => require(id)),
  id,
  0,
);
