// Reads cases as JSON from standard input, and prints the results of each as one line. With an argument it is the child
// of a case, and runs the steps in that.
'use strict';

const { spawn } = require('node:child_process');
const dgram = require('node:dgram');
const { once } = require('node:events');
const fs = require('node:fs');
const net = require('node:net');
const { tmpdir } = require('node:os');
const { join } = require('node:path');

/** By name, what the present case has opened. */
const named = new Map();
const caught = [];
const pause = (ms) =>
  new Promise((done) => {
    setTimeout(done, ms);
  });

const FILES = {
  'open': (name, path, mode) => {
    named.set(name, fs.openSync(path, mode));
  },
  'close': (name) => fs.closeSync(named.get(name)),
  'write': (name, text, at) => fs.writeSync(named.get(name), text, at && Number(at)),
  'read': (name, size, at) => {
    const buffer = Buffer.alloc(Number(size));
    return buffer.toString('utf8', 0, fs.readSync(named.get(name), buffer, 0, buffer.length, at ? Number(at) : null));
  },
  'truncate': (name, size) => fs.ftruncateSync(named.get(name), Number(size)),
  'fsync': (name) => fs.fsyncSync(named.get(name)),
  'fsize': (name) => fs.fstatSync(named.get(name)).size,
  'size': (path) => fs.statSync(path).size,
  'links': (name) => fs.fstatSync(named.get(name)).nlink,
  'is-at': (name, path) => fs.fstatSync(named.get(name)).ino === fs.statSync(path).ino,
  'utime': (path, accessed, modified) => fs.utimesSync(path, Number(accessed), Number(modified)),
  'times': (path) => `${fs.statSync(path).atimeMs} ${fs.statSync(path).mtimeMs}`,
  'put': (path, text) => fs.writeFileSync(path, text),
  'get': (path) => fs.readFileSync(path, 'utf8'),
  'rename': (from, to) => fs.renameSync(from, to),
  'unlink': (path) => fs.unlinkSync(path),
  'mkdir': (path) => fs.mkdirSync(path),
  'rmdir': (path) => fs.rmdirSync(path),
  'list': (path) => fs.readdirSync(path).sort().join(' '),
  'symlink': (target, path) => fs.symlinkSync(target, path),
  'chmod': (path, mode) => fs.chmodSync(path, parseInt(mode, 8)),
};

/** Keeps a pipe or a connection. Its errors reach the step that causes them. */
function keep(name, stream) {
  named.set(
    name,
    stream.on('error', () => {}),
  );
  return stream;
}

/** Reads until `isEnough` or the end. */
async function readUntil(name, isEnough) {
  const stream = named.get(name);
  let text = '';
  while (!isEnough(text) && !stream.readableEnded) {
    const piece = stream.read(isEnough === never ? undefined : 1);
    if (piece !== null) text += piece.toString('latin1');
    else await readable(stream);
  }
  return text;
}

const readable = (stream) =>
  new Promise((done) => {
    const go = () => done(stream.off('readable', go).off('end', go));
    stream.on('readable', go).on('end', go);
  });

const never = () => false;
const send = (name, bytes) =>
  new Promise((done, fail) => {
    named.get(name).write(bytes, (error) => (error ? fail(error) : done()));
  });

const STREAMS = {
  send,
  flood: (name, size) => send(name, Buffer.alloc(Number(size), 255)),
  line: async (name) => (await readUntil(name, (text) => text.endsWith('\n'))).trim(),
  drain: async (name) => (await readUntil(name, never)).trim(),
  count: async (name) => (await readUntil(name, never)).length,
  end: (name) =>
    new Promise((done) => {
      named.get(name).end(done);
    }),
  drop: (name) =>
    new Promise((done) => {
      const socket = named.get(name).once('close', () => done());
      if (socket.destroy) socket.destroy();
      else socket.close();
    }),
};

const addressOf = (name) => named.get(`${name}.address`);

