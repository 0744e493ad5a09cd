// Real servers in a recorded lab, each beside its peer: the same program on this machine, or on real Docker engines.

import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { loadPath } from '../../../packages/guests/images/dist/source/archive.js';
import { ImageStore } from '../../../packages/guests/images/dist/store/store.js';
import { whyGuestsCannotRun } from '../../../packages/guests/supervisor/dist/index.js';
import {
  ROOT,
  inScratchFolder,
  jsonOf,
  measureCommand,
  measureEach,
  measureProcess,
  measureScenario,
} from '../lab/command.mjs';
import { realEngine } from '../lab/peers.mjs';
import { familyCpuUs, measureAsync } from '../measure.mjs';

const MAKE = fileURLToPath(new URL('../../support/images/make.mjs', import.meta.url));
const LOOPS = fileURLToPath(new URL('../../full/supervisor/programs/loops.c', import.meta.url));
const INITDB = '/usr/lib/postgresql/15/bin/initdb';
const NOBODY = 65_534;
const MEMBERS = [1, 2, 3];
const MEMBER_NAMES = MEMBERS.map((member) => `etcd${member}`);
const RUN = 'docker run -d --network net';
const PAGE =
  'exec 3<>/dev/tcp/localhost/80 && printf "GET /wp-admin/install.php HTTP/1.0\\r\\nHost: web\\r\\n\\r\\n" >&3';
const retried = (line) => `for try in $(seq 120); do ${line} && exit; sleep 1; done; exit 1`;
const WORDPRESS = [
  'docker network create net',
  `${RUN} --name db test/mariadb`,
  retried('docker exec db mariadb -h db -e "create database wordpress"'),
  `${RUN} --name web test/wordpress`,
  retried(`docker exec web bash -c '${PAGE} && grep -c Installation <&3'`),
];

const WORKS = {
  'initdb': { images: ['postgres'], work: initdb },
  'idle etcd': { images: ['etcd'], work: ({ quick }) => idleEtcd(quick ? 2 : 60) },
  'failover': { images: ['etcd'], work: ({ quick }) => failover(quick ? 30 : 300) },
  'wordpress': { images: ['mariadb', 'wordpress'], work: wordpress },
  'large file': { images: ['busybox'], work: ({ quick }) => largeFile(quick ? 10 : 500) },
  'busy loop': { images: ['busybox'], work: busyLoop },
  'operations': { images: ['redis', 'postgres'], work: operations },
  'explore': { images: ['etcd'], work: ({ quick }) => explore(quick ? 2 : 45) },
};
export const variants = Object.keys(WORKS);
export const notes = {
  'initdb': "CPU time of netreel run that each initdb after the first adds; nativeCpuS: Debian's initdb on a tmpfs",
  'idle etcd':
    'CPU time of netreel run that each minute of three members on an overlay adds, from the second to the fourth; '
    + 'dockerMs: the same members on a bridge of the engine that NETREEL_BENCH_DOCKER names',
  'failover':
    'wall time of five minutes in which three etcd members are killed in turn and take a write each time; '
    + 'dockerMs: the same commands on the engine that NETREEL_BENCH_DOCKER names, which must have test/etcd',
  'wordpress': 'CPU time of netreel run until WordPress answers from a new MariaDB; dockerMs: of the containers alone',
  'large file': 'peak resident memory of netreel run, while a container writes 500 MB of random bytes',
  'busy loop': 'CPU time of a program that allocates in a loop until a timer of 50 ms ends it; needs gcc',
  'operations':
    'CPU time of netreel run that each further operation adds: to Redis by a process each and '
    + 'by a session, and transactions of PostgreSQL by the built-in client',
  'explore': 'wall time of 45 runs of test/bench/lab/etcd.yaml on all cores, of which five have interleaving: fine',
};

export async function run(variant, options) {
  const obstacle = whyGuestsCannotRun();
  if (obstacle !== undefined) return { skipped: obstacle.cause };
  const { images, work } = WORKS[variant];
  await useImages(...images);
  return work(options);
}

