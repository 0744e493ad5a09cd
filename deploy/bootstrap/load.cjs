// Loads files of `dist`, where this one is copied to, with the code that V8 made of them the last time: that is kept
// beside them. Where it cannot be kept, or is damaged, or another Node's, they are compiled as ever.
'use strict';

const { fstatSync, mkdirSync, openSync, readFileSync, readSync, renameSync, writeFileSync } = require('node:fs');
const { Script } = require('node:vm');
const { crc32, gunzipSync } = require('node:zlib');

// V8 takes compiled code only with the flags that it was made with.
const flags = [process.version, process.arch, ...process.execArgv, process.env.NODE_OPTIONS ?? ''].join(' ');
const folder = `${__dirname}/compiled/${crc32(flags).toString(16)}`;

const HEAD = Buffer.from('(function (exports, require, module, __filename, __dirname) {');
const TAIL = Buffer.from('\n})');

/** An open file outlasts any number of later builds, which replace this folder. The bundler puts the name in. */
const archive = openIfThere(`${__dirname}/OWN_ARCHIVE`);
let archived;

const modules = new Map();
/** What one file brings in is kept together: of what several commands load, each needs other functions. */
const groups = [];
let group;

function load(name) {
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  const outer = group;
  if (outer === undefined) groups.push((group = { name, kept: readKept(name), scripts: new Map(), isComplete: true }));
  const module = { exports: {} };
  modules.set(name, module);
  try {
    compile(name).runInThisContext()(module.exports, ask, module, `${__dirname}/${name}`, __dirname);
  } catch (error) {
    modules.delete(name);
    throw error;
  } finally {
    group = outer;
  }
  return module.exports;
}

function compile(name) {
  const file = `${__dirname}/${name}`;
  const text = readText(name);
  const sum = crc32(text);
  const kept = group.kept.get(name);
  const cachedData = kept?.sum === sum ? kept.data : undefined;
  // Joined as bytes: a large text then stays outside V8's heap, where a joined string would be copied into it.
  const script = new Script(Buffer.concat([HEAD, text, TAIL]).latin1Slice(), { filename: file, cachedData });
  if (cachedData === undefined || script.cachedDataRejected) group.isComplete = false;
  group.scripts.set(name, { sum, script });
  return script;
}

/** A command that is older than the build in this folder finds its own files in its archive. */
function readText(name) {
  try {
    return readFileSync(`${__dirname}/${name}`);
  } catch (error) {
    if (archive !== undefined) archived ??= readArchive();
    const text = archived?.get(`dist/${name}`);
    if (text === undefined) throw error;
    return text;
  }
}

/** A build that was unpacked from an archive has none, and is never replaced. */
function openIfThere(file) {
  try {
    return openSync(file, 'r');
  } catch {
    return undefined;
  }
}

/** Inside gzip: a line of JSON that lists paths and sizes, then the contents in that order. */
function readArchive() {
  const packed = Buffer.alloc(fstatSync(archive).size);
  readSync(archive, packed, { position: 0 });
  const bytes = gunzipSync(packed);
  let at = bytes.indexOf('\n') + 1;
  const listing = JSON.parse(bytes.toString('utf8', 0, at));
  return new Map(listing.map(([path, sizeBytes]) => [path, bytes.subarray(at, (at += sizeBytes))]));
}

/** The files ask for each other by `./NAME.js`, for anything else as all modules do. */
function ask(name) {
  return name.startsWith('./') ? load(name.slice(2)) : require(name);
}

/** A check sum of all that follows, the length of a table, the table as JSON, and the code that it lists. */
function readKept(name) {
  const kept = new Map();
  try {
    const bytes = readFileSync(`${folder}/${name}`);
    // V8 looks at no more than the beginning, and dies of damage behind it.
    if (crc32(bytes.subarray(4)) !== bytes.readUInt32LE(0)) return kept;
    let at = 8 + bytes.readUInt32LE(4);
    for (const [file, sum, size] of JSON.parse(bytes.latin1Slice(8, at))) {
      kept.set(file, { sum, data: bytes.subarray(at, (at += size)) });
    }
  } catch {
    // Nothing was kept yet.
  }
  return kept;
}

function keep({ name, kept, scripts }) {
  mkdirSync(folder, { recursive: true });
  for (const [file, { sum, script }] of scripts) kept.set(file, { sum, data: script.createCachedData() });
  const table = Buffer.from(JSON.stringify([...kept].map(([file, { sum, data }]) => [file, sum, data.length])));
  const bytes = Buffer.concat([Buffer.alloc(8), table, ...[...kept.values()].map(({ data }) => data)]);
  bytes.writeUInt32LE(table.length, 4);
  bytes.writeUInt32LE(crc32(bytes.subarray(4)), 0);
  // Whole or not at all: others may read and write it at any moment.
  const part = `${folder}/${name}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  writeFileSync(part, bytes);
  renameSync(part, `${folder}/${name}`);
}

function keepAll() {
  try {
    for (const each of groups.splice(0)) if (!each.isComplete) keep(each);
  } catch {
    // A disk that is full or read-only: the next start compiles again.
  }
}

// Once a command has run, the functions that it needs are among what is kept.
process.on('exit', keepAll);
process.on('netreel:save-code-cache', keepAll);

// Runs before any listener, so that each sees the sources' files and lines.
process.on('uncaughtExceptionMonitor', (error) => {
  try {
    error.stack = load('code-source-trace.js').sourceTrace(error.stack);
  } catch {
    // Not an Error, or the bundle is gone: it is reported as it is.
  }
  if (process.listenerCount('uncaughtException') > 0 || !require('node:worker_threads').isMainThread) return;
  // Node would end in the same way, but quote the failing line first, which here is a whole minified file.
  console.error(error);
  process.exit(1);
});

exports.load = load;
