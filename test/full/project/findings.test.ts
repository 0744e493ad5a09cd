import { join, resolve } from 'node:path';
import { explanationLines, tableLines } from '../../../packages/interfaces/cli/src/report/drill/terminal.js';
import { temporaryFolder } from '../../support/command.js';
import { exampleOf } from '../../support/drill/examples.js';
import { expectAsSaved } from '../../support/drill/saved-drills.js';
import { itInRelease } from '../../support/extent.js';
import { drillFolder as drill } from './drill-folder.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();

const SCENARIO = `hosts: 1
engine: 28
images: any
compose: .
steps: [{ workload: { name: web, from: router, to: "http://host1:8080/", rate: 2/s, for: 30s } }]
`;

const KEYS = 'start-times: {}\ndrill: { idle: 1m }';

function projectOf({ services, files }: { services?: object; files?: object }, keys = KEYS) {
  return new ProjectFolder(top, {
    'compose.yaml': JSON.stringify({ services }, null, 1),
    ...files,
    'netreel.yaml': SCENARIO + keys,
  });
}

/** The failing project of a rule, with these services merged into it. */
function example(rule: string, services?: object) {
  const override = services && { 'compose.override.yaml': JSON.stringify({ services }) };
  return { files: { ...exampleOf(rule).failing, ...override } };
}

describe('a whole drill', () => {
  let folder: ProjectFolder;
  let report: Awaited<ReturnType<typeof drill>>;
  beforeAll(async () => {
    folder = projectOf(example('stale-address'));
    report = await drill(folder);
  });

  it('has the power loss in one row of the host', () => {
    expect(report.cells.filter(({ fault }) => fault === 'power-loss')).toMatchObject([{ service: 'host1' }]);
    expect(report.interrupted).toBe(false);
  });

  it('shows the worst variant, and has a file for each', () => {
    const { state, variants } = report.cells.find(({ service, fault }) => service === 'api' && fault === 'redeploy')!;
    expect([state, ...variants!.map((each) => each.state)]).toEqual([
      'not-recovered',
      'recovered',
      'not-recovered',
      'recovered',
    ]);
    expect(variants!.map(({ file }) => folder.read(resolve(file!)).includes('placeholder'))).toEqual([
      false,
      true,
      false,
    ]);
    expect(tableLines(report, false, Infinity).join('\n')).toContain('fails in 1 of 3');
  });

  it('names the line of the remedy', () => {
    expect(report.findings).toMatchObject([{ location: { file: expect.stringMatching(/site.conf$/), line: 2 } }]);
  });

  it('fits into 120 columns', () => {
    const lines = [...tableLines(report, false, Infinity), ...explanationLines(report)];
    expect(lines.filter((line) => line.length > 120 && !line.includes('console'))).toEqual([]);
  });

  it('gives the row of the host alone', async () => {
    const { cells } = await drill(folder, { services: ['host1'], faults: ['kill', 'restarts'] });
    expect(cells).toEqual(report.cells.filter(({ service, fault }) => service === 'host1' && fault === 'restarts'));
  });

  it('is its own baseline', async () => {
    folder.write({ 'saved.json': JSON.stringify(report) });
    const again = await drill(folder, {
      baseline: join(folder.path, 'saved.json'),
      services: ['api'],
      faults: ['redeploy', 'power-loss'],
    });
    expect(again).toMatchObject({ verdict: 'held', changes: [] });
  });
});

test('a shell that keeps the stop signal from its server gets an exec', async () => {
  const web = {
    image: 'node:26',
    ports: ['8080:80'],
    volumes: ['./app.js:/app.js'],
    command: ['sh', '-c', 'trap "echo $$HOME" EXIT; node /app.js'],
  };
  const folder = projectOf({
    services: { web },
    files: {
      'app.js': `process.on('SIGTERM', () => server.close());
    const server = require('http').createServer((_, out) => out.end()).listen(80);`,
    },
  });
  const { findings, overrideFile } = await drill(folder, { faults: ['redeploy'] });
  expect(findings).toMatchObject([{ evidence: [expect.stringContaining('is a shell')], trial: { helps: true } }]);
  expect(folder.read(resolve(overrideFile!))).toContain('trap "echo $$HOME" EXIT; exec node /app.js');
});

test('cells that continue a copy of the set-up equal those that run from the start', async () => {
  const folder = projectOf(example('stale-address'));
  const line = 'drill --service api --fault kill,redeploy,idle --within 10s --record none --no-cache --json --parallel';
  const cellsWith = async (parallel: number) => JSON.parse((await folder.netreel(`${line} ${parallel}`)).stdout).cells;
  expect(await cellsWith(1)).toEqual(await cellsWith(0));
});

