// Loads Redis, nginx and PostgreSQL with more and more clients, on a real engine and in a lab with measured computing.
//
//   node test/soak/saturation.mjs SOCKET [CASE…]
//
// SOCKET is that of an engine that you have started for this; the test images stay in it. The server has one core and
// its client another. Linux's saturation is also derived from the server's CPU time for a request, which other work on
// the machine changes less than it changes a rate.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const CLIENTS = [1, 2, 8, 32];
const AIM = 1.5;
const [NETWORK, SERVER] = ['net', 'server'].map((name) => `saturation-${process.pid}-${name}`);
const USAGE = `echo used $(docker exec ${SERVER} cat /sys/fs/cgroup/cpuacct/cpuacct.usage)`;

const numberIn = (text, pattern) => Number(pattern.exec(text)[1]);

const redis = (requests, command) => ({
  images: ['redis', 'redis'],
  server: '--protected-mode no',
  ready: `redis-cli -h ${SERVER} rpush list $(seq 600)`,
  load: (clients) => `redis-benchmark -h ${SERVER} --csv -c ${clients} -n ${requests} ${command}`,
  read(text) {
    const [, rate, meanMs] = JSON.parse(`[${text.trim().split('\n').at(-1)}]`).map(Number);
    return { requests, rate, meanMs };
  },
});

const postgres = (requests, query, options = '') => ({
  images: ['postgres', 'postgres'],
  server: '',
  ready: `pg_isready -h ${SERVER}`,
  load: (clients) =>
    `echo "${query}" | pgbench -h ${SERVER} -U postgres -n -f - `
    + `${options} -c ${clients} -t ${requests / clients} postgres`,
  read: (text) => ({ requests, rate: numberIn(text, /tps = (\S+)/), meanMs: numberIn(text, /average = (\S+)/) }),
});

const POOL = String.raw`[databases]\n* = host=127.0.0.1 user=postgres\n[pgbouncer]\nlisten_addr = *\nauth_type = any`;
const NGINX = 'events {} http { access_log off; server { root /var/www/html; } }';

const CASES = {
  'redis-set': redis(20_000, 'set key value'),
  'redis-sort': redis(3000, 'sort list limit 0 10'),
  'nginx': {
    images: ['nginx', 'wrk'],
    server: `sh -c 'echo "${NGINX}" >/tmp/conf; exec nginx -c /tmp/conf -g "daemon off;"'`,
    ready: `wrk -t 1 -c 1 -d 1s http://${SERVER}/`,
    load: (clients) => `wrk -t 1 -c ${clients} -d 1s http://${SERVER}/`,
    read: (text) => ({
      requests: numberIn(text, /(\d+) requests in/),
      rate: numberIn(text, /Requests\/sec: +(\S+)/),
      meanMs: numberIn(text, /Latency +([\d.]+)/) / (/Latency +[\d.]+us/.test(text) ? 1000 : 1),
    }),
  },
  'postgres-select': postgres(12_800, 'select 1'),
  'postgres-count': postgres(256, 'select count(*) from generate_series(1, 20000)'),
  'postgres-connect': postgres(64, 'select 1', '-C'),
  'pgbouncer-connect': {
    ...postgres(640, 'select 1', '-C -p 6432'),
    images: ['pgbouncer', 'postgres'],
    server: `sh -c 'printf "${POOL}" >/tmp/ini; pgbouncer -q -u postgres /tmp/ini & docker-entrypoint.sh postgres'`,
  },
};

const [socketPath, ...chosen] = process.argv.slice(2);
if (socketPath === undefined || chosen.some((name) => !(name in CASES))) {
  throw new Error(`usage: saturation.mjs SOCKET [${Object.keys(CASES).join('|')}]…`);
}
const home = mkdtempSync(join(tmpdir(), 'netreel-saturation-'));
const env = {
  ...process.env,
  DOCKER_HOST: `unix://${socketPath}`,
  NETREEL_HOME: home,
  NETREEL_IMAGE_STORE: join(process.env.NETREEL_TEST_IMAGES || join(ROOT, '.netreel/test-images'), 'store'),
  NETREEL_REGISTRIES: 'none',
  NETREEL_FROM_ENGINE: 'none',
};
const run = (file, ...words) => execFileSync(file, words, { env, encoding: 'utf8', stdio: 'pipe', timeout: 600_000 });
const shell = (line) => run('sh', '-c', line);
const netreel = (...words) => run(join(ROOT, 'netreel'), ...words);

