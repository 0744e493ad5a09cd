// Makes test images from Debian's and conda-forge's packages, as OCI layouts, and prints the folder of each:
//
//   node test/support/images/make.mjs redis postgres | xargs -n 1 ./netreel image load
//
// NETREEL_TEST_IMAGES names the folder that keeps them. An image is made again only when its recipe has changed.
// With `--arm64` the images are for that architecture.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { closureOf, suitePackages, unpackPackages } from './debian.mjs';
import { NEVER, RECIPES } from './recipes.mjs';

const HERE = dirname(fileURLToPath(import.meta.url));
const ARCHITECTURE = process.argv.includes('--arm64') ? 'arm64' : 'amd64';
const IS_FOREIGN = ARCHITECTURE !== 'amd64';
const CACHE = resolve(
  process.env.NETREEL_TEST_IMAGES || join(HERE, '../../../.netreel/test-images'),
  IS_FOREIGN ? ARCHITECTURE : '',
);
const CREATED = '2024-01-01T00:00:00Z';
const LATER_SUITES = ['trixie', 'forky'];
const UNUSED = [
  'usr/share/doc',
  'usr/share/man',
  'usr/share/info',
  'usr/share/locale',
  'usr/share/lintian',
  'usr/lib/x86_64-linux-gnu/gconv',
  'opt/conda/include',
  'opt/conda/conda-meta',
  'opt/conda/share/doc',
  'opt/conda/share/man',
  'usr/lib/aarch64-linux-gnu/gconv',
];
const ROOT_FILES = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/nonexistent:/bin/false\n',
  '/etc/group': 'root:x:0:\nnogroup:x:65534:\n',
};
const MEDIA = 'application/vnd.oci.image';

const run = (program, words) => execFileSync(program, words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 2] });
const sha256 = (data) => createHash('sha256').update(data).digest('hex');
const installConda = (folder, ...words) =>
  run('micromamba', ['create', '--quiet', '--yes', '--prefix', folder, '--channel', 'conda-forge', ...words]);
const sourceOf = (file) => fs.readFileSync(join(HERE, 'files', file), 'utf8');

function recipeOf(name) {
  const recipe = RECIPES[name];
  if (!IS_FOREIGN) return recipe;
  if (recipe.conda) {
    throw new Error(`${name} needs packages of conda-forge, so it cannot be made for ${ARCHITECTURE}`);
  }
  return JSON.parse(JSON.stringify(recipe).replaceAll('amd64', ARCHITECTURE));
}

let foreignOptions;
/** Debian's container images turn apt's index off, and each call then parses all lists again. */
const OWN_OPTIONS = ['-o', `Dir::Cache::pkgcache=${join(CACHE, 'packages.bin')}`];
const aptOptions = () =>
  IS_FOREIGN ? (foreignOptions ??= suitePackages('bookworm', ARCHITECTURE, join(CACHE, 'bookworm'))) : OWN_OPTIONS;

/** The image's folder, and what an image on top of it needs to know. */
function made(name) {
  const recipe = recipeOf(name);
  const below = recipe.from === undefined ? { folder: '', layers: [], packages: [], config: {} } : made(recipe.from);
  const sources = Object.values({ ...recipe.scripts, ...recipe.compiled }).map(sourceOf);
  const folder = join(CACHE, `${name}-${sha256(JSON.stringify([recipe, below.layers, sources])).slice(0, 12)}`);
  if (!fs.existsSync(folder)) {
    fs.mkdirSync(CACHE, { recursive: true });
    const work = fs.mkdtempSync(join(CACHE, 'work-'));
    try {
      build(name, below, work);
      // Another process may have been faster.
      if (!fs.existsSync(folder)) fs.renameSync(join(work, 'layout'), folder);
    } finally {
      fs.rmSync(work, { recursive: true });
    }
  }
  return { folder, ...JSON.parse(fs.readFileSync(join(folder, 'made.json'), 'utf8')) };
}

