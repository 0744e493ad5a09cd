import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Fault, type Lab, type LabOptions, startLab } from './index.js';

const home = mkdtempSync(join(tmpdir(), 'netreel-compose-lab-'));
const folder = join(home, 'shop');
const before = process.env['NETREEL_HOME'];
const labs: Lab[] = [];

beforeAll(() => {
  process.env['NETREEL_HOME'] = join(home, 'home');
  mkdirSync(folder);
  writeFileSync(join(folder, 'page.html'), 'hello');
});
afterEach(async () => {
  for (const lab of labs.splice(0)) await lab.end();
});
afterAll(() => {
  if (before === undefined) delete process.env['NETREEL_HOME'];
  else process.env['NETREEL_HOME'] = before;
  rmSync(home, { recursive: true });
});

async function deployed(text: string, options: LabOptions = {}): Promise<Lab> {
  writeFileSync(join(folder, 'compose.yaml'), text);
  labs.push(await startLab({ hosts: 3, compose: { files: folder, environment: { WORD: 'a$b' } }, ...options }));
  return labs.at(-1)!;
}

const SHOP = `services:
  web:
    build: { dockerfile_inline: "FROM nginx\\nCOPY page.html /usr/share/nginx/html/index.html" }
    scale: 2
    networks: { default: { aliases: [www] } }
    healthcheck: { test: wget -qO- localhost, interval: 3s }
  check:
    image: busybox
    command: wget -qO /data/page http://www
    volumes: [data:/data]
    depends_on: { web: { condition: service_healthy } }
  box:
    image: busybox
    tty: true
    volumes: [data:/data, ./page.html:/bound:ro]
    secrets: [word]
    depends_on: { check: { condition: service_completed_successfully } }
volumes: { data: }
secrets: { word: { environment: WORD } }`;

test.each(['20.10', '28'])('engine %s: a project works across hosts, and faults find services', async (engine) => {
  const lab = await deployed(SHOP, { engine });
  expect([lab.hostOf('web'), lab.hostOf('web', 2), lab.hostOf('box')].map(({ name }) => name)).toEqual([
    'host1',
    'host2',
    'host3',
  ]);
  expect(await lab.hostOf('box').run('docker compose exec -T box cat /data/page /bound /run/secrets/word')).toBe(
    'hellohelloa$b',
  );
  expect((await lab.hostOf('box').try('docker compose exec web true')).stderr).toContain('web runs on host1, host2');
  await lab.fault({ kill: 'web.2' });
  await lab.wait('1s');
  const states = [1, 2].map((number) => lab.hostOf('web', number).run('docker compose ps -a --format {{.State}}'));
  expect(await Promise.all(states)).toEqual(['running\n', 'exited\n']);
});

test.each<Fault>([{ kill: 'b' }, { 'power-loss': 'host2', for: '3s' }])(
  'after %j a container has the address that a bridge would give it, and is reached there',
  async (fault) => {
    const lab = await deployed('services: { a: { image: nginx }, b: { image: nginx, restart: always } }', {
      engine: '28',
    });
    const fetch = (): Promise<string> => lab.hostOf('a').run('docker compose exec -T a wget -qO- -T 1 10.0.1.3');
    expect(await fetch()).toContain('nginx');
    await lab.fault(fault);
    await lab.wait('6s');
    expect(await fetch()).toContain('nginx');
    await lab.wait('2m');
    expect(await fetch()).toContain('nginx');
  },
);

test('a dependency that fails is named with its health check and its log', async () => {
  await expect(
    deployed(`services:
    db: { image: busybox, command: sh -c "echo no disk; sleep 99", healthcheck: { test: echo sick; false, retries: 1 } }
    web: { image: nginx, depends_on: { db: { condition: service_healthy } } }`),
  ).rejects.toThrow(/container shop-db-1 is unhealthy[^]*sick[^]*no disk/);
});

test('a service that fails right after its start fails the deployment', async () => {
  await expect(deployed('services: { a: { image: busybox, command: sh -c "sleep 0.3; exit 3" } }')).rejects.toThrow(
    'container shop-a-1 exited (3)',
  );
});

