// Loads files of `dist`, where this one is copied to, with the code that V8 made of them the last time: that is kept
// beside them. Where it cannot be kept, or is damaged, or another Node's, they are compiled as ever.
'use strict';

const fs = require('node:fs');
const { cachedDataVersionTag } = require('node:v8');
const { Script } = require('node:vm');
const { crc32, gunzipSync } = require('node:zlib');

/** V8 takes compiled code only with the flags that it was made with. */
const tag = cachedDataVersionTag();
const cache = `${__dirname}/compiled`;
const folder = `${cache}/${process.version}-${tag.toString(16)}`;

const HEAD = Buffer.from('(function (exports, require, module, __filename, __dirname) {');
const TAIL = Buffer.from('\n})');

/** An open file outlasts any number of later builds, which replace this folder. The bundler puts the name in. */
const archive = openIfThere(`${__dirname}/OWN_ARCHIVE`);
let archived;
let scratch = Buffer.alloc(0);

const modules = new Map();
/** The file that brings others in, such as a command. The first run of each adds the functions that it needs. */
let entry;
/** The scripts whose kept code lacks the functions of their entry. */
const unsaved = [];

function load(name) {
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  const outer = entry;
  entry ??= name;
  const module = { exports: {} };
  modules.set(name, module);
  try {
    compile(name).runInThisContext()(module.exports, ask, module, `${__dirname}/${name}`, __dirname);
  } catch (error) {
    modules.delete(name);
    throw error;
  } finally {
    entry = outer;
  }
  return module.exports;
}

function compile(name) {
  const file = `${__dirname}/${name}`;
  const text = readText(name);
  const sum = crc32(text);
  const source = sourceOf(text);
  const kept = readKept(name, sum);
  const script = new Script(source, { filename: file, cachedData: kept?.data });
  const usable = script.cachedDataRejected ? undefined : kept;
  if (!usable?.entries.includes(entry)) {
    const entries = [...(usable?.entries ?? []), entry];
    unsaved.push({ name, sum, script, entries, earlier: usable && Buffer.from(usable.data) });
  }
  return script;
}

/** Joined as bytes: a large text then stays outside V8's heap, where a joined string would be copied into it. */
function sourceOf(text) {
  const end = HEAD.length + text.length;
  const bytes = scratchOf(end + TAIL.length);
  text.copy(bytes, HEAD.length);
  HEAD.copy(bytes);
  TAIL.copy(bytes, end);
  return bytes.latin1Slice(0, end + TAIL.length);
}

/** One buffer serves all files in turn, since fresh memory costs a page fault for each 4 KB. */
function scratchOf(sizeBytes) {
  if (scratch.length < sizeBytes) scratch = Buffer.allocUnsafeSlow(2 * sizeBytes);
  return scratch;
}

/** A command that is older than the build in this folder finds its own files in its archive. */
function readText(name) {
  try {
    return fs.readFileSync(`${__dirname}/${name}`, { buffer: scratchOf });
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
    return fs.openSync(file, 'r');
  } catch {
    return undefined;
  }
}

/** Inside gzip: a line of JSON that lists paths and sizes, then the contents in that order. */
function readArchive() {
  const packed = Buffer.alloc(fs.fstatSync(archive).size);
  fs.readSync(archive, packed, { position: 0 });
  const bytes = gunzipSync(packed);
  let at = bytes.indexOf('\n') + 1;
  const listing = JSON.parse(bytes.toString('utf8', 0, at));
  return new Map(listing.map(([path, sizeBytes]) => [path, bytes.subarray(at, (at += sizeBytes))]));
}

/** The files ask for each other by `./NAME.js`, for anything else as all modules do. */
function ask(name) {
  return name.startsWith('./') ? load(name.slice(2)) : require(name);
}

/** The code, JSON with the source's checksum and the entries, the code's length, and a checksum of all that. */
function readKept(name, sourceSum) {
  try {
    const bytes = fs.readFileSync(`${folder}/${name}`, { buffer: scratchOf });
    const end = bytes.length - 8;
    // V8 looks at no more than the beginning, and dies of damage behind it.
    if (crc32(bytes.subarray(0, -4)) !== bytes.readUInt32LE(end + 4)) return undefined;
    const size = bytes.readUInt32LE(end);
    const [sum, entries] = JSON.parse(bytes.latin1Slice(size, end));
    return sum === sourceSum ? { entries, data: bytes.subarray(0, size) } : undefined;
  } catch {
    // Nothing was kept yet.
    return undefined;
  }
}

function keep({ name, sum, script, entries, earlier }) {
  const made = script.createCachedData();
  // In a long run, V8 discards the code of functions that are no longer called.
  const data = earlier?.length > made.length ? earlier : made;
  const bytes = Buffer.concat([data, Buffer.from(JSON.stringify([sum, entries])), Buffer.alloc(8)]);
  bytes.writeUInt32LE(data.length, bytes.length - 8);
  bytes.writeUInt32LE(crc32(bytes.subarray(0, -4)), bytes.length - 4);
  // Whole or not at all: others may read and write it at any moment.
  const part = `${folder}/${name}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  fs.writeFileSync(part, bytes);
  fs.renameSync(part, `${folder}/${name}`);
}

/** Of a file, or of the files directly in a folder. */
function sizeOf(path) {
  const statOf = (file) => fs.statSync(file, { throwIfNoEntry: false });
  const files = statOf(path)?.isDirectory() ? fs.readdirSync(path).map((name) => `${path}/${name}`) : [path];
  return files.reduce((sum, file) => sum + (statOf(file)?.size ?? 0), 0);
}

/** Removes the code for other flags and versions, the oldest first, until the cache is no larger than the bundle. */
function trimCache() {
  const others = fs
    .readdirSync(cache)
    .map((name) => `${cache}/${name}`)
    .filter((path) => path !== folder)
    .map((path) => ({ path, writtenMs: fs.statSync(path).mtimeMs }));
  let roomBytes = sizeOf(__dirname) - sizeOf(folder);
  for (const { path } of others.sort((a, b) => b.writtenMs - a.writtenMs)) {
    roomBytes -= sizeOf(path);
    if (roomBytes < 0) fs.rmSync(path, { recursive: true, force: true });
  }
}

function keepAll() {
  const scripts = unsaved.splice(0);
  // After a change of flags, V8 makes code that the next start would reject.
  if (scripts.length === 0 || cachedDataVersionTag() !== tag) return;
  try {
    fs.mkdirSync(folder, { recursive: true });
    scripts.forEach(keep);
    // In a checkout, each build empties the cache.
    if (!fs.existsSync(`${__dirname}/../packages`)) trimCache();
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
