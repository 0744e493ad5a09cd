// Takes small Compose projects through `init`, `run` and `drill` on real images, as a newcomer would.
//
//   node test/soak/compose-projects.mjs [--no-drill] [--fault KINDS] [NAME…]
//
// The projects name official images, and the test images stand for those. Each application answers with an error unless
// its database does its part. Go, Rust and Java need their compilers on the PATH.

import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '../..');
const COMMAND_MS = 30 * 60_000;
const TAGS = {
  busybox: 'busybox',
  java: 'eclipse-temurin:17-jre',
  mariadb: 'mariadb:10.11',
  nats: 'nats:2',
  nginx: 'nginx:1.27',
  node: 'node:22',
  php: 'php:8.2-fpm',
  postgres: 'postgres:15',
  python: 'python:3.11',
  redis: 'redis:7',
};

/** images: test images; url: the request that init must find; compile: a command; built: the image of its output. */
const PROJECTS = {
  'guestbook': { folder: 'examples', images: 'nginx node redis', url: 'http://host1:8080/' },
  'wsgi-redis': { images: 'python redis', url: 'http://host1:8000/' },
  'nginx-php-mariadb': { images: 'nginx php mariadb', url: 'http://host1:80/' },
  'nginx-go-postgres': {
    images: 'nginx postgres',
    url: 'http://host1:80/',
    built: 'nginx-go-postgres-backend',
    compile: 'go build -o ../app backend/main.go',
  },
  'rust-redis': {
    images: 'redis',
    url: 'http://host1:18001/',
    built: 'example/counter:dev',
    compile: 'rustc -O -C target-feature=+crt-static -o ../app main.rs',
  },
  'java-redis': {
    images: 'java redis',
    url: 'http://host1:18080/actuator/health',
    compile: 'javac --release 17 -d target Inventory.java',
  },
  'nginx-node-replicas': { images: 'nginx node redis', url: 'http://host1:80/' },
  'python-postgres-migration': { images: 'python postgres', url: 'http://host1:5000/v1/items' },
  'shell-include': { images: 'busybox redis', url: 'http://host1:18001/cgi-bin/count' },
  'python-nats-workers': { images: 'python nats', url: 'http://host1:3000/' },
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'no-drill': { type: 'boolean' }, 'fault': { type: 'string' } },
});
const work = mkdtempSync(join(tmpdir(), 'netreel-projects-'));
const cache = process.env.NETREEL_TEST_IMAGES || join(ROOT, '.netreel/test-images');
const env = {
  NETREEL_IMAGE_STORE: join(cache, 'projects-store'),
  ...process.env,
  NETREEL_HOME: join(work, 'home'),
  NETREEL_REGISTRIES: 'none',
  NETREEL_FROM_ENGINE: 'none',
  CGO_ENABLED: '0',
};

/** Returns the standard output, and throws for another exit status than these. */
function netreel(cwd, words, statuses = [0]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(ROOT, 'netreel'), ...words], {
    cwd,
    env,
    encoding: 'utf8',
    timeout: COMMAND_MS,
  });
  if (!statuses.includes(status)) throw new Error(`netreel ${words.join(' ')}: status ${status}\n${stdout}${stderr}`);
  return stdout;
}

function loadTestImages(names) {
  const stored = JSON.parse(netreel(work, ['image', 'ls', '--json'])).flatMap((image) => image.names);
  for (const name of names.filter((each) => !stored.some((tag) => tag.startsWith(TAGS[each])))) {
    const folder = execFileSync(process.execPath, [join(ROOT, 'test/support/images/make.mjs'), name], {
      encoding: 'utf8',
    });
    netreel(work, ['image', 'load', '--tag', TAGS[name], folder.trim()]);
  }
}

/** Does what `docker compose build` and `docker save` do for an image that has only the program /app. */
function loadBuilt(name) {
  const archive = join(work, 'archive');
  mkdirSync(archive, { recursive: true });
  execFileSync('tar', ['-cf', join(archive, 'layer.tar'), '-C', work, '--owner=0', '--group=0', 'app']);
  const digest = createHash('sha256')
    .update(readFileSync(join(archive, 'layer.tar')))
    .digest('hex');
  writeFileSync(
    join(archive, 'config.json'),
    JSON.stringify({
      architecture: 'amd64',
      os: 'linux',
      config: { Cmd: ['/app'] },
      rootfs: { type: 'layers', diff_ids: [`sha256:${digest}`] },
    }),
  );
  writeFileSync(join(archive, 'manifest.json'), JSON.stringify([{ Config: 'config.json', Layers: ['layer.tar'] }]));
  netreel(work, ['image', 'load', '--tag', name, archive]);
}

function tryProject(name, { folder = 'test/soak/projects', images, url, compile, built }) {
  const cwd = join(work, name);
  cpSync(join(ROOT, folder, name), cwd, { recursive: true });
  loadTestImages(images.split(' '));
  if (compile !== undefined) execFileSync('sh', ['-c', compile], { cwd, env });
  if (built !== undefined) loadBuilt(built);
  const report = netreel(cwd, ['init']);
  const scenario = readFileSync(join(cwd, 'netreel.yaml'), 'utf8');
  if (!scenario.includes('\nimages: real\n') || !scenario.includes(`to: ${url},`) || !report.includes('Next:')) {
    throw new Error(`init did not find real images and ${url}:\n${report}`);
  }
  netreel(cwd, ['run', 'netreel.yaml']);
  const faults = values.fault === undefined ? [] : ['--fault', values.fault];
  // A cell that does not recover is a result of a drill, not its failure.
  return values['no-drill'] ? report : report + netreel(cwd, ['drill', '--record', 'none', ...faults], [0, 1]);
}

const names = positionals.length > 0 ? positionals : Object.keys(PROJECTS);
let failures = 0;
for (const name of names) {
  try {
    const printed = tryProject(name, PROJECTS[name]);
    process.stdout.write(`✓ ${name}\n${printed.replace(/^(?=.)/gm, '    ')}\n`);
  } catch (error) {
    failures++;
    process.stdout.write(`✗ ${name}\n${error.message}\n`);
  }
}
if (failures === 0) rmSync(work, { recursive: true });
else process.stdout.write(`${failures} of ${names.length} failed; ${work} has their folders and runs\n`);
process.exitCode = failures === 0 ? 0 : 1;