function build(name, below, work) {
  const recipe = recipeOf(name);
  const [root, layout] = [join(work, 'root'), join(work, 'layout')];
  const blobs = join(layout, 'blobs/sha256');
  for (const folder of [root, blobs]) fs.mkdirSync(folder, { recursive: true });
  const without = [...NEVER, ...(recipe.without ?? []), ...below.packages];
  const packages = closureOf(recipe.debian ?? [], without, aptOptions());
  unpackPackages(packages, root, join(CACHE, 'debian'), aptOptions());
  for (const suite of LATER_SUITES.filter((each) => each in recipe)) {
    const folder = join(CACHE, suite);
    unpackPackages(recipe[suite], root, join(folder, 'downloads'), suitePackages(suite, ARCHITECTURE, folder));
  }
  if (recipe.conda) {
    installConda(join(root, 'opt/conda'), '--always-copy', '--relocate-prefix', '/opt/conda', ...recipe.conda);
  }
  if (recipe.npm) run('npm', ['install', '--prefix', root, '--no-save', '--ignore-scripts', ...recipe.npm]);
  for (const path of UNUSED) fs.rmSync(join(root, path), { recursive: true, force: true });
  if (recipe.prepared) prepare(recipe.prepared, root);
  addFiles(recipe, root, work);
  for (const { digest } of below.layers) {
    fs.linkSync(join(below.folder, 'blobs/sha256', digest.slice(7)), join(blobs, digest.slice(7)));
  }
  const image = {
    layers: [...below.layers, writeLayer(recipe, root, blobs)],
    packages: [...without, ...packages],
    config: { ...below.config, ...recipe.config },
  };
  writeLayout(name, image, layout);
  fs.writeFileSync(join(layout, 'made.json'), JSON.stringify(image));
}

/** In namespaces of its own, the line sees the image's `/opt`, and is not root, which some programs refuse. */
function prepare(line, root) {
  const script = 'mount --bind opt /opt && LC_ALL=C TZ=UTC0 exec unshare --map-user=nobody sh -c "$0"';
  run('unshare', ['--map-root-user', '--mount', `--wd=${root}`, 'sh', '-c', script, line]);
}

function addFiles(recipe, root, work) {
  const place = (path) => {
    fs.mkdirSync(dirname(join(root, path)), { recursive: true });
    return join(root, path);
  };
  const { from, account, owned = [], folders = [], links = {}, scripts = {}, appended = {}, compiled = {} } = recipe;
  for (const path of [...owned, ...folders]) fs.mkdirSync(place(path), { recursive: true });
  if (from === undefined) {
    for (const path of ['/root', '/run', '/home', '/tmp', '/var/tmp']) fs.mkdirSync(place(path), { recursive: true });
    for (const path of ['/tmp', '/var/tmp']) fs.chmodSync(place(path), 0o1777);
    fs.rmSync(place('/var/run'), { force: true, recursive: true });
    fs.symlinkSync('../run', place('/var/run'));
  }
  if (from === undefined || account !== undefined) {
    for (const [path, text] of Object.entries(ROOT_FILES)) fs.writeFileSync(place(path), text);
  }
  if (account !== undefined) {
    const [user, id, home] = account;
    fs.appendFileSync(place('/etc/passwd'), `${user}:x:${id}:${id}::${home}:/bin/sh\n`);
    fs.appendFileSync(place('/etc/group'), `${user}:x:${id}:\n`);
  }
  for (const [path, target] of Object.entries(links)) fs.symlinkSync(target, place(path));
  for (const [path, text] of Object.entries(appended)) fs.appendFileSync(place(path), text);
  for (const [path, file] of Object.entries(scripts)) {
    fs.writeFileSync(place(path), sourceOf(file), { mode: file.endsWith('.sh') ? 0o755 : 0o644 });
  }
  for (const [path, file] of Object.entries(compiled)) {
    const source = join(HERE, 'files', file);
    if (path.endsWith('.node')) run('gcc', ['-shared', '-fPIC', source, '-o', place(path)]);
    else if (file.endsWith('.go')) compileGo(source, place(path), work);
    else if (file.endsWith('.cs')) compileCSharp(source, place(path), work);
    else compileForMusl(source, place(path), work);
  }
  if (recipe.applets !== undefined) {
    // Only the machine's own build can be asked for its applets.
    if (IS_FOREIGN) unpackPackages(recipe.debian, join(work, 'own'), join(CACHE, '../debian'));
    const program = join(IS_FOREIGN ? join(work, 'own') : root, recipe.applets);
    for (const applet of run(program, ['--list']).split('\n').filter(Boolean)) {
      if (!fs.existsSync(place(`/bin/${applet}`))) fs.symlinkSync('busybox', place(`/bin/${applet}`));
    }
  }
}

/** Links statically, as most images of Go services do. */
function compileGo(source, target, work) {
  const toolchain = join(CACHE, 'go-toolchain');
  if (!fs.existsSync(toolchain)) {
    installConda(join(work, 'go'), 'go-nocgo');
    // Another process may have been faster.
    if (!fs.existsSync(toolchain)) fs.renameSync(join(work, 'go'), toolchain);
  }
  run('env', [
    // The compiler collects its garbage less often.
    'GOGC=800',
    'CGO_ENABLED=0',
    'GOTOOLCHAIN=local',
    `GOCACHE=${join(CACHE, 'go-cache')}`,
    `GOARCH=${ARCHITECTURE}`,
    join(toolchain, 'bin/go'),
    'build',
    '-trimpath',
    '-o',
    target,
    source,
  ]);
}