/** Makes these test images, unless NETREEL_IMAGE_STORE names a store, and lets labs look nowhere else. */
export async function useImages(...names) {
  process.env.NETREEL_REGISTRIES = 'none';
  process.env.NETREEL_FROM_ENGINE = 'none';
  if (process.env.NETREEL_IMAGE_STORE !== undefined) return;
  const folders = execFileSync(process.execPath, [MAKE, ...names], { encoding: 'utf8' })
    .trim()
    .split('\n');
  const store = new ImageStore(join(dirname(folders[0]), 'store'));
  for (const folder of folders) await loadPath(store, folder);
  process.env.NETREEL_IMAGE_STORE = store.folder;
}

const realLab = (steps, keys) => measureScenario({ hosts: 1, images: 'real', began: '2026-01-01', steps, ...keys });
const onHost1 = (lines) => lines.map((host1) => ({ host1 }));

/** `netreel run` of a line in a container that has the folder as `/app`. */
export const measureBinary = (folder, line) =>
  realLab(onHost1([`docker run --rm -v /app:/app test/busybox ${line}`]), { share: { [folder]: '/app' } });

async function initdb({ quick }) {
  const line = 'docker run --rm -u postgres -e TZ=UTC test/postgres initdb --auth=trust';
  const { cpuS } = await measureEach(1, quick ? 2 : 3, (count) => realLab(onHost1(Array(count).fill(line))));
  return { cpuS, ...(existsSync(INITDB) && { nativeCpuS: nativeInitdbCpuS() }) };
}

function nativeInitdbCpuS() {
  const beforeUs = familyCpuUs();
  const folder = mkdtempSync('/dev/shm/netreel-bench-');
  chmodSync(folder, 0o777);
  // It refuses to run as root.
  const { status } = spawnSync(INITDB, ['--auth=trust', 'data'], {
    cwd: folder,
    env: { TZ: 'UTC', LANG: 'C.UTF-8' },
    ...(process.getuid() === 0 ? { uid: NOBODY } : {}),
  });
  rmSync(folder, { recursive: true });
  if (status !== 0) throw new Error(`initdb ended with ${status}`);
  return (familyCpuUs() - beforeUs) / 1e6;
}

/** Starts a member on the network `net`. */
function memberLine(name) {
  const cluster = MEMBER_NAMES.map((each) => `${each}=http://${each}:2380`).join();
  return (
    `${RUN} --name ${name} test/etcd etcd --name ${name} --initial-cluster ${cluster} `
    + '--listen-peer-urls http://0.0.0.0:2380 --listen-client-urls http://0.0.0.0:2379 '
    + `--initial-advertise-peer-urls http://${name}:2380 --advertise-client-urls http://${name}:2379`
  );
}

const etcdOnOneHost = () => ['docker network create net', ...MEMBER_NAMES.map(memberLine), putAt(1, 'first')];

const putAt = (member, value) =>
  'for try in 1 2 3 4 5 6 7 8 9; do '
  + `docker exec etcd${member} etcdctl put owner ${value} && break; sleep 1; done; `
  + `docker exec etcd${member} etcdctl get owner | grep ${value}`;

async function idleEtcd(seconds) {
  const steps = [
    { host1: 'docker network create -d overlay --attachable net' },
    ...MEMBERS.map((member) => ({ [`host${member}`]: memberLine(`etcd${member}`) })),
    { host1: putAt(1, 'first') },
  ];
  const { cpuS, whole } = await measureEach(seconds, 4 * seconds, (waitS) =>
    realLab([...steps, { wait: `${waitS}s` }], { hosts: 3 }),
  );
  return {
    minuteMs: 60_000 * cpuS,
    wholeCpuS: whole.cpuS,
    ...(await onEngine(['etcd'], MEMBER_NAMES, async (engine) => {
      for (const line of etcdOnOneHost()) await engine.type(line);
      const before = await engine.cpuMs(MEMBER_NAMES);
      await sleep(seconds * 1000);
      return (((await engine.cpuMs(MEMBER_NAMES)) - before) * 60) / seconds;
    })),
  };
}

