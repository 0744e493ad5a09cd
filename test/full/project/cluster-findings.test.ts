import { SECOND } from '@netreel/sim';
import { temporaryFolder } from '../../support/command.js';
import { type Files, exampleOf } from '../../support/drill/examples.js';
import { drillFolder } from './drill-folder.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();

function drill({ cell: [row, fault], services, files }: { cell: [string, string]; services?: object; files?: Files }) {
  const workload = { name: 'web', from: 'router', to: 'http://host1:8080/', via: ['host1', 'host2'],
    rate: '2/s', for: '9s' };
  const folder = new ProjectFolder(top, files ?? {
    'stack.yml': JSON.stringify({ version: '3.8', services, volumes: { data: {} } }, null, 1),
    'netreel.yaml': JSON.stringify({ hosts: 2, engine: 28, images: 'any', stack: '.', drill: {},
      steps: [{ workload }] }),
  });
  return drillFolder(folder, { services: [row], faults: [fault], withinNs: 30 * SECOND });
}

test('a volume on a file server is a doubt, not lost data', async () => {
  const files = exampleOf('moved-from-volume').failing;
  files['stack.yml'] = files['stack.yml']!
    .replace('data: {}', 'data: { driver_opts: { type: nfs, o: addr=10.0.0.9, device: ":/export" } }');
  const { findings, cells } = await drill({ files, cell: ['web', 'drain'] });
  expect(findings).toEqual([]);
  expect(cells[0]!.doubts).toContainEqual(expect.stringContaining('unless your nodes share that storage'));
});

test('one replica has a row beside that of all', async () => {
  const files = exampleOf('traffic-before-ready').failing;
  const { cells } = await drill({ files, cell: ['web', 'kill'] });
  expect(cells).toMatchObject([{ service: 'web', state: 'recovered' }, { service: 'web.1', state: 'unaffected' }]);
  expect((await drill({ files, cell: ['web.1', 'kill'] })).cells).toMatchObject([{ state: 'unaffected' }]);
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
