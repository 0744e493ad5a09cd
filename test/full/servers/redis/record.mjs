// Asks a real redis-server, the one that the product's own tests use.
//
//   node record.mjs FILE.case …        writes its answers behind the commands of the files
//   node record.mjs --random SEED N    N commands made of those in all files, with their answers, as lines of JSON
//
//   $ command    as redis-cli reads it; `$~`: the order of what is answered does not count
//   > answer     as it comes over the wire, without the last line end
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findServer } from '../../../../deploy/bootstrap/servers.mjs';

const FOLDER = dirname(fileURLToPath(import.meta.url));
/** So long nothing more comes: the answer is whole. */
const QUIET_MS = 4;

/** Comes back behind an answer that is known to be whole then. */
const END = '#end#';

async function startServer() {
  const found = findServer('redis-server');
  if (found === undefined) return undefined;
  const folder = mkdtempSync(join(tmpdir(), 'redis-answers-'));
  const path = join(folder, 'socket');
  const server = spawn(found.file, ['--port', '0', '--unixsocket', path, '--save', '', '--dir', folder], {
    env: { ...process.env, ...found.env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  for (let text = ''; !/ready to accept/i.test(text);) [text] = await once(server.stdout, 'data');
  server.stdout.resume();
  return {
    path,
    stop: async () => {
      server.kill();
      await once(server, 'exit');
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function conversation(path) {
  const socket = connect(path);
  socket.setEncoding('latin1');
  await once(socket, 'connect');
  let text = '';
  let told = () => undefined;
  socket.on('data', (piece) => {
    text += piece;
    told();
  });
  const quiet = (ms) =>
    new Promise((resolve) => {
      let timer = setTimeout(resolve, ms);
      told = () => {
        clearTimeout(timer);
        timer = setTimeout(resolve, QUIET_MS);
      };
    });
  return {
    end: () => socket.destroy(),
    ask: async (words, isPlain = false) => {
      text = '';
      socket.write(Buffer.from(encode(words) + (isPlain ? encode(['ECHO', END]) : ''), 'latin1'));
      if (!isPlain) await quiet(1000);
      else
        while (!text.endsWith(`${END}\r\n`))
          await new Promise((resolve) => {
            told = resolve;
          });
      return isPlain ? text.slice(0, -encode([END]).length + 4) : text.replace(/(?<=\$2\r\nid\r\n:)\d+/, '1');
    },
  };
}

const encode = (words) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

/** Words of a line, with quotes and escapes. */
export function wordsOf(line) {
  return (line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|\S+/g) ?? []).map((word) => {
    if (word[0] === "'") return word.slice(1, -1);
    if (word[0] !== '"') return word;
    return word
      .slice(1, -1)
      .replace(/\\(?:x([0-9a-f]{2})|(.))/gs, (_all, code, sign) =>
        code === undefined ? ({ n: '\n', r: '\r', t: '\t' }[sign] ?? sign) : String.fromCharCode(parseInt(code, 16)),
      );
  });
}

const shown = (text) =>
  text
    .replace(
      /[^ -[\]-~]/g,
      (sign) => ({ '\n': '\\n', '\r': '\\r' })[sign] ?? `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`,
    )
    .replace(/\\r\\n$/, '');

async function record(file, path) {
  const { ask, end } = await conversation(path);
  await ask(['FLUSHALL']);
  const lines = [];
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    if (line.startsWith('#')) lines.push(line);
    if (!line.startsWith('$')) continue;
    lines.push(line, `> ${shown(await ask(wordsOf(line.replace(/^\$~?/, ''))))}`);
  }
  end();
  writeFileSync(file, `${lines.join('\n')}\n`);
}

const KEYS = ['k1', 'k2', 'k3', 'k4', 'k5', 'k6'];
const VALUES = [
  'a',
  'b',
  'c',
  '1',
  '2',
  '3',
  '-1',
  '0',
  '10',
  '1.5',
  '-2.25',
  'x',
  '',
  'inf',
  '(1',
  '[a',
  '-',
  '+',
  '5-1',
  '6-1',
  '99999999999',
  'two words',
];
const BY_TIME_OR_CHANCE =
  / \*( |$)|^\$ b[lrz]|block|expire|ttl|ex |px|^\$ x(?:pending|claim|autoclaim|info)|pop |rand/i;
const FAMILIES = /^(?:bits|hashes|lists|sets|sorted-sets|streams|strings)\.case$/;

async function random(seed, count, path) {
  let state = seed;
  const below = (bound) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fff_ffff;
    return (state >>> 8) % bound;
  };
  const lines = readdirSync(FOLDER)
    .filter((file) => FAMILIES.test(file))
    .sort()
    .flatMap((file) => readFileSync(join(FOLDER, file), 'utf8').split('\n'))
    .filter((line) => line.startsWith('$ ') && !BY_TIME_OR_CHANCE.test(line));
  const { ask, end } = await conversation(path);
  await ask(['FLUSHALL']);
  for (let turn = 0; turn < count; turn++) {
    const words = wordsOf(lines[below(lines.length)].slice(2)).map((word, place) =>
      place === 0
        ? word
        : place === 1 && below(10) > 0
          ? KEYS[below(KEYS.length)]
          : below(4) === 0
            ? VALUES[below(VALUES.length)]
            : word,
    );
    process.stdout.write(`${JSON.stringify([words, await ask(words, true)])}\n`);
  }
  end();
}

const server = await startServer();
if (server === undefined) {
  process.stderr.write('record: there is no redis-server here\n');
} else {
  const [first, seed, count] = process.argv.slice(2);
  if (first === '--random') await random(Number(seed), Number(count), server.path);
  else for (const file of process.argv.slice(2)) await record(file, server.path);
  await server.stop();
}