test('the built-in client brings a project up, recreates what has changed, and takes it down', async () => {
  const text = `services:
    a: { image: busybox, command: sh -c "echo $WORD; echo $WORD >> /v/log; exec sleep 99", volumes: [/v], init: true }
    b: { image: nginx, volumes: [data:/d], post_start: [{ command: touch /d/hook }] }
volumes: { data: }`;
  labs.push(await startLab({ files: { 'app/compose.yaml': text } }));
  const typed = (line: string): Promise<string> =>
    labs[0]!.host('host1').run(`cd app; export WORD=2; { ${line}; } 2>&1`);
  await typed('WORD=1 docker compose up -d');
  expect(await typed('docker compose up --wait')).toMatch(/app-a-1 {2}Recreated[^]*app-b-1 {2}Running/);
  expect(await typed('docker compose logs a; docker compose exec -T a cat /v/log')).toBe('a-1  | 2\n1\n2\n');
  expect(await typed('docker compose run --rm -T --entrypoint ls b /d; docker compose ps -a --services')).toBe(
    'hook\na\nb\n',
  );
  expect(await typed('docker run --rm -v .:/here busybox ls /here')).toBe('compose.yaml\n');
  await typed('docker compose down -v');
  expect(await typed('docker ps -aq; docker volume ls -qf name=app; docker network ls -qf name=app')).toBe('');
});

// As Compose 2.40.1 does on Docker 28.5.2.
test('a recreated service takes its sidecars with it, and restarts those that ask for it', async () => {
  const text = `services:
    a: { image: nginx, environment: [WORD] }
    sidecar: { image: redis, network_mode: "service:a" }
    follower: { image: nginx, depends_on: { a: { condition: service_started, restart: true } } }
    other: { image: nginx, depends_on: [a] }`;
  labs.push(await startLab({ files: { 'app/compose.yaml': text } }));
  const up = (word: number) => labs[0]!.host('host1').run(`cd app; WORD=${word} docker compose up -d 2>&1`);
  await up(1);
  const output = await up(2);
  for (const line of ['sidecar-1  Recreated', 'follower-1  Stopped', 'follower-1  Started', 'other-1  Running']) {
    expect(output).toContain(line);
  }
});

// The expected values of the next tests are those of Compose 5.5.1 on Docker 28.5.2.
test.each([
  ['restart: always, deploy: { restart_policy: { delay: 1s } }', '{no 0}'],
  ['deploy: { restart_policy: { condition: on-failure, max_attempts: 2 } }', '{on-failure 2}'],
  ['restart: any', '{always 0}'],
])('the restart policy of %s', async (keys, policy) => {
  const lab = await deployed(`services: { a: { image: busybox, tty: true, ${keys} } }`, { hosts: 1 });
  expect(await lab.hostOf('a').run('docker inspect -f {{.HostConfig.RestartPolicy}} shop-a-1')).toBe(`${policy}\n`);
});

test('pre_start runs once for all replicas, before each start but not at a restart', async () => {
  const lab = await deployed(`services:
  web: { image: nginx }
  a:
    image: busybox
    tty: true
    scale: 2
    user: "5"
    depends_on: [web]
    environment: { A: a, B: a }
    volumes: [/data]
    pre_start:
      - { image: alpine, command: wget -qO- web }
      - { command: "sh -c 'echo $$A$$B $$(id -u) >> /data/log'", environment: { B: b } }`);
  const host = lab.hostOf('a', 2);
  const log = 'docker exec shop-a-1 cat /data/log';
  expect(await host.run(`docker compose restart a && docker compose start a && ${log}`)).toBe('ab 0\n');
  expect(await host.run(`docker compose stop a && docker compose start a && ${log}`)).toBe('ab 0\nab 0\n');
});

test('a failed step of pre_start keeps its service from starting', async () => {
  await expect(deployed('services: { a: { image: busybox, pre_start: [{ command: ls /missing }] } }')).rejects.toThrow(
    /pre_start\[0\] exited with code 1[^]*\/missing/,
  );
});

test('COMPOSE_COMPATIBILITY joins names by underscores', async () => {
  const lab = await deployed('services: { a: { image: busybox, tty: true } }', {
    compose: { files: folder, environment: { COMPOSE_COMPATIBILITY: 'true' } },
  });
  expect(await lab.hostOf('a').run('docker ps --format {{.Names}}')).toBe('shop_a_1\n');
});
