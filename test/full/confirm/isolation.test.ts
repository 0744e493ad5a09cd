import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { BASE_IMAGE, canStartEngine, testEngine } from '../in-docker/engine.js';
import { type Changes, Shop } from './shop.js';

/** Logs what reaches the engine's host, which has a network namespace of its own. */
const HOST_SERVER = `net.createServer((socket) => { console.log('mail'); socket.destroy(); }).listen(25);
  dgram.createSocket('udp4', () => console.log('lookup')).bind(53)`;
const PROBE = `const own = require('os').networkInterfaces().eth0[0].address;
  for (const host of [own.replace(/\\d+$/, 1), '10.77.0.1']) require('net').connect(25, host).on('error', () => {});
  require('dns').resolve4('pay.test', () => {});
  for (const folder of process.argv.slice(2)) require('fs').writeFileSync(folder + '/copy', '');
  setTimeout(process.exit, 1500)`;

/** A project that names, in each way, what the running one uses. */
const sharingWith = (outer: string): Changes => ({
  project: {
    volumes: { data: { name: 'data' }, device: { driver_opts: { type: 'none', o: 'bind', device: outer } } },
    networks: { default: { name: 'net' } },
  },
  store: {
    image: 'shop/store',
    container_name: 'store',
    labels: { 'traefik.enable': 'true' },
    volumes: ['./app:/app', 'data:/data', 'device:/device', './app/link:/linked', `${outer}:/outer`],
  },
  scenario: { compose: { owners: { store: { '/outer': '33:33' } } } },
  steps: [
    { host1: `docker exec store node -p 'fs.statSync("/outer").uid'`, expect: { stdout: '33' } },
    { host1: 'docker exec store node /app/probe.cjs /app /data /device /linked /outer' },
    { host1: 'docker inspect store', expect: { not: 'traefik' } },
    { host1: 'docker inspect store', expect: { not: 'of-image' } },
    { host1: `docker exec store node -e '["web.net", "shop-web-1.net"].map((name) => dns.promises.resolve4(name))'` },
    { host1: 'docker network create back && docker network connect back store' },
    { host1: `docker exec store node -e 'dns.promises.resolve4("store.back")'` },
    { host1: 'docker kill host-server', expect: { exit: 1 } },
    { host1: 'docker compose down && docker compose up -d' },
  ],
  workload: { for: '1s', to: 'tcp://host1:8080' },
  faults: [{ host1: 'docker compose down --volumes' }],
});

jest.setTimeout(300_000);