const SOCKETS = {
  listen: async (name, where) => {
    const waiting = [];
    const server = net.createServer({ allowHalfOpen: true, pauseOnConnect: true }, (socket) => waiting.push(socket));
    await once(
      server.listen(where === 'tcp' ? { host: '127.0.0.1', port: 0 } : (addressOf(where) ?? { path: where })),
      'listening',
    );
    const address = server.address();
    named
      .set(name, Object.assign(server, { waiting }))
      .set(`${name}.address`, address.port ? { host: address.address, port: address.port } : { path: where });
  },
  connect: async (name, to) => {
    await once(keep(name, net.connect({ ...(addressOf(to) ?? { path: to }), allowHalfOpen: true })), 'connect');
  },
  accept: async (name, server) => {
    if (named.get(server).waiting.length === 0) await once(named.get(server), 'connection');
    keep(name, named.get(server).waiting.shift());
  },
  udp: async (name) => {
    const socket = Object.assign(dgram.createSocket('udp4'), { waiting: [] });
    await once(socket.on('message', (bytes) => socket.waiting.push(bytes)).bind(0, '127.0.0.1'), 'listening');
    named.set(name, socket);
  },
  post: (name, to, text) => named.get(name).send(text, named.get(to).address().port, '127.0.0.1'),
  fetch: async (name) => {
    if (named.get(name).waiting.length === 0) await once(named.get(name), 'message');
    return named.get(name).waiting.shift();
  },
};

/** Options: `N=pipe` or `N=NAME` for descriptor N, `cwd=PATH`, `env=VALUE` for the variable VALUE, and `session`. */
async function start(name, [program, ...words], options) {
  const given = Object.fromEntries(options.map((option) => option.split('=')));
  const stdio = [0, 1, 2, 3].map((number) => named.get(given[number]) ?? given[number] ?? 'ignore');
  const child = spawn(program, words, {
    stdio,
    cwd: given.cwd,
    detached: 'session' in given,
    env: { PATH: process.env.PATH, ...(given.env && { VALUE: given.env }) },
  });
  child.ended = new Promise((done) => {
    child.on('exit', (code, signal) => done(signal ?? code));
  });
  await once(child, 'spawn');
  named.set(name, child);
  child.stdio.forEach((stream, number) => stream && keep(`${name}.${number}`, stream));
  // Node.js would discard the unread output of these streams when the child exits.
  child.stdio = null;
}

const PROCESSES = {
  'spawn': (name, script, ...options) => start(name, ['sh', '-c', script], options),
  'run': (name, program, ...options) => start(name, [program], options),
  'self': (name, steps, ...options) => start(name, [process.execPath, __filename, steps], options),
  'wait': (name) => named.get(name).ended,
  'kill': (name, signal) => {
    process.kill(named.get(name).pid, signal);
  },
  'killgroup': (name, signal) => {
    process.kill(-named.get(name).pid, signal);
  },
  'is-pid': async (name, stream) => Number(await STREAMS.line(stream)) === named.get(name).pid,
  'catch': (signal) => {
    process.on(signal, () => caught.push(signal));
  },
  'uncatch': (signal) => {
    process.removeAllListeners(signal);
  },
  'raise': (signal) => {
    process.kill(process.pid, signal);
  },
  'caught': async () => {
    while (caught.length === 0) await pause(5);
    return caught.shift();
  },
  'sleep': (ms) => pause(Number(ms)),
  'exit': (status) => process.exit(Number(status)),
};

const OPERATIONS = { ...FILES, ...STREAMS, ...SOCKETS, ...PROCESSES };

async function runCase(steps) {
  const results = [];
  for (const [operation, ...given] of steps) {
    try {
      results.push({ value: String(await OPERATIONS[operation](...given)) });
    } catch (error) {
      results.push({ error: error.code ?? String(error) });
    }
  }
  return results;
}

async function main() {
  let input = '';
  for await (const piece of process.stdin) input += piece;
  const root = fs.mkdtempSync(join(tmpdir(), 'contract-'));
  for (const steps of JSON.parse(input)) {
    process.chdir(fs.mkdtempSync(join(root, 'case-')));
    console.log(JSON.stringify(await runCase(steps)));
    for (const each of named.values()) each.unref?.();
    named.clear();
  }
  fs.rmSync(root, { recursive: true });
}

if (process.argv[2] === undefined) {
  main();
} else {
  for (const number of [0, 1, 2, 3]) named.set(String(number), number);
  runCase(process.argv[2].split('; ').map((step) => step.split(' ')));
}
