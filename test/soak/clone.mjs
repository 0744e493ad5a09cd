// Builds seeded random clusters on real, disposable Docker engines, clones them, and records further changes.
//
//   node test/soak/clone.mjs --seeds 1-10 unix:///run/first.sock unix:///run/second.sock
//
// The engines need the images busybox, nginx and redis. They must be empty and in no swarm, and are emptied afterwards.
// Besides netreel's own comparison, containers ping each other by name, and the clone has to give the same answers.

import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const { values, positionals: urls } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '1-3' } },
});
const [firstSeed, lastSeed = firstSeed] = values.seeds.split('-').map(Number);
const launcher = fileURLToPath(new URL('../../netreel', import.meta.url));
const hosts = urls.map((url, place) => ({ url, name: `host${place + 1}` }));
const targets = hosts.map(({ name, url }) => `${name}=${url}`);

const attempt = ({ url }, line) => spawnSync('docker', ['-H', url, ...line.trim().split(/\s+/)], { encoding: 'utf8' });
const docker = (host, line) => attempt(host, line).stdout.trim();
const words = (host, line) => docker(host, line).split(/\s+/).filter(Boolean);

/** Commands that an engine refuses are part of the history, like a user's mistakes. */
class Generator {
  draws = 0;
  count = 0;

  constructor(seed) {
    this.seed = seed;
  }

  pick(choices) {
    return choices[
      createHash('sha256')
        .update(`${this.seed}/${this.draws++}`)
        .digest()
        .readUInt32BE() % choices.length
    ];
  }

  maybe(text) {
    return this.pick([text, '', '']);
  }

  build() {
    const [manager, ...workers] = hosts;
    if (this.seed % 2 === 0) {
      docker(manager, `swarm init ${this.maybe('--default-addr-pool 10.90.0.0/16')}`);
      const join = docker(manager, 'swarm join-token worker').match(/swarm join .*/)[0];
      for (const worker of workers) docker(worker, join);
      docker(manager, 'network create -d overlay --attachable mesh');
      for (const name of ['api', 'jobs']) {
        docker(
          manager,
          `service create -q --no-resolve-image --name ${name} --network mesh --endpoint-mode dnsrr
          --update-monitor 1s ${this.pick(['--replicas 1', '--replicas 3', '--mode global'])} nginx`,
        );
      }
    }
    for (const host of [...hosts, ...hosts]) this.network(host);
    for (let round = 0; round < 8; round++) this.container(this.pick(hosts));
    for (let round = 0; round < 12; round++) this.change();
  }

  network(host) {
    const n = ++this.count;
    const subnet = `--subnet 10.${100 + n}.0.0/24`;
    docker(
      host,
      `network create ${this.pick([
        '',
        '',
        '--internal',
        subnet,
        `${subnet} --ip-range 10.${100 + n}.0.64/26`,
        `${subnet} --gateway 10.${100 + n}.0.254 --aux-address nas=10.${100 + n}.0.2`,
        `--ipv6 --subnet fd00:${n}::/64`,
        '-o com.docker.network.bridge.enable_icc=false',
      ])} net${n}`,
    );
  }

  container(host) {
    const n = ++this.count;
    const network = this.pick([...this.networks(host), ...this.networks(host), 'bridge', 'none']);
    const own = network.startsWith('net') ? this.maybe(`--network-alias alias${n}`) : '';
    docker(
      host,
      `run -dit --name c${n} --network ${network} ${own} ${this.pick(['', '', '-p 80', `-p ${8000 + n}:80`])}
      ${this.maybe('--restart always')} ${this.maybe(`-v data${n % 3}:/data`)} ${this.maybe('-e GREETING=PLANTED')}
      ${this.pick(['busybox', 'busybox', 'nginx', 'redis', 'busybox sleep 86400'])}`,
    );
  }

  networks(host) {
    return words(host, 'network ls --format {{.Name}}').filter((name) => /^(net|mesh)/.test(name));
  }

  containers(host, filter = '-a') {
    return words(host, `ps ${filter} --format {{.Names}}`).filter((name) => /^c\d/.test(name));
  }