const client = (image, options, script) =>
  `docker run --pull never ${options} --network ${NETWORK} --cpuset-cpus 1 test/${image} sh -c '${script}'`;
const load = (trial, clients, options) => client(trial.images[1], options, trial.load(clients));
const setUp = ({ images, server, ready }) => [
  `docker network create ${NETWORK}`,
  `docker run -d --pull never --name ${SERVER} --network ${NETWORK} --cpuset-cpus 0 test/${images[0]} ${server}`,
  client(images[1], '--rm', `for try in $(seq 60); do sleep 1; ${ready} && exit; done`),
];

/** Engines before 25 read no OCI layout, so the archive gets Docker's manifest too. */
function loadImage(name) {
  const folder = run(process.execPath, join(ROOT, 'test/support/images/make.mjs'), name).trim();
  const read = (path) => JSON.parse(readFileSync(join(folder, path), 'utf8'));
  const pathOf = ({ digest }) => `blobs/${digest.replace(':', '/')}`;
  const { config, layers } = read(pathOf(read('index.json').manifests[0]));
  const manifest = { Config: pathOf(config), RepoTags: [`test/${name}:latest`], Layers: layers.map(pathOf) };
  writeFileSync(join(home, 'manifest.json'), JSON.stringify([manifest]));
  run('sh', '-c', 'tar -ch -C "$0" blobs -C "$1" manifest.json | docker load', folder, home);
  netreel('image', 'load', folder);
}

async function serverCpuSeconds() {
  const [response] = await once(
    get({ socketPath, agent: false, path: `/containers/${SERVER}/stats?stream=0&one-shot=1` }),
    'response',
  );
  return (await json(response)).cpu_stats.cpu_usage.total_usage / 1e9;
}

async function onLinux(trial) {
  try {
    setUp(trial).forEach(shell);
    const points = [];
    for (const clients of CLIENTS) {
      const before = await serverCpuSeconds();
      const point = trial.read(shell(load(trial, clients, '--rm')));
      points.push({ ...point, perCpuSecond: point.requests / ((await serverCpuSeconds()) - before) });
    }
    return points;
  } finally {
    shell(`docker rm -fv ${SERVER}; docker network rm ${NETWORK}`);
  }
}

function inLab(trial) {
  const file = join(home, 'saturation.json');
  const lines = [
    ...trial.images.map((name) => `docker pull test/${name}`),
    ...setUp(trial),
    USAGE,
    ...CLIENTS.flatMap((clients) => [load(trial, clients, `--name load-${clients}`), USAGE]),
  ];
  const steps = lines.map((line) => ({ host1: line }));
  writeFileSync(file, JSON.stringify({ hosts: 1, images: 'real', computing: 'measured', steps }));
  const usedNs = netreel('run', file).match(/(?<=^ +used )\d+/gm);
  return CLIENTS.map((clients, place) => {
    const point = trial.read(netreel('at', 'last', 'end', '--', 'docker', 'logs', `load-${clients}`));
    return { ...point, perCpuSecond: (1e9 * point.requests) / (usedNs[place + 1] - usedNs[place]) };
  });
}

const row = (...cells) => process.stdout.write(`${cells.map((cell) => String(cell).padStart(16)).join('')}\n`);
const highest = (points, key) => Math.max(...points.map((point) => point[key]));

try {
  for (const name of chosen.length > 0 ? chosen : Object.keys(CASES)) {
    new Set(CASES[name].images).forEach(loadImage);
    const [linux, lab] = [await onLinux(CASES[name]), inLab(CASES[name])];
    row('clients', 'Linux /s', 'per CPU second', 'mean ms', 'lab /s', 'per CPU second', 'mean ms');
    for (const [place, clients] of CLIENTS.entries()) {
      const [real, simulated] = [linux[place], lab[place]];
      row(
        clients,
        real.rate.toFixed(0),
        real.perCpuSecond.toFixed(0),
        real.meanMs.toFixed(3),
        simulated.rate.toFixed(0),
        simulated.perCpuSecond.toFixed(0),
        simulated.meanMs.toFixed(3),
      );
    }
    const ratio = highest(lab, 'rate') / highest(linux, 'perCpuSecond');
    const isMet = ratio <= AIM && ratio >= 1 / AIM;
    process.stdout.write(`${isMet ? '✓' : '✗'} ${name}: the lab saturates at ${ratio.toFixed(2)} times Linux's rate\n`);
    if (!isMet) process.exitCode = 1;
  }
} finally {
  rmSync(home, { recursive: true });
}
