// A Compose service with tests, from `init --test` to the cells of a drill.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreelSync, temporaryFolder } from '../../support/command.js';
import { itInRelease, sample } from '../../support/extent.js';

const SLOW_MS = 600_000;
const ASK = 'redis-cli -h db incr runs';
const top = temporaryFolder();

function project(line: string, db: object = { restart: 'always' }, options = '') {
  const cwd = mkdtempSync(join(top, 'project-'));
  const netreel = (words: string): string => {
    const { stdout, stderr } = netreelSync(words.trim().split(' '), { home: join(cwd, 'home'), cwd });
    return stdout || stderr;
  };
  const services = {
    web: { image: 'nginx', ports: ['80:80'], restart: 'always' },
    db: { image: 'redis', ...db },
    e2e: { image: 'redis', command: ['sh', '-ec', line], depends_on: ['db'], ...('profiles' in db && db) },
  };
  writeFileSync(join(cwd, 'compose.yaml'), JSON.stringify({ name: 'shop', services }));
  const said = netreel(`init --images simulated --test e2e ${options}`);
  const drill = (words: string) => JSON.parse(netreel(`drill --json --record none --parallel 1 ${words}`));
  const statesOf = (words: string): string[] =>
    drill(words)
      .cells.filter(({ state }) => state !== 'skipped')
      .map(({ service, fault, state }) => `${service} ${fault} ${state}`);
  return { said, netreel, drill, statesOf, scenario: readFileSync(join(cwd, 'netreel.yaml'), 'utf8') };
}

test(
  'tests behind a profile are harmed by a fault, outlive a power loss, and pause',
  () => {
    const { statesOf, netreel } = project(ASK, { restart: 'always', profiles: ['test'] });
    expect(statesOf('--exclude web --fault freeze --fault power-loss --fault idle --lasting 15s')).toEqual([
      'db freeze recovered',
      'host1 power-loss recovered',
      'host1 idle unaffected',
    ]);
    expect(netreel('drill --service db --fault kill --record none --parallel 1')).toContain(
      'can fall between two of their runs',
    );
  },
  SLOW_MS,
);

test(
  'a finding shows the output of tests that no longer pass',
  () => {
    const { cells, findings } = project(ASK, {}).drill('--service db --fault kill');
    expect(cells).toMatchObject([{ state: 'not-recovered' }]);
    expect(JSON.stringify(findings)).toContain('Could not connect to Redis');
  },
  SLOW_MS,
);

itInRelease(
  'long tests count as harmed, and fail no cell',
  () => {
    const { said, statesOf } = project(`for i in $$(seq 30); do timeout 1 ${ASK}; sleep 1; done`);
    expect(said).toMatch(/take 3\ds\. A fault meets only a part/);
    expect(statesOf('--service db --fault freeze --fault idle')).toEqual([
      'db freeze recovered',
      'host1 idle unaffected',
    ]);
  },
  SLOW_MS,
);

test.each(sample([1, 2], [2]))(
  'on %i hosts, runs never overlap, and take no address of a service',
  (hosts) => {
    const line = 'hostname -i | grep "[.]25[0-4]"; redis-cli -h db incr n | grep -x 1; sleep 12; redis-cli -h db del n';
    const { scenario, netreel } = project(line, {}, `--hosts ${hosts}`);
    expect(scenario).toContain('test: e2e');
    expect(netreel('run netreel.yaml --json')).toContain('"verdict":"held"');
  },
  SLOW_MS,
);

test.each([
  ['echo wrong sum; exit 3', /fail with exit status 3:\n +wrong sum[^]*netreel.yaml\.[^:]*$/, true, true],
  [`${ASK} | grep -x 1`, /run only once, after each fault. When repeated/, false, true],
  [`${ASK}; sleep 90`, /run only once, after each fault. They take 9\ds/, false, true],
  [`${ASK} || true`, /exit with 0 even when all services are stopped/, false, false],
])(
  'the trial explains tests that run %s',
  (line, advice, isTraffic, isCheck) => {
    const { said, scenario } = project(line);
    expect(said).toMatch(advice);
    expect([scenario.includes('test: e2e'), scenario.includes('-T e2e')]).toEqual([isTraffic, isCheck]);
  },
  SLOW_MS,
);
