// The column `restore` for a stack, and for a Compose project on several hosts.

import { SECOND } from '@netreel/sim';
import { temporaryFolder } from '../../support/command.js';
import { drillFolder } from './drill-folder.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();

const STORE = `http.createServer(({ method, url }, out) => {
  fs.appendFileSync('/data/items', method === 'POST' ? url + ' ' : '');
  out.end(method === 'POST' ? '' : fs.readFileSync('/data/items'));
}).listen(80);`;

const COMPOSE = { hosts: 2, compose: { placement: { web: 'host1', db: 'host2' } } };
const STACK = { hosts: 2, stack: '.' };

const archiveOf = (volume: string) => ({
  save: `docker run --rm -v ${volume}:/data busybox tar c -C /data . > /b.tar`,
  restore: 'docker run --rm -i -v shop_data:/data busybox tar x -C /data < /b.tar',
  keep: ['/b.tar'],
});

/** A stack has its db on `dbHost`, and its proxy on the other host. */
async function restore(head: object, backup: object, dbHost = 'host2') {
  const on = (relation: string) => ({ placement: { constraints: [`node.hostname ${relation} ${dbHost}`] } });
  const placed = (relation: string) => ('stack' in head ? { deploy: on(relation) } : { restart: 'always' });
  const db = { image: 'node:22', init: true, volumes: ['data:/data'], command: ['node', '-e', STORE], ...placed('==') };
  const volumes = ['./proxy.conf:/etc/nginx/conf.d/default.conf:ro'];
  const web = { image: 'nginx', ports: ['8080:80'], depends_on: ['db'], volumes, ...placed('!=') };
  const requests = 'POST /items?text=$uuid';
  const steps = [
    { workload: { name: 'web', from: 'router', to: 'http://host1:8080/', rate: '1/s', for: '9s', requests } },
  ];
  const folder = new ProjectFolder(top, {
    'proxy.conf': 'server { location / { proxy_pass http://db; } }',
    'compose.yaml': JSON.stringify({ services: { web, db }, volumes: { data: null } }),
    'netreel.yaml': JSON.stringify({ defaults: 3, engine: 28, images: 'any', ...head, drill: { backup }, steps }),
  });
  const report = await drillFolder(folder, { faults: ['restore'], withinNs: 15 * SECOND });
  return { ...report, states: report.cells.map(({ service, state }) => `${service} ${state}`) };
}

it.each([
  ['Compose', COMPOSE, 'host2', ['host1 skipped', 'host2 recovered']],
  ['a manager', STACK, 'host1', ['host1 recovered', 'host2 skipped']],
  ['a worker', STACK, 'host2', ['host1 skipped', 'host2 recovered']],
])('a backup restores on %s, and the host without data is left out', async (_, head, host, states) => {
  const report = await restore(head, archiveOf('shop_data'), host);
  expect(report).toMatchObject({ verdict: 'held', findings: [], states });
  expect(report.cells.find(({ service }) => service === host)!.verdicts.writes.state).toBe('held');
  expect(report.cells.find(({ service }) => service !== host)!.isNeedless).toBe(true);
});

it.each([
  ['Compose', COMPOSE, 'host2'],
  ['a manager', STACK, 'host1'],
])('the archive of a wrong volume is found on %s', async (_, head, host) => {
  const { findings } = await restore(head, archiveOf('data'), host);
  expect(findings).toMatchObject([{ rule: 'incomplete-backup', service: 'db' }]);
});

it.each([
  ['a worker cannot hold them back', STACK, archiveOf('data')],
  [
    'host2 has data that no other host has',
    COMPOSE,
    { ...archiveOf('shop_data'), save: 'docker compose exec web true' },
  ],
])('there is no verdict if %s', async (words, head, backup) => {
  const { verdict, cells } = await restore(head, backup);
  expect(verdict).toBe('failed');
  expect(cells[1]).toMatchObject({ state: 'unfinished', problems: [expect.stringContaining(words)] });
});
