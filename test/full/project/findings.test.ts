import { join, resolve } from 'node:path';
import { localPool } from '@netreel/explore';
import { pathsOf } from '@netreel/lab';
import { type DrillRequest, drillProject } from '@netreel/project';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { explanationLines, tableLines } from '../../../packages/cli/src/report/drill/terminal.js';
import { RULES } from '../../../packages/project/src/findings/causes.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { CLUSTER_CASES } from './cluster-cases.js';
import { ProjectFolder } from './folder.js';
import { RULE_CASES, type RuleCase } from './rule-cases.js';

const top = temporaryFolder();

const SCENARIO = `hosts: 1
engine: 28
images: any
compose: .
steps: [{ workload: { name: web, from: router, to: "http://host1:8080/", rate: 2/s, for: 30s } }]
`;

function projectOf({ services, top: more, files }: Partial<RuleCase>, keys = 'start-times: {}\ndrill: { idle: 1m }') {
  return new ProjectFolder(top,
    { 'compose.yaml': JSON.stringify({ services, ...more }, null, 1), 'netreel.yaml': SCENARIO + keys, ...files });
}

async function drill({ path, env }: ProjectFolder, request: Partial<DrillRequest> = {}) {
  const lines: string[] = [];
  const context = { paths: pathsOf(ROOT, env), notice: () => {}, progress: (line: string) => lines.push(line) };
  const settings = { lastingNs: 3 * SECOND, withinNs: 20 * SECOND, delayNs: 100 * MILLISECOND };
  const { report } = await drillProject(context, { ...settings, file: join(path, 'netreel.yaml'), ...request },
    { isRemote: false, openPool: localPool });
  return { ...report, lines };
}

test('every rule has a case', () => {
  expect(Object.keys({ ...RULE_CASES, ...CLUSTER_CASES }).sort()).toEqual(Object.keys(RULES).sort());
});

test.each(Object.entries(RULE_CASES))('%s is found, and not in the mended twin', async (rule, given) => {
  const { cell: [row, fault], finding: [service, evidence], mended } = given;
  const request = { services: [row], faults: [fault] };
  const { findings, verdict, overrideFile } = await drill(projectOf(given), request);
  expect(findings).toMatchObject([{ rule, service }]);
  expect(findings[0]!.evidence.join('\n')).toContain(evidence);
  expect(verdict).toBe(RULES[rule]!.severity === 'failure' ? 'failed' : 'held');

  const twin = projectOf({ ...given, ...mended, services: { ...given.services, ...mended?.services } });
  if (mended === undefined) {
    expect(findings[0]!.trial).toEqual({ helps: true, passed: 1, uncovered: [] });
    twin.write({ 'compose.override.yaml': twin.read(resolve(overrideFile!)) });
  }
  expect(await drill(twin, request)).toMatchObject({ verdict: 'held', findings: [] });
});

describe('a whole drill', () => {
  let folder: ProjectFolder;
  let report: Awaited<ReturnType<typeof drill>>;
  beforeAll(async () => {
    folder = projectOf(RULE_CASES['stale-address']!);
    report = await drill(folder);
  });

  it('has the power loss in one row of the host', () => {
    expect(report.cells.filter(({ fault }) => fault === 'power-loss')).toMatchObject([{ service: 'host1' }]);
    expect(report.interrupted).toBe(false);
  });

  it('shows the worst variant, and has a file for each', () => {
    const { state, variants } = report.cells.find(({ service, fault }) => service === 'api' && fault === 'redeploy')!;
    expect([state, ...variants!.map((each) => each.state)]).toEqual(['not-recovered', 'unaffected', 'not-recovered']);
    expect(variants!.map(({ file }) => folder.read(resolve(file!)).includes('placeholder'))).toEqual([false, true]);
    expect(tableLines(report, false, Infinity).join('\n')).toContain('fails in 1 of 2');
  });

  it('names the line of the remedy', () => {
    expect(report.findings).toMatchObject([{ location: { file: expect.stringMatching(/site.conf$/), line: 2 } }]);
  });

  it('fits into 120 columns', () => {
    const lines = [...tableLines(report, false, Infinity), ...explanationLines(report)];
    expect(lines.filter((line) => line.length > 120 && !line.includes('console'))).toEqual([]);
  });

  it('is its own baseline', async () => {
    folder.write({ 'saved.json': JSON.stringify(report) });
    const again = await drill(folder,
      { baseline: join(folder.path, 'saved.json'), services: ['api'], faults: ['redeploy', 'power-loss'] });
    expect(again).toMatchObject({ verdict: 'held', changes: [] });
  });
});