/** Calls the compiler itself, since `dotnet build` would ask NuGet. */
function compileCSharp(source, target, work) {
  installConda(join(work, 'sdk'), 'dotnet-sdk=10');
  const home = join(work, 'sdk/lib/dotnet');
  const found = (pattern) => run('find', [home, '-path', pattern]).trim().split('\n').sort();
  run(join(home, 'dotnet'), [
    found('*/bincore/csc.dll')[0],
    '-nologo',
    '-deterministic',
    `-out:${target}`,
    source,
    ...found('*/packs/*/ref/*.dll').map((library) => `-reference:${library}`),
  ]);
}

function compileForMusl(source, target, work) {
  unpackPackages(['musl', 'musl-dev'], join(work, 'musl'), join(CACHE, 'debian'), aptOptions());
  const machine = IS_FOREIGN ? 'aarch64' : 'x86_64';
  const folder = (path) => join(work, 'musl', path, `${machine}-linux-musl`);
  run(`${machine}-linux-gnu-gcc`, [
    '-O1',
    '-nostdinc',
    '-isystem',
    folder('usr/include'),
    '-nostdlib',
    `-Wl,-dynamic-linker,/lib/ld-musl-${machine}.so.1`,
    join(folder('usr/lib'), 'Scrt1.o'),
    source,
    `-L${folder('lib')}`,
    `-L${folder('usr/lib')}`,
    '-lc',
    '-o',
    target,
  ]);
}

/** The account's folders are appended with their owner, so no privilege is needed. */
function writeLayer({ account, owned = [], prepared }, root, blobs) {
  const file = join(blobs, 'layer');
  const tar = (id, ...words) =>
    run('tar', [
      '--file',
      file,
      '--directory',
      root,
      '--sort=name',
      `--mtime=${CREATED}`,
      '--numeric-owner',
      `--owner=${id}`,
      `--group=${id}`,
      ...words,
    ]);
  tar(0, '--create', '.');
  if (owned.length > 0) {
    const folders = [prepared ? '--recursion' : '--no-recursion', ...owned.map((path) => `.${path}`)];
    // Docker refuses a layer that has a path twice.
    run('tar', ['--file', file, '--delete', ...folders]);
    tar(account[1], '--append', ...folders);
  }
  const [digits, { size }] = [run('sha256sum', [file]).slice(0, 64), fs.statSync(file)];
  fs.renameSync(file, join(blobs, digits));
  return { mediaType: `${MEDIA}.layer.v1.tar`, digest: `sha256:${digits}`, size };
}

function writeLayout(name, { layers, config }, layout) {
  const blob = (kind, document) => {
    const text = JSON.stringify(document);
    fs.writeFileSync(join(layout, 'blobs/sha256', sha256(text)), text);
    return { mediaType: `${MEDIA}.${kind}.v1+json`, digest: `sha256:${sha256(text)}`, size: Buffer.byteLength(text) };
  };
  const manifest = blob('manifest', {
    schemaVersion: 2,
    mediaType: `${MEDIA}.manifest.v1+json`,
    layers,
    config: blob('config', {
      created: CREATED,
      architecture: ARCHITECTURE,
      os: 'linux',
      config,
      rootfs: { type: 'layers', diff_ids: layers.map(({ digest }) => digest) },
      history: layers.map(() => ({ created: CREATED, created_by: 'test/support/images/make.mjs' })),
    }),
  });
  const annotations = { 'io.containerd.image.name': `docker.io/test/${name}:latest` };
  fs.writeFileSync(join(layout, 'oci-layout'), '{"imageLayoutVersion":"1.0.0"}');
  fs.writeFileSync(
    join(layout, 'index.json'),
    JSON.stringify({ schemaVersion: 2, manifests: [{ ...manifest, annotations }] }),
  );
}

const wanted = process.argv.slice(2).filter((word) => word !== '--arm64');
if (wanted.length === 0 || !wanted.every((name) => Object.hasOwn(RECIPES, name))) {
  process.stderr.write(`usage: make.mjs [--arm64] NAME…, each one of ${Object.keys(RECIPES).join(', ')}\n`);
  process.exit(2);
}
process.umask(0o022);
for (const name of wanted) process.stdout.write(`${made(name).folder}\n`);
