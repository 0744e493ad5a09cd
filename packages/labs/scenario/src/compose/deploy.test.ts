import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Scenario } from '@netreel/world';
import { readScenario, readScenarioFile } from '../read.js';
import type { WantedFolder } from '../lab/share.js';
import { composeElsewhere } from './shape.js';

const top = mkdtempSync(join(tmpdir(), 'netreel-compose-'));
const folder = join(top, 'shop');
const file = join(folder, 'netreel.yaml');
afterEach(() => rmSync(folder, { recursive: true, force: true }));
afterAll(() => rmSync(top, { recursive: true }));

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

function read(services: string, key = '.', environment = {}): { scenario: Scenario; text: string } {
  write({ 'compose.yaml': `services: {${services}}\nvolumes: {data: }`, 'netreel.yaml': `hosts: 3\ncompose: ${key}` });
  return readScenarioFile(file, undefined, undefined, { environment });
}

/** The hosts' numbers by service, such as `a:1 b:23`. */
const placementOf = (services: string, key?: string): string =>
  read(services, key)
    .scenario.compose!.services.map(
      ({ name, containers }) => `${name}:${containers.map(({ host }) => host.at(-1)).join('')}`,
    )
    .join(' ');

describe('placement', () => {
  it.each([
    ['spreads replicas', 'a: {image: x}, b: {image: x, scale: 3}', 'a:1 b:231'],
    [
      'joins users of a volume',
      'a: {image: x, volumes: [data:/v]}, b: {image: x}, c: {image: x, scale: 2, volumes: [data:/v]}',
      'a:1 b:2 c:11',
    ],
    ['joins a namespace', 'a: {image: x}, b: {image: x, pid: "service:a"}', 'a:1 b:1'],
    [
      'joins a writer and a reader',
      'a: {image: x, volumes: [./d:/d]}, b: {image: x, volumes: [./d/e:/d:ro]}',
      'a:1 b:1',
    ],
    ['parts readers', 'a: {image: x, volumes: [./d:/d:ro]}, b: {image: x, volumes: [./d:/d:ro]}', 'a:1 b:2'],
    [
      'joins a proxy and what it discovers',
      'a: {image: x, volumes: [/var/run/docker.sock:/s]}, b: {image: x}, '
        + 'c: {image: x, labels: [traefik.enable=true]}',
      'a:1 b:2 c:1',
    ],
  ])('%s', (_, services, hosts) => expect(placementOf(services)).toBe(hosts));

  it('follows wishes first, and refuses those that cannot work', () => {
    const services = 'a: {image: x}, b: {image: x, volumes: [data:/v]}, c: {image: x, volumes: [data:/v]}';
    expect(placementOf(services, '{placement: {c: host1}}')).toBe('a:2 b:1 c:1');
    expect(() => read(services, '{placement: {b: host1, c: host2}}')).toThrow(
      'the containers of b, c need one host, as they share the volume data',
    );
    expect(() => read(services, '{placement: {d: host1}}')).toThrow(/netreel.yaml:2:\d+: placement: no service d/);
  });
});

test("a service starts after the condition that it depends on, which is awaited on the other's host", () => {
  const { steps } = read(
    'a: {image: x, depends_on: {b: {condition: service_healthy}}}, b: {image: x}',
    '{wait: false}',
  ).scenario;
  expect(
    steps.map((step) => step.kind === 'command' && `${step.host} ${step.command.replace('docker compose ', '')}`),
  ).toEqual([
    'host1 create',
    'host2 create',
    'host2 start b',
    'host2 await --condition service_healthy b',
    'host1 start a',
  ]);
});

test('a deployment ends by syncing what its services have written', () => {
  expect(read('a: {image: x}').scenario.steps.at(-1)).toMatchObject({ command: 'docker compose await && sync' });
});

test('the carried text needs neither files nor variables, and the hosts see no path of this machine', () => {
  const { scenario, text } = read('a: {image: "x:$TAG", volumes: ["$PWD/d:/d"]}', 'compose.yaml', {
    TAG: '7',
    OTHER: 'o',
  });
  rmSync(folder, { recursive: true });
  expect(readScenario('run', text)).toEqual({ ...scenario, name: 'netreel' });
  expect(scenario.steps[0]!.title).toBe('Deploy shop from compose.yaml, with TAG from the environment');
  expect(JSON.parse(scenario.files!['compose.yaml']!).services.a).toMatchObject({
    image: 'x:7',
    volumes: [{ source: '/srv/shop/d' }],
  });
  expect(text).not.toContain('OTHER');
});

test("only the project's own paths are shared; another one is a caveat", () => {
  write({
    'conf/a': '',
    '.env': '',
    'unused/b': '',
    'netreel.yaml': 'hosts: 1\ncompose: .',
    'compose.yaml': `services: {a: {image: x, volumes: [./conf:/c, ./absent:/a, "${top}:/t"]}}`,
  });
  const wanted: WantedFolder[] = [];
  const { scenario } = readScenarioFile(file, undefined, (folders) => {
    wanted.push(...folders);
    return [];
  });
  expect(wanted.map(({ place }) => place)).toEqual(['/srv/shop/.env', '/srv/shop/conf']);
  expect(scenario.files!['compose.yaml']).toMatch(new RegExp(`"x-netreel-unshared": \\[\\s*"${top}"`));
});

test('a volume whose device is a folder with files is a bind', () => {
  const volume = (name: string) => `${name}: {driver: local, driver_opts: {type: none, o: bind, device: ./${name}}}`;
  write({
    'full/a': '',
    'netreel.yaml': 'hosts: 1\ncompose: .',
    'compose.yaml':
      'services: {a: {image: x, volumes: [full:/f:ro, empty:/e]}}\n'
      + `volumes: {${volume('full')}, ${volume('empty')}}`,
  });
  mkdirSync(join(folder, 'empty'));
  const { files } = readScenarioFile(file, undefined, () => []).scenario;
  expect(JSON.parse(files!['compose.yaml']!).services.a.volumes).toMatchObject([
    { type: 'bind', source: '/srv/shop/full', read_only: true },
    { type: 'volume' },
  ]);
});

test('an owner of something that is not mounted is refused', () => {
  expect(() => read('a: {image: x}', '{owners: {a: {/d: 7}}}')).toThrow('no service a that mounts /d');
});

test('a compose file in the place of a scenario is told so', () => {
  expect(() => readScenario('compose.yaml', 'services: {a: {image: x}}')).toThrow('netreel init writes a scenario');
});

test('a copy of a scenario elsewhere names the same files', () => {
  expect(
    composeElsewhere({ 'env-file': 'a.env', 'profiles': ['p'] }, '/shop/netreel.yaml', '/shop/found/x.yaml'),
  ).toEqual({ 'files': '..', 'env-file': '../a.env', 'profiles': ['p'] });
});
