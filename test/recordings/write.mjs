// Keeps what a release's clone, record, init and export --scenario write: node write.mjs VERSION [PATH/netreel]
// A live lab of the same release is the engine that they read.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const [version, given = join(here, '..', '..', 'netreel')] = process.argv.slice(2);
if (version === undefined) throw new Error('usage: node test/recordings/write.mjs VERSION [PATH/netreel]');
const target = join(here, version, 'written');
if (existsSync(target)) throw new Error(`${target} is there already, and is not replaced`);

const command = resolve(given);
const top = mkdtempSync(join(tmpdir(), 'netreel-'));
const written = join(top, 'written');
const home = join(top, 'home');
const env = { ...process.env, NETREEL_HOME: home, NETREEL_REGISTRIES: 'none', DOCKER_HOST: `unix://${top}/none.sock` };
const engines = ['manager', 'worker'].map((host) => `unix://${home}/live/${host}.sock`);

const attempt = (line, cwd = written) => spawnSync(command, line.split(' '), { cwd, env, encoding: 'utf8' });
const offers = (name, word) => attempt(`${name} --help`.trim()).stdout.includes(word);

function netreel(line, cwd) {
  const { status, stdout, stderr } = attempt(line, cwd);
  if (status !== 0) throw new Error(`netreel ${line}: ${stdout}${stderr}`);
  return stdout.trim();
}

function startLab() {
  const file = join(top, 'lab.yaml');
  cpSync(join(here, 'sources/lab.yaml'), file);
  if (netreel('schema').includes('"defaults"')) appendFileSync(file, 'defaults: 2\n');
  netreel(`up ${file} --detach --no-ports --no-console`);
}

function fillLab() {
  // Releases before 0.6.0 accept the plain command on two interfaces.
  if (attempt('docker manager swarm init').status !== 0) netreel('docker manager swarm init --advertise-addr eth0');
  netreel(`docker worker swarm join --token ${netreel('docker manager swarm join-token -q worker')} 10.50.0.12:2377`);
  netreel('docker manager network create -d overlay --attachable shop');
  netreel('docker manager service create --name web --network shop --replicas 2 -p 8080:80 nginx');
  netreel('docker manager run -d --name admin -p 172.30.0.12:9000:80 nginx');
  netreel('docker worker run -d --name cache --network shop redis');
  netreel('docker manager run -d --name app --network shop -e CACHE_URL=redis://cache:6379 busybox sleep 1d');
}

async function record() {
  const folder = join(written, 'recording');
  const words = ['record', ...engines, '--ring', '1h', '--for', '10s', '--dir', folder];
  const ended = once(spawn(command, words, { cwd: written, env, stdio: 'ignore' }), 'exit');
  const hasBegun = () => existsSync(folder) && readdirSync(folder).some((name) => name.endsWith('.jsonl'));
  for (let tries = 0; tries < 300 && !hasBegun(); tries++) await sleep(100);
  await sleep(2000);
  netreel('docker worker run -d --name late --network shop nginx');
  await ended;
  netreel('record --dir recording -o record.yaml');
}

function init(name, options) {
  cpSync(join(here, 'sources/project'), join(written, name), { recursive: true });
  netreel(`init --images simulated ${options}`.trim(), join(written, name));
}

mkdirSync(written);
try {
  startLab();
  try {
    fillLab();
    netreel(`clone ${engines.join(' ')} -o clone.yaml`);
    await record();
    netreel('fault add --delay 5ms --for 2s');
  } finally {
    netreel('down');
  }
  const run = readdirSync(join(home, 'runs')).find((name) => name.startsWith('office'));
  netreel(`export ${run.replace(/\.reel$/, '')} --scenario export.yaml`);
  if (offers('', ' init ')) init('init', '');
  if (offers('init', '--swarm')) init('init-swarm', '--swarm --hosts 2');
  cpSync(written, target, { recursive: true });
} finally {
  rmSync(top, { recursive: true, force: true });
}
