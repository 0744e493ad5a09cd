// The quick drill: what one run settles, and what gets runs of its own.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { SECOND } from '@netreel/sim';
import { temporaryFolder } from '../../support/command.js';
import { exampleOf } from '../../support/drill/examples.js';
import { describeInRelease, itInRelease, sample } from '../../support/extent.js';
import { SHORT_WAIT, drillFolder } from './drill-folder.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();
const SCENARIO = { hosts: 1, engine: 28, images: 'any', compose: '.', drill: { remedies: false, ...SHORT_WAIT } };
const READS = { name: 'pages', from: 'router', to: 'http://host1:8080/', rate: '2/s', for: '9s' };

function project(services, steps, files = {}, keys = {}) {
  return new ProjectFolder(top, {
    ...files,
    'compose.yaml': JSON.stringify({ services, volumes: { data: {} } }),
    'netreel.yaml': JSON.stringify({ ...SCENARIO, ...keys, steps: [{ wait: '1s' }, ...steps] }),
  });
}

function shop(habits: string, web = {}) {
  const service = (role: string, ...volumes: string[]) => ({
    image: 'node:26',
    restart: 'always',
    init: true,
    command: `node /app/shop.cjs ${role}`,
    environment: { HABITS: `${habits} plain-http` },
    volumes: ['./app:/app:ro', ...volumes],
  });
  return project(
    { web: { ...service('web'), ports: ['8080:80'], ...web }, store: service('store', 'data:/data') },
    [{ workload: { ...READS, name: 'orders', rate: '1/s', requests: 'POST /items $uuid' } }],
    { 'app/shop.cjs': readFileSync(join(__dirname, 'harm/shop.cjs'), 'utf8') },
  );
}

/** A server that runs this script at each start. Its volume has a line for each start so far. */
function server(script: string, later: object[] = [], keys = {}, first: object[] = []) {
  const command = ['sh', '-c', `echo >> /data/starts; sync; ${script}; exec httpd -f -p 80 -h /etc`];
  const web = { image: 'busybox', restart: 'always', init: true, command, ports: ['8080:80'], volumes: ['data:/data'] };
  return project(
    { web },
    [...first, { workload: { ...READS, to: `${READS.to}hosts` } }, { wait: '9s' }, ...later],
    {},
    keys,
  );
}

const STARTS = '$$(wc -l < /data/starts)';
const quick = (folder: ProjectFolder, request = {}) => drillFolder(folder, { isQuick: true, ...request });
const namesOf = (cells) => cells.map(({ service, fault }) => `${service} ${fault}`);

test('a sound project shares its runs among the events, and has its writes checked in each cell', async () => {
  const folder = shop('own-pages');
  const { verdict, cells, findings, runs } = await quick(folder);
  // Its only workload writes, and so sends nothing during a stop until the third run.
  expect([verdict, findings, runs]).toEqual(['held', [], 3]);
  expect(cells.filter(({ requests }) => requests[0]!.errors + requests[0]!.hangs === 0)).toEqual([]);
  expect(namesOf(cells)).toEqual([
    'store kill',
    'store redeploy',
    'web kill',
    'web redeploy',
    'host1 restarts',
    'host1 power-loss',
  ]);
  expect(new Set(cells.map(({ verdicts }) => verdicts.writes.state))).toEqual(new Set(['held']));
  expect(cells[1]!.variants!.map(({ name }) => name)).toEqual(['moved', 'down-up']);
  expect((await folder.netreel(`run ${resolve(cells[0]!.file!)}`)).status).toBe(0);
});

test('one failure hides no other, and each has the cause of an ordinary cell', async () => {
  const { findings } = await quick(shop('no-sync', { restart: 'no' }));
  const found = findings.map(({ rule, service, cells }) => [rule, service, namesOf(cells)]);
  expect(found.sort()).toEqual([
    ['lost-write', 'store', ['host1 power-loss']],
    ['no-restart-policy', 'web', ['web kill', 'host1 restarts', 'host1 power-loss']],
  ]);
});