test('a shell that keeps the stop signal from its server gets an exec', async () => {
  const web = { image: 'node:22', ports: ['8080:80'], volumes: ['./app.js:/app.js'],
    command: ['sh', '-c', 'trap "echo $$HOME" EXIT; node /app.js'] };
  const folder = projectOf({ services: { web }, files: { 'app.js': `process.on('SIGTERM', () => server.close());
    const server = require('http').createServer((_, out) => out.end()).listen(80);` } });
  const { findings, overrideFile } = await drill(folder, { faults: ['redeploy'] });
  expect(findings).toMatchObject([{ evidence: [expect.stringContaining('is a shell')], trial: { helps: true } }]);
  expect(folder.read(resolve(overrideFile!))).toContain('trap "echo $$HOME" EXIT; exec node /app.js');
});

test('cells that continue a copy of the set-up equal those that run from the start', async () => {
  const folder = projectOf(RULE_CASES['stale-address']!);
  const line = 'drill --service api --fault kill,redeploy,idle --within 10s --record none --json --parallel';
  const cellsWith = async (parallel: number) => JSON.parse((await folder.netreel(`${line} ${parallel}`)).stdout).cells;
  expect(await cellsWith(1)).toEqual(await cellsWith(0));
});

test('on-failure survives a power loss, and not an orderly restart of Docker', async () => {
  const folder = projectOf({ services: { web: { image: 'nginx', restart: 'on-failure', ports: ['8080:80'] } } });
  const { findings } = await drill(folder, { faults: ['restarts', 'power-loss'] });
  expect(findings).toMatchObject([{ title: expect.stringContaining('on-failure ignores an exit with status 0'),
    cells: [{ service: 'host1', fault: 'restarts' }], trial: { passed: 1 } }]);
});

test('a sidecar survives a boot, and a redeploy of the owner of its network', async () => {
  const report = await drill(projectOf(RULE_CASES['lost-namespace']!), { faults: ['redeploy', 'power-loss'] });
  expect(report.verdict).toBe('held');
});

test('a remedy names what it uncovers', async () => {
  const services = { web: { ...RULE_CASES['leftover-file']!.services['web'], restart: 'no' } };
  const { findings } = await drill(projectOf({ services }), { faults: ['kill'] });
  expect(findings).toMatchObject([{ rule: 'no-restart-policy',
    trial: { helps: true, passed: 0, uncovered: [{ rule: 'leftover-file' }] } }]);
});

test('a failure that no rule knows has evidence and no remedy', async () => {
  const command = ['sh', '-c', 'echo hi > /index.html; httpd; while date > /now; do sleep 1; done; killall httpd; '
    + 'echo error: giving up; sleep 1d'];
  const services = { web: { image: 'busybox', ports: ['8080:80'], command } };
  const { findings } = await drill(projectOf({ services }), { faults: ['disk'] });
  expect(findings).toMatchObject([{ rule: 'unexplained', location: undefined }]);
  expect(findings[0]!.evidence).toContain('shop-web-1 logs: error: giving up');
  expect(findings[0]).not.toHaveProperty('remedy');
});

test('failing DNS meets a client that keeps its connection', async () => {
  const { services, mended } = RULE_CASES['stale-connections']!;
  const { cells } = await drill(projectOf({ services: { ...services, ...mended!.services } }), { faults: ['dns'] });
  expect(cells).toMatchObject([{ service: 'db', isNeedless: true }, { state: 'recovered', doubts: [] }]);
});

test('a client that fails over is no dead consumer', async () => {
  const { web, db, worker } = RULE_CASES['dead-consumer']!.services;
  const command = ['sh', '-c', 'for db in db spare; do while wget -qO /job $$db; do sleep 0.2; done; done'];
  const folder = projectOf({ services: { web: web!, db: db!, spare: db!, worker: { ...worker, command } } });
  expect(await drill(folder, { services: ['db'], faults: ['kill'] })).toMatchObject({ verdict: 'held', findings: [] });
});

test('a scenario without the key keeps its columns and results, and is told of the rest', async () => {
  const folder = projectOf(RULE_CASES['dead-consumer']!, '');
  const { rows, cells, verdict, lines } = await drill(folder, { services: ['db'] });
  expect(rows).toEqual([{ name: 'db', kind: 'service',
    faults: ['kill', 'freeze', 'partition', 'delay', 'dns', 'power-loss'] }]);
  expect([verdict, cells.filter(({ variants }) => variants)]).toEqual(['held', []]);
  expect(lines).toEqual([expect.stringContaining('netreel init again')]);
});