(canStartEngine ? describe : describe.skip)('the copy of confirm', () => {
  const { address, docker } = testEngine();
  const top = temporaryFolder();
  // Docker lists the images of one second in any order.
  const inventory = (): string[][] =>
    ['ps -aq', 'network ls -q', 'volume ls -q', 'images -q'].map((line) =>
      docker(...line.split(' '))
        .split('\n')
        .sort(),
    );

  it('leaves the running project and its data alone, and has no way out', async () => {
    const outer = join(top, 'outer');
    mkdirSync(outer);
    docker('create', '--name', 'base', BASE_IMAGE, 'node');
    docker('commit', '--change', 'VOLUME /implied', '--change', 'LABEL proxy.enable=of-image', 'base', 'shop/store');
    const shop = new Shop(top, address, sharingWith(outer));
    const app = join(shop.path, 'app');
    symlinkSync(outer, join(app, 'link'));
    writeFileSync(join(app, 'probe.cjs'), PROBE);
    docker('run', '-d', '--name', 'host-server', '--network', 'host', BASE_IMAGE, 'node', '-e', HOST_SERVER);
    docker('network', 'create', '--subnet', '10.77.0.0/24', 'net');
    const labels = ['project=shop', 'service=store', 'oneoff=False'].map(
      (each) => `--label=com.docker.compose.${each}`,
    );
    docker(
      'run',
      '-d',
      '--name',
      'store',
      '--network',
      'net',
      '-p',
      '8080:80',
      '-v',
      'data:/data',
      '-v',
      `${app}:/app`,
      ...labels,
      BASE_IMAGE,
      'node',
      '/app/shop.cjs',
      'store',
    );
    const state = (): unknown[] => [
      inventory(),
      docker('inspect', '-f', '{{json .State}}', 'store'),
      docker('exec', 'store', 'node', '-p', 'fs.readdirSync("/data")'),
      readdirSync(app),
      readdirSync(outer),
    ];
    const before = state();
    shop.env['NETREEL_DOCKER_IMAGE'] = '';

    expect(await shop.confirm()).toMatchObject({ confirmed: 1 });
    expect(state()).toEqual(before);
    expect(docker('logs', 'host-server')).toBe('');
    docker('exec', 'store', 'node', '/app/probe.cjs');
    expect(docker('logs', 'host-server').split('\n')).toEqual(expect.arrayContaining(['mail', 'lookup']));
  });

  it('is removed after Ctrl-C, and after a kill at the next start', async () => {
    const before = inventory();
    const shop = new Shop(top, address, { workload: { for: '5m' } });
    const webs = (): string => docker('ps', '-q', '--filter', 'name=shop-web-1');
    for (const signal of ['SIGKILL', 'SIGINT'] as const) {
      const left = webs();
      const { child, ended } = shop.start('confirm cell.yaml --docker URL --yes');
      while (['', left].includes(webs()) && child.exitCode === null) await sleep(500);
      child.kill(signal);
      expect((await ended).status).toBe(signal === 'SIGINT' ? 130 : null);
    }
    expect(inventory()).toEqual(before);
  });

  it('keeps a fixed subnet, unless that is in use', async () => {
    const subnet = '172.17.0.0/16';
    const shop = new Shop(top, address, {
      project: { networks: { default: { ipam: { config: [{ subnet }] } } } },
      store: { networks: { default: { ipv4_address: '172.17.0.2' } } },
      workload: { for: '1s' },
    });
    expect(await shop.confirm()).toMatchObject({ confirmed: 0 });
    docker('network', 'create', '--subnet', subnet, 'taken');
    expect((await shop.run()).stderr).toContain(`${subnet} of shop_default is in use`);
  });

  it('needs a named engine, and consent to what it creates', async () => {
    const before = inventory();
    const shop = new Shop(top, address, { faults: [{ fault: { kill: 'web', for: '1ms' } }] });
    shop.env['DOCKER_HOST'] = address;
    expect((await shop.run('confirm cell.yaml --yes')).stderr).toContain("required option '--docker");
    expect((await shop.run('confirm cell.yaml --docker URL')).stderr).toMatch(
      /store, web.*CAP_KILL.*agree with --yes/s,
    );
    const line = `${join(ROOT, 'netreel')} confirm cell.yaml --docker ${address}`;
    expect(
      execFileSync('script', ['-qc', line, '/dev/null'], { cwd: shop.path, input: 'n\n', encoding: 'utf8' }),
    ).toMatch(/go on\?.*nothing was created/s);
    expect(inventory()).toEqual(before);
  });

  it.each<[RegExp, Changes]>([
    [
      /data is external.*privileged.*devices.*network.*processes.*IPC.*SYS_ADMIN.*docker.sock.*container other/,
      {
        project: { volumes: { data: { external: true } } },
        store: {
          privileged: true,
          network_mode: 'host',
          pid: 'host',
          ipc: 'host',
          devices: ['/dev/zero'],
          cap_add: ['SYS_ADMIN'],
          volumes_from: ['container:other'],
          volumes: ['data:/data', '/var/run/docker.sock:/socket:ro'],
        },
      },
    ],
    [/lacks the images shop\/absent; confirm pulls and builds nothing/, { web: { image: 'shop/absent' } }],
    [/so run `docker compose build web` there/, { web: { image: 'shop/absent', build: 'app' } }],
    [/cannot play a swarm's nodes/, { scenario: { hosts: 2, swarm: true } }],
    [/cannot play .* several hosts/, { scenario: { hosts: 2 }, store: { volumes: [] } }],
    [
      /cannot repeat the fault .*disk.*may still be real/,
      { faults: [{ fault: { disk: 'full', container: 'web', for: '1s' } }] },
    ],
    [/would act beyond the copy, by POST \/volumes\/prune/, { steps: [{ host1: 'docker volume prune -f' }] }],
  ])('is refused with %s', async (words, changes) => {
    const before = inventory();
    expect((await new Shop(top, address, changes).run()).stderr).toMatch(words);
    expect(inventory()).toEqual(before);
  });
});