  change() {
    const host = this.pick(hosts);
    const [name, network] = [this.pick(this.containers(host)), this.pick(this.networks(host))];
    const line = this.pick([
      '',
      '',
      `rm -f ${name}`,
      `stop -t 0 ${name}`,
      `start ${name}`,
      `restart -t 0 ${name}`,
      `pause ${name}`,
      `rename ${name} c${++this.count}`,
      `network connect ${network} ${name}`,
      `network connect ${network} ${name}`,
      `network disconnect ${network} ${name}`,
      `service scale -d api=${this.pick([1, 2, 4])}`,
    ]);
    if (line === '') this.container(host);
    else docker(host, line);
  }

  /** Steps that expect what the real containers answer. */
  pings() {
    return hosts.flatMap((host) =>
      this.containers(host, '-f status=running').flatMap((from) =>
        [1, 2, 3].map(() => {
          const line = `exec ${from} ping -4 -c 1 -W 1 ${this.pick(this.containers(host))}`;
          const { status, stdout } = attempt(host, line);
          const address = stdout.match(/\((172|10\.1\d\d)\.[\d.]+\)/)?.[0] ?? '';
          const step = { [host.name]: `docker ${line}`, expect: { exit: status, stdout: address } };
          return `  - ${JSON.stringify(step)}\n`;
        }),
      ),
    );
  }
}

async function trySeed(seed, folder) {
  const place = { cwd: folder, encoding: 'utf8', env: { ...process.env, NETREEL_HOME: join(folder, '.netreel') } };
  const netreel = (...given) => {
    const { stdout, stderr } = spawnSync(launcher, [...given, '--json'], place);
    if (stdout === '') throw new Error(stderr);
    return JSON.parse(stdout);
  };
  const generator = new Generator(seed);
  generator.build();
  await sleep(5_000);
  const clone = netreel('clone', ...targets);
  const scenario = readFileSync(join(folder, 'clone.yaml'), 'utf8');
  const pings = generator.pings();
  writeFileSync(join(folder, 'pings.yaml'), scenario.replace(/^always:/m, `${pings.join('')}always:`));
  const problems = [
    ...netreel('run', 'pings.yaml').checks.filter(({ held }) => !held),
    ...(scenario.includes('PLANTED') ? ['a secret got through'] : []),
    ...(clone.counts.nodes > 0 ? netreel('agree', ...targets).findings : []),
  ];
  const recorder = spawn(launcher, ['record', ...targets, '--ring', '1h'], place);
  const ended = once(recorder, 'exit');
  await once(recorder.stderr, 'data');
  for (let round = 0; round < 12; round++) {
    generator.change();
    if (round % 4 === 3) await sleep(5_000);
  }
  recorder.kill();
  await ended;
  const replay = netreel('record');
  const score = ({ facts, differences }) => `${facts - differences.length} of ${facts} facts`;
  problems.push(...[clone, replay].flatMap(({ differences, failures }) => [...differences, ...failures]));
  console.log(`seed ${seed}: clone ${score(clone)}, ${pings.length} pings, replay ${score(replay)}`);
  for (const problem of problems) console.log(`  ${JSON.stringify(problem)}`);
  return problems.length === 0;
}

const isEmpty = (host) =>
  docker(host, 'info -f {{.Containers}}{{.Swarm.LocalNodeState}}') === '0inactive'
  && docker(host, 'volume ls -q') + docker(host, 'network ls -q -f type=custom') === '';

if (hosts.length === 0 || !hosts.every(isEmpty)) {
  console.error('expected the URLs of disposable engines without containers, networks, volumes or a swarm');
  process.exit(2);
}
for (let seed = firstSeed; seed <= lastSeed; seed++) {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-clone-soak-'));
  try {
    if (await trySeed(seed, folder)) rmSync(folder, { recursive: true });
    else {
      console.log(`  kept in ${folder}`);
      process.exitCode = 1;
    }
  } finally {
    for (const host of hosts) docker(host, `rm -fv ${docker(host, 'ps -aq')}`);
    for (const host of hosts) {
      for (const line of ['swarm leave -f', 'container prune -f', 'network prune -f']) docker(host, line);
      docker(host, `volume rm ${docker(host, 'volume ls -q')}`);
    }
  }
}
