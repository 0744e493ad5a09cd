// Real servers in a recorded lab, each beside its peer: the same program on this machine, or on real Docker engines.

import { exec, execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { loadPath } from '../../../packages/images/dist/source/archive.js';
import { ImageStore } from '../../../packages/images/dist/store/store.js';
import { startLab } from '../../../packages/library/dist/index.js';
import { whyGuestsCannotRun } from '../../../packages/supervisor/dist/index.js';
import { familyCpuUs, measureAsync, spread } from '../measure.mjs';
import { searched, written } from './explore.mjs';

const MAKE = fileURLToPath(new URL('../../support/images/make.mjs', import.meta.url));
const INITDB = '/usr/lib/postgresql/15/bin/initdb';
const NOBODY = 65_534;
const MEMBERS = [1, 2, 3];

const WORKS = {
  'initdb': initdb,
  'idle etcd': ({ quick }) => idleEtcd(quick ? 10 : 60),
  'failover': ({ quick }) => failover(quick ? 30 : 300),
  'explore': ({ quick }) => searched(written('etcd'), quick ? 4 : 10, quick ? 4 : 20),
};
export const variants = Object.keys(WORKS);
export const notes = {
  'initdb': 'CPU time of supervisor and guests: the first one in a process, and further ones; nativeMs: Debian\'s own '
    + 'initdb on a tmpfs',
  'idle etcd': 'CPU time of a minute of three members on an overlay: the first minute, and the next',
  'failover': 'wall time of five minutes in which three etcd members are killed in turn and take a write each time; '
    + 'dockerMs: the same commands on the engine that NETREEL_BENCH_DOCKER names, which must have test/etcd',
  'explore': 'test/bench/lab/etcd.yaml on all cores',
};
export const needs = { limitMs: 900_000 };

export async function run(variant, options) {
  const obstacle = whyGuestsCannotRun();
  if (obstacle !== undefined) return { skipped: obstacle.cause };
  process.env.NETREEL_IMAGE_STORE ??= await storeWith('postgres', 'etcd');
  process.env.NETREEL_REGISTRIES = 'none';
  process.env.NETREEL_FROM_ENGINE = 'none';
  return WORKS[variant](options);
}

/** Makes these test images, and returns the folder of a store that has them. */
export async function storeWith(...names) {
  const folders = execFileSync(process.execPath, [MAKE, ...names], { encoding: 'utf8' }).trim().split('\n');
  const store = new ImageStore(join(dirname(folders[0]), 'store'));
  for (const folder of folders) await loadPath(store, folder);
  return store.folder;
}

async function cpuMs(work) {
  const before = familyCpuUs();
  await work();
  return (familyCpuUs() - before) / 1000;
}

async function initdb({ quick }) {
  const lab = await startLab({ images: 'real' });
  const line = (command) => lab.hosts[0].run(`docker run --rm -u postgres -e TZ=UTC test/postgres ${command}`);
  await line('true');
  const [inLab, native] = [[], []];
  for (let round = 0; round < (quick ? 2 : 5); round++) {
    inLab.push(await cpuMs(() => line('initdb --auth=trust')));
    if (existsSync(INITDB)) native.push(await cpuMs(nativeInitdb));
  }
  await lab.end();
  return { firstMs: inLab[0], furtherMs: spread(inLab.slice(1)).median,
    ...native.length === 0 ? {} : { nativeMs: spread(native).median } };
}

function nativeInitdb() {
  const folder = mkdtempSync('/dev/shm/netreel-bench-');
  chmodSync(folder, 0o777);
  // It refuses to run as root.
  const { status } = spawnSync(INITDB, ['--auth=trust', 'data'],
    { cwd: folder, env: { TZ: 'UTC', LANG: 'C.UTF-8' }, ...process.getuid() === 0 ? { uid: NOBODY } : {} });
  rmSync(folder, { recursive: true });
  if (status !== 0) throw new Error(`initdb ended with ${status}`);
}

/** Starts the members on the network `net`. `type` runs a line on the host of a member. */
async function startEtcd(type) {
  const cluster = MEMBERS.map((member) => `etcd${member}=http://etcd${member}:2380`).join();
  for (const member of MEMBERS) {
    const name = `etcd${member}`;
    await type(member, `docker run -d --name ${name} --network net test/etcd etcd --name ${name} `
      + `--initial-cluster ${cluster} --listen-peer-urls http://0.0.0.0:2380 --listen-client-urls http://0.0.0.0:2379 `
      + `--initial-advertise-peer-urls http://${name}:2380 --advertise-client-urls http://${name}:2379`);
  }
  await type(1, putAt(1, 'first'));
}

const putAt = (member, value) => 'for try in 1 2 3 4 5 6 7 8 9; do '
  + `docker exec etcd${member} etcdctl put owner ${value} && break; sleep 1; done; `
  + `docker exec etcd${member} etcdctl get owner | grep ${value}`;

async function idleEtcd(seconds) {
  const lab = await startLab({ hosts: 3, images: 'real' });
  await lab.hosts[0].run('docker network create -d overlay --attachable net');
  await startEtcd((member, line) => lab.hosts[member - 1].run(line));
  const minute = async () => (await cpuMs(() => lab.wait(seconds * 1000))) * 60 / seconds;
  const measured = { firstMs: await minute(), nextMs: await minute() };
  await lab.end();
  return measured;
}

async function failover(seconds) {
  const { wallUs, result: labCpuMs } = await measureAsync(() => cpuMs(async () => {
    const lab = await startLab({ images: 'real' });
    await killInTurn(seconds, (line) => lab.hosts[0].run(line));
    await lab.end();
  }));
  const DOCKER_HOST = process.env.NETREEL_BENCH_DOCKER;
  if (DOCKER_HOST === undefined) return { labMs: wallUs / 1000, labCpuMs };
  const type = (line) => promisify(exec)(line, { env: { PATH: process.env.PATH, DOCKER_HOST } });
  const real = await measureAsync(() => killInTurn(seconds, type));
  return { labMs: wallUs / 1000, labCpuMs, dockerMs: real.wallUs / 1000 };
}

async function killInTurn(seconds, type) {
  await type('docker network create net');
  try {
    await startEtcd((_, line) => type(line));
    for (const member of MEMBERS) {
      await type(`docker kill etcd${member}; ${putAt(member % 3 + 1, `without${member}`)}`);
      await type(`sleep ${seconds / 6}; docker start etcd${member}; sleep ${seconds / 6}`);
      await type(`docker exec etcd${member} etcdctl get owner | grep without${member}`);
    }
  } finally {
    await type('docker rm -f etcd1 etcd2 etcd3; docker network rm net');
  }
}