/** Measures on the real engine, if there is one, and removes the containers `names`. It never pulls an image. */
async function onEngine(images, names, work) {
  const engine = realEngine();
  if (engine === undefined) return {};
  await engine.type(`docker image inspect ${images.map((name) => `test/${name}`).join(' ')}`);
  try {
    return { dockerMs: await work(engine) };
  } finally {
    await engine.type(`docker rm -fv ${names.join(' ')}; docker network rm net`);
  }
}

async function wordpress() {
  return {
    labMs: 1000 * (await realLab(onHost1(WORDPRESS))).cpuS,
    ...(await onEngine(['mariadb', 'wordpress'], ['db', 'web'], async (engine) => {
      for (const line of WORDPRESS) await engine.type(line);
      return engine.cpuMs(['db', 'web']);
    })),
  };
}

const SET = { keys: 20, add: 'sadd k$key $value', read: 'smembers k$key' };
const CLIENTS = {
  processes: ['redis', 100, { ...SET, add: `redis-cli -h db ${SET.add}`, read: `redis-cli -h db ${SET.read}` }],
  session: ['redis', 5000, { ...SET, session: 'redis-cli -h db' }],
  transactions: ['postgres', 2500, { transactions: { client: 'postgres://postgres@db' } }],
};

/** The difference of a long and a short workload leaves out the start of the lab and of the server. */
async function operations({ quick }) {
  const figures = {};
  for (const [name, [image, most, keys]] of Object.entries(CLIENTS)) {
    const count = quick ? most / 10 : most;
    const { cpuS } = await measureEach(5, count + 5, (total) =>
      realLab([
        { host1: `docker network create net && ${RUN} --name db test/${image}` },
        { host1: `${RUN} --name box test/${image} sleep infinity` },
        { workload: { name, from: 'box', for: '5s', rate: `${total / 5}/s`, settle: '0s', ...keys } },
      ]),
    );
    figures[`${name}Ms`] = 1000 * cpuS;
  }
  return figures;
}

async function largeFile(megabytes) {
  const line = `docker run test/busybox dd if=/dev/urandom of=/large bs=1000000 count=${megabytes}`;
  return { peakMb: (await realLab(onHost1([line]))).peakMb };
}

function busyLoop() {
  return inScratchFolder(async (folder) => {
    const loops = join(folder, 'loops');
    execFileSync('gcc', ['-static', '-pthread', '-o', loops, LOOPS]);
    const { cpuS } = await measureEach(0, 1, (count) => measureBinary(folder, count ? '/app/loops allocate' : 'true'));
    return { labMs: 1000 * cpuS, nativeMs: 1000 * (await measureProcess([loops, 'allocate'])).cpuS };
  });
}

function explore(count) {
  return inScratchFolder(async (folder) => {
    const words = ['explore', join(ROOT, 'test/bench/lab/etcd.yaml'), '--runs', String(count), '--json'];
    const measured = await measureCommand(folder, words, { mayFind: true });
    return { wallS: measured.wallS, runs: jsonOf(measured).runs };
  });
}

async function failover(seconds) {
  const lines = [
    ...etcdOnOneHost(),
    ...MEMBERS.flatMap((member) => [
      `docker kill etcd${member}; ${putAt((member % 3) + 1, `without${member}`)}`,
      `sleep ${seconds / 6}; docker start etcd${member}; sleep ${seconds / 6}`,
      `docker exec etcd${member} etcdctl get owner | grep without${member}`,
    ]),
  ];
  const { wallS, cpuS } = await realLab(onHost1(lines));
  return {
    labMs: 1000 * wallS,
    labCpuMs: 1000 * cpuS,
    ...(await onEngine(['etcd'], MEMBER_NAMES, async ({ type }) => {
      const { wallUs } = await measureAsync(async () => {
        for (const line of lines) await type(line);
      });
      return wallUs / 1000;
    })),
  };
}