itInRelease('a client that gives up after a minute without its server fails the long outage', async () => {
  const program = `let isUp, lostAt;
    (function connect() {
      net.connect(6379, 'db', () => ([isUp, lostAt] = [true])).resume().on('error', () => {}).on('close', () => {
        isUp = false;
        if (Date.now() - (lostAt ??= Date.now()) < 60_000) setTimeout(connect, 500);
      });
    })();
    http.createServer((_, out) => out.writeHead(isUp ? 200 : 503).end()).listen(80)`;
  const web = { image: 'node:26', restart: 'always', init: true, ports: ['8080:80'], command: ['node', '-e', program] };
  const folder = project({ web, db: { image: 'redis:7', restart: 'always' } }, [{ workload: READS }]);
  const { verdict, findings } = await quick(folder, { faults: ['kill'] });
  expect([verdict, findings]).toMatchObject(['failed', [{ action: 'db is stopped for 3m' }]]);
});

describeInRelease('a balancer with more servers than an event has requests', () => {
  const names = [...'abcdefghi'];
  const nginx = { image: 'nginx', restart: 'always' };
  const proxy = { ...nginx, ports: ['8080:80'], depends_on: names, volumes: ['./conf:/etc/nginx/conf.d/default.conf'] };
  const upstream = names.map((name) => `server ${name};`).join(' ');
  const balancer = () =>
    project(
      { proxy, ...Object.fromEntries(names.map((name) => [name, nginx])) },
      [{ workload: { ...READS, rate: '8/s' } }],
      { conf: `upstream all { ${upstream} } server { location / { proxy_pass http://all; } }` },
    );

  test('has not fallen silent', async () => {
    expect(await quick(balancer(), { faults: ['power-loss'] })).toMatchObject({ verdict: 'held', findings: [] });
  });

  test('is found to keep the old address of a server that those requests miss', async () => {
    const { findings } = await quick(balancer(), { faults: ['redeploy'], services: ['a'] });
    expect(findings).toMatchObject([{ rule: 'stale-address', service: 'proxy', peer: 'a' }]);
  });
});

itInRelease('a server that needs many requests to recover is not taken for broken', async () => {
  // After a start on used data, every second one of its first 40 requests fails, as with a pool of stale connections.
  const program = `let stale = fs.existsSync('/data/used') ? 40 : 0;
    fs.writeFileSync('/data/used', '');
    http.createServer((_, out) => out.writeHead(stale-- > 0 && stale % 2 ? 500 : 200).end()).listen(80)`;
  const web = { image: 'node:26', restart: 'always', init: true, ports: ['8080:80'], volumes: ['data:/data'] };
  const folder = project({ web: { ...web, command: ['node', '-e', program] } }, [
    { workload: { ...READS, rate: '20/s' } },
  ]);
  const { verdict, cells } = await quick(folder, { faults: ['restarts'], withinNs: 6 * SECOND });
  expect([verdict, cells[0]!.doubts]).toEqual(['held', []]);
});

test('a slow start is no failure, and later events get more time', async () => {
  const { verdict, cells, runs } = await quick(server(`[ ${STARTS} = 1 ] || sleep 17`));
  expect(verdict).toBe('held');
  expect(cells.flatMap(({ doubts }) => doubts)).toEqual([]);
  expect(runs).toBeLessThan(9);
});

test('an outage between the requests of an event is repeated with a request in it', async () => {
  // It serves for 5 s after its stop signal, and its successor listens 2 s after its start.
  const stop = "trap 'sleep 5; exit' TERM; httpd -f -p 80 -h /etc & wait";
  const { cells, runs } = await quick(server(`[ ${STARTS} = 1 ] || sleep 2; ${stop}`), { faults: ['restarts'] });
  expect(cells).toMatchObject([{ state: 'recovered', notes: [] }]);
  expect(cells[0]!.requests[0]!.errors).toBeGreaterThan(0);
  expect(runs).toBe(3);
});

