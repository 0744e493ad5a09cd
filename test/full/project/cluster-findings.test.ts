import { join } from 'node:path';
import { localPool } from '@netreel/explore';
import { pathsOf } from '@netreel/lab';
import { drillProject } from '@netreel/project';
import { MILLISECOND, SECOND } from '@netreel/sim';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { CLUSTER_CASES, type ClusterCase } from './cluster-cases.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();

async function drill({ cell: [row, fault], services, keys }: Omit<ClusterCase, 'finding'>, volume = {}) {
  const workload = { name: 'web', from: 'router', to: 'http://host1:8080/', via: ['host1', 'host2'],
    rate: '2/s', for: '9s' };
  const { path, env } = new ProjectFolder(top, {
    'stack.yml': JSON.stringify({ version: '3.8', services, volumes: { data: volume } }, null, 1),
    'netreel.yaml': JSON.stringify({ hosts: 2, engine: 28, images: 'any', stack: '.', drill: { idle: '16m' }, ...keys,
      steps: [{ workload }] }),
  });
  const request = { file: join(path, 'netreel.yaml'), services: [row], faults: [fault],
    lastingNs: 3 * SECOND, withinNs: 30 * SECOND, delayNs: 100 * MILLISECOND };
  const context = { paths: pathsOf(ROOT, env), notice: () => {} };
  return (await drillProject(context, request, { isRemote: false, openPool: localPool })).report;
}

test.each(Object.entries(CLUSTER_CASES))('%s is found, and not in the mended twin', async (rule, given) => {
  const { finding: [service, evidence], mended } = given;
  const { findings } = await drill(given);
  expect(findings).toMatchObject([{ rule, service }]);
  expect(findings[0]!.evidence.join('\n')).toContain(evidence);
  if (mended === undefined) {
    expect(findings[0]!.trial).toEqual({ helps: true, passed: 1, uncovered: [] });
    return;
  }
  const twin = { ...given, services: { ...given.services, ...mended.services },
    keys: { ...given.keys, ...mended.keys } };
  expect(await drill(twin)).toMatchObject({ verdict: 'held', findings: [] });
});

test('a volume on a file server is a doubt, not lost data', async () => {
  const { findings, cells } = await drill({ ...CLUSTER_CASES['moved-from-volume']!, cell: ['web', 'drain'] },
    { driver_opts: { type: 'nfs', o: 'addr=10.0.0.9', device: ':/export' } });
  expect(findings).toEqual([]);
  expect(cells[0]!.doubts).toContainEqual(expect.stringContaining('unless your nodes share that storage'));
});

test('one replica has a row beside that of all', async () => {
  const { cells } = await drill({ ...CLUSTER_CASES['traffic-before-ready']!, cell: ['web', 'kill'] });
  expect(cells).toMatchObject([{ service: 'web', state: 'recovered' }, { service: 'web.1', state: 'unaffected' }]);
});

test('an update loses long requests unless the server finishes them', async () => {
  const update = (onSignal: string) => drill({ cell: ['web', 'redeploy'], services: { web: {
    image: 'node:22', ports: ['8080:80'], deploy: { replicas: 2 },
    healthcheck: { test: 'curl -fs localhost', interval: '1s' },
    command: ['node', '-e', `const server = http.createServer((_, out) => out.end()).listen(80);
      process.on('SIGTERM', () => ${onSignal});`] } } });
  expect((await update('process.exit()')).findings)
    .toMatchObject([{ rule: 'cut-requests', action: expect.stringContaining('requests that take 4s') }]);
  const { findings, cells: [cell] } = await update('server.close()');
  expect(findings).toEqual([]);
  expect(cell).toMatchObject({ state: 'unaffected', doubts: [],
    variants: ['', 'long', 'kept-alive', 'broken'].map((name) => ({ name, state: 'unaffected' })) });
});

test('on-failure replaces a task that a restart of Docker has stopped', async () => {
  const web = { image: 'nginx', ports: ['8080:80'],
    deploy: { mode: 'global', restart_policy: { condition: 'on-failure' } } };
  expect(await drill({ cell: ['web', 'restarts'], services: { web } }))
    .toMatchObject({ verdict: 'held', findings: [] });
});

test('a broken update that continues ends with its rollback by hand', async () => {
  const web = { image: 'nginx', ports: ['8080:80'], healthcheck: { test: 'curl -fs localhost', interval: '1s' },
    deploy: { replicas: 2, update_config: { failure_action: 'continue', order: 'start-first' } } };
  const { cells: [cell] } = await drill({ cell: ['web', 'redeploy'], services: { web } });
  expect(cell!.variants!.find(({ name }) => name === 'broken')!.state).toMatch(/^(unaffected|recovered)$/);
});

test('a task that has completed once does not excuse its failing successors', async () => {
  const withJob = (script: string) => drill({ cell: ['job', 'kill'], services: {
    web: { image: 'nginx', ports: ['8080:80'] },
    job: { image: 'busybox', command: ['sh', '-c', script], volumes: ['data:/data'],
      deploy: { placement: { constraints: ['node.hostname == host1'] } } } } });
  await expect(withJob('sleep 2; mkdir /data/once')).rejects.toThrow(/not healthy even without a fault:\n {2}job /);
});
