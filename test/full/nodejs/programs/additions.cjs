// What later releases of Node.js 26 added to the bindings. An earlier release skips what it lacks.
'use strict';

const { execFileSync } = require('node:child_process');
const { X509Certificate, randomFillSync } = require('node:crypto');
const { once } = require('node:events');
const fs = require('node:fs');
const http2 = require('node:http2');
const net = require('node:net');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { monitorEventLoopDelay, performance } = require('node:perf_hooks');
const v8 = require('node:v8');
const zlib = require('node:zlib');

const folder = fs.mkdtempSync(join(tmpdir(), 'additions-'));

async function temporaryFiles() {
  if (fs.mkstemp === undefined) return;
  const { path, fd } = fs.mkstempSync(join(folder, 'a'));
  fs.writeSync(fd, 'text');
  console.log(/\/a\w{6}$/.test(path), fs.fstatSync(fd).mode.toString(8), fs.readFileSync(path, 'utf8'));
  const { handle } = await fs.promises.mkstemp(join(folder, 'b'));
  console.log((await handle.stat()).size, await handle.close());
  console.log(await new Promise((resolve) => fs.mkstemp('/none/c', (error) => resolve(error.message))));
}

function typesInPackages() {
  const packages = { 'own': true, 'published': false, 'published/node_modules/inner': true };
  for (const [name, isPrivate] of Object.entries(packages)) {
    const root = join(folder, 'node_modules', name);
    fs.mkdirSync(root, { recursive: true });
    fs.writeFileSync(join(root, 'package.json'), JSON.stringify({ private: isPrivate }));
    fs.writeFileSync(join(root, 'a.ts'), 'exports.a = 1 as number;');
  }
  const load = `for (const name of ${JSON.stringify(Object.keys(packages))}) {
    try { console.log(require(name + '/a.ts')) } catch ({ code }) { console.log(code) } }`;
  const flags = ['--experimental-strip-private-modules'].filter((flag) =>
    process.allowedNodeEnvironmentFlags.has(flag),
  );
  const words = [...flags, '--no-warnings', '-e', load];
  console.log(execFileSync(process.execPath, words, { cwd: folder, encoding: 'utf8' }));
}

function environmentOfChildren() {
  process.env.ADDED = 'here';
  const own = execFileSync(process.execPath, ['-p', 'Object.keys(process.env).sort().join()'], { encoding: 'utf8' });
  console.log(own.trim() === Object.keys(process.env).toSorted().join(','));
}

async function pendingReads() {
  const server = net.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = net.connect({ port: server.address().port, host: '127.0.0.1' });
  const [[far]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
  const { _handle: handle } = client;
  console.log(handle.hasPendingRead?.() ?? false);
  handle.readStop();
  far.end('x');
  while (handle.hasPendingRead?.() === false) await new Promise((resolve) => setTimeout(resolve, 1));
  handle.readStart();
  await once(client.resume(), 'close');
  server.close();
}

/** The reader takes less at a time than a stream's window, and the body is larger than all windows. */
async function slowReader() {
  const server = http2.createServer((_, response) => response.end(Buffer.alloc(6e6))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const session = http2.connect(`http://127.0.0.1:${server.address().port}`, { connectionWindowSize: 200_000 });
  await once(session, 'remoteSettings');
  console.log(session.state.effectiveLocalWindowSize);
  const stream = session.request();
  let sizeBytes = 0;
  stream.on('readable', () => {
    for (let piece = stream.read(30_000); piece !== null; piece = stream.read(30_000)) sizeBytes += piece.length;
  });
  await once(stream, 'end');
  console.log(sizeBytes);
  session.close();
  server.close();
}

async function values() {
  console.log(await new Response(new Blob(['in ', 'pieces']).stream()).text());
  const bytes = randomFillSync(new Uint32Array(8), 2, 4);
  console.log([...bytes].map(Boolean).join(','));
  console.log(zlib.crc32c?.('123456789'), typeof performance.nodeTiming.uvMetricsInfoBigInt?.loopCount);
  console.log(monitorEventLoopDelay({ resolution: 5 }).snapshot?.().count);
  const certificate = new X509Certificate(fs.readFileSync(join(__dirname, 'local.crt')));
  if (!('extensions' in certificate)) return;
  console.log(certificate.subjectName, certificate.extensions, v8.deserialize(v8.serialize(certificate)).subject);
}

async function main() {
  const checks = [temporaryFiles, typesInPackages, environmentOfChildren, pendingReads, slowReader, values];
  for (const check of checks) await check();
  fs.rmSync(folder, { recursive: true });
}

void main();