test('a pass says which service the drill has restarted beside a new container', async () => {
  const nginx = { image: 'nginx', restart: 'always' };
  const proxy = { ...nginx, ports: ['8080:80'], links: ['api'], volumes: ['./conf:/etc/nginx/conf.d/default.conf'] };
  const conf = 'server { location / { proxy_pass http://api; } }';
  const folder = project({ proxy, api: nginx }, [{ workload: READS }], { conf });
  const { verdict, cells } = await quick(folder, { faults: ['redeploy'], services: ['api'] });
  expect(verdict).toBe('held');
  expect(cells[0]!.notes).toEqual([expect.stringMatching(/restarted proxy too, .* `links`\. The pass may rest on/)]);
});

test('an event that fails only after others is reported with them', async () => {
  const { findings } = await quick(server(`[ ${STARTS} -lt 4 ] || exit 1`), {
    faults: ['restarts', 'power-loss', 'kill'],
  });
  expect(findings).toMatchObject([{ service: 'web', cells: [{ fault: 'kill' }] }]);
  expect(findings[0]!.action).toMatch(/^Docker on host1 .*; then the power .*; then web crashes$/);
});

itInRelease('an event that is slow alone is still tried after the others', async () => {
  // The power loss is the second event. Its start takes 17 s alone, and never ends after a clean stop.
  const script = `[ ${STARTS} = 1 ] || [ -e /data/clean ] || sleep 17; [ ${STARTS} -lt 3 ] || exit 1`;
  const folder = server(`${script}; trap 'touch /data/clean; sync; exit' TERM; httpd -f -p 80 -h /etc & wait`);
  const { findings } = await quick(folder, { faults: ['restarts', 'power-loss'] });
  expect(findings).toMatchObject([{ service: 'web', cells: [{ fault: 'power-loss' }] }]);
  expect(findings[0]!.action).toMatch(/^Docker on host1 .*; then the power /);
});

test('a failed step of the scenario is traced to its event', async () => {
  const [first, later] = ['touch /token && sync', 'cat /token'].map((line) => [
    { host1: `docker compose exec web ${line}` },
  ]);
  const { cells } = await quick(server('true', later, {}, first));
  expect(namesOf(cells.filter(({ verdicts }) => verdicts.steps.state === 'failed'))).toEqual(['web redeploy']);
});

itInRelease('a share of answers needs all requests, so each event runs alone', async () => {
  const { verdict, notes } = await quick(server('true', [], { availability: [{ of: 'pages', atLeast: '50%' }] }));
  expect(verdict).toBe('held');
  expect(notes).toContainEqual(expect.stringContaining('each event has a run of its own'));
});

test.each(
  sample(
    [
      ['stale-address', 'redeploy'],
      ['task-not-replaced', 'kill,partition'],
      ['group-not-formed', 'restarts,lost'],
    ],
    ['stale-address'],
  ),
)('it finds %s among %s', async (rule, faults) => {
  const { findings } = await quick(new ProjectFolder(top, exampleOf(rule).failing), { faults: faults.split(',') });
  expect(findings.map((each) => each.rule)).toContain(rule);
});

test('the command says what only the whole drill tries', async () => {
  const { status, stdout } = await server('true').netreel('drill --quick --record none --parallel 0');
  expect(status).toBe(0);
  expect(stdout).toMatch(/Only the whole drill tries freeze, partition,.*idle/);
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(16);
});

test('a column without an everyday event is refused', async () => {
  await expect(quick(server('true'), { faults: ['dns'] })).rejects.toThrow('--quick does not try dns');
});

it('tries the fix of a warning only if it fails the drill', async () => {
  const web = { image: 'busybox', restart: 'always', command: 'httpd -f -p 80 -h /etc', ports: ['8080:80'] };
  const folder = project({ web }, [{ workload: { ...READS, to: `${READS.to}hosts` } }], {}, { drill: {} });
  const line = 'drill --quick --fault redeploy --record none --parallel 0 --json';
  const findingsOf = async (more: string) => JSON.parse((await folder.netreel(line + more)).stdout).findings;
  const [lenient] = await findingsOf('');
  expect([lenient.rule, lenient.trial]).toEqual(['ignored-stop', undefined]);
  expect(await findingsOf(' --strict')).toMatchObject([{ rule: 'ignored-stop', trial: { helps: true } }]);
}, 120_000);