itInRelease('on-failure survives a power loss, and not an orderly restart of Docker', async () => {
  const folder = projectOf({ services: { web: { image: 'nginx', restart: 'on-failure', ports: ['8080:80'] } } });
  const { findings } = await drill(folder, { faults: ['restarts', 'power-loss'] });
  expect(findings).toMatchObject([
    {
      title: expect.stringContaining('on-failure ignores an exit with status 0'),
      cells: [{ service: 'host1', fault: 'restarts' }],
      trial: { passed: 1 },
    },
  ]);
});

itInRelease('a sidecar survives a boot, and a redeploy of the owner of its network', async () => {
  const report = await drill(projectOf(example('lost-namespace')), { faults: ['redeploy', 'power-loss'] });
  expect(report.verdict).toBe('held');
});

test('a remedy names what it uncovers', async () => {
  const folder = projectOf(example('leftover-file', { web: { restart: 'no' } }));
  const { findings } = await drill(folder, { faults: ['kill'] });
  expect(findings).toMatchObject([
    { rule: 'no-restart-policy', trial: { helps: true, passed: 0, uncovered: [{ rule: 'leftover-file' }] } },
  ]);
});

itInRelease('a failure that no rule knows has the facts that are saved of it', async () => {
  const command = [
    'sh',
    '-c',
    'echo hi > /index.html; httpd; while date > /now; do sleep 1; done; killall httpd; '
      + 'echo error: giving up; sleep 1d',
  ];
  const services = { web: { image: 'busybox', ports: ['8080:80'], command } };
  const report = await drill(projectOf({ services }), { faults: ['disk'] });
  expectAsSaved('findings/unexplained', report);
  expect(report.findings[0]!.evidence).toContain('shop-web-1 logs: error: giving up');
});

test('failing DNS meets a client that keeps its connection', async () => {
  const files = exampleOf('stale-connections').mended;
  const { cells } = await drill(projectOf({ files }), { faults: ['dns'] });
  expect(cells).toMatchObject([
    { service: 'db', isNeedless: true },
    { state: 'recovered', doubts: [] },
  ]);
});

itInRelease('a client that fails over is no dead consumer', async () => {
  const command = ['sh', '-c', 'for db in db spare; do while wget -qO /job $$db; do sleep 0.2; done; done'];
  const folder = projectOf(example('dead-consumer', { spare: { image: 'nginx' }, worker: { command } }));
  expect(await drill(folder, { services: ['db'], faults: ['kill'] })).toMatchObject({ verdict: 'held', findings: [] });
});

test('a restart_policy that replaces restart is mended itself', async () => {
  const web = { restart: 'always', deploy: { restart_policy: { delay: '1s' } } };
  const { findings } = await drill(projectOf(example('no-restart-policy', { web })), { faults: ['kill'] });
  expect(findings).toMatchObject([{ rule: 'no-restart-policy', key: 'deploy', trial: { helps: true, passed: 1 } }]);
});

describe('drill.accept', () => {
  const accept = (...services: string[]) =>
    `drill: ${JSON.stringify({
      faults: ['power-loss'],
      accept: services.map((service) => ({ rule: 'no-restart-policy', service, reason: 'started by hand' })),
    })}`;

  it('keeps a finding in every report, fails nothing, and names an entry without effect', async () => {
    const folder = projectOf(example('no-restart-policy'), accept('web', 'wbe'));
    const { status, stdout } = await folder.netreel('drill --strict --parallel 0 --junit x --html h --markdown m');
    expect(stdout).toMatch(/○ web down[^]*no effect for no-restart-policy of wbe[^]*0 failed, 1 accepted/);
    expect(status).toBe(0);
    for (const text of [stdout, ...['x', 'h', 'm'].map((name) => folder.read(name))]) {
      expect(text).toContain('accepted: started by hand');
    }
    expect(folder.read('x')).toContain('<skipped message="accepted: ');
  });

  it('goes on to the variants in which another service fails', async () => {
    const folder = projectOf(example('start-race', { tool: { image: 'nginx' } }), accept('tool'));
    expect(await drill(folder)).toMatchObject({
      verdict: 'failed',
      findings: [{ rule: 'start-race' }, { service: 'tool', accepted: 'started by hand' }],
    });
  });

  it.each([
    ['rule: crash-lop, service: web, reason: known', /no rule "crash-lop".*crash-loop/],
    ['rule: crash-loop, service: web', /reason/],
  ])('refuses { %s }', async (entry, message) => {
    const folder = projectOf(example('crash-loop'), `drill: { accept: [{ ${entry} }] }`);
    await expect(drill(folder)).rejects.toThrow(message);
  });
});

test('explain describes a rule, and lists the rules', async () => {
  const folder = projectOf({});
  expect((await folder.netreel('explain restart-limit')).stdout).toMatch(
    /^restart-limit\n[^]*^ {4}\+ +restart: unless-stopped$/m,
  );
  expect((await folder.netreel('explain')).stdout).toMatch(/^crash-loop +A service fails/m);
  expect(await folder.netreel('explain ../drill')).toMatchObject({ status: 2, stdout: '' });
});
