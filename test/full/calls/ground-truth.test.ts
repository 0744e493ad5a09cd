// Calls and timelines beside what two applications know of themselves.

import { routeOf } from '@netreel/host';
import { describeWait, readLoad, waitsOf } from '@netreel/views';
import { temporaryFolder } from '../../support/command.js';
import { IS_EXHAUSTIVE, itInRelease, sample } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { type Plant, clinic, shop, watched } from './applications.js';

const folder = temporaryFolder();
const MS = 1e6;
const sorted = (numbers: number[]) => numbers.sort((a, b) => a - b);

beforeEach(async () => {
  process.env['NETREEL_IMAGE_STORE'] = await testImageStore('python');
});

describe.each([
  ['shop', shop, 'api', 'pricing', 0.001],
  // A real program's clock leads the lab's, and its calls of the system take time.
  ['clinic', clinic, 'desk', 'records', 0.6],
])('in the %s', (_, application, caller, server, toleranceMs) => {
  it('counts, results and latencies are those that the caller has logged, under faults of HTTP and loss', async () => {
    const fault = { http: 503, share: '20%', container: server, request: 'GET /*', loss: '3%' };
    const measure = {
      sent: { calls: { from: caller, to: server }, take: 'sent' },
      failures: { calls: { to: server, request: 'GET' }, take: 'failures' },
      slowest: { calls: { from: caller, to: server }, take: 'max' },
    };
    const { calls, logged, outcome } = await watched(folder, application({ fault, keys: { measure } }));
    const own = calls.filter(({ from }) => from.name === caller);
    const names = own.map((call) => `${routeOf(call)} ${call.result}`);
    expect(names.toSorted()).toEqual(logged.map(([route, , result]) => `${route} ${result}`).sort());
    const latencies = sorted(own.map(({ startedAt, endedAt }) => (endedAt - startedAt) / MS));
    const errors = sorted(logged.map(([, ms]) => ms)).map((ms, place) => Math.abs(ms - latencies[place]!));
    expect(Math.max(...errors)).toBeLessThan(toleranceMs);

    const served = logged.filter(([route]) => /prices|records/.test(route));
    const answered = served.filter(([, , result]) => result === '200');
    expect([answered.length < served.length, answered.length > served.length / 2]).toEqual([true, true]);
    expect(outcome.measures!.map(({ value }) => value)).toEqual([
      served.length,
      served.length - answered.length,
      expect.closeTo(Math.max(...answered.map(([, ms]) => ms)) / 1000, 2.8),
    ]);
  });
});

it('the calls to a stopped container fail under its name, whichever name the caller uses', async () => {
  const ask = (name: string) => ({ host1: `docker exec client wget -T 1 -qO- http://${name}/; true` });
  const steps = [
    { host1: 'docker network create net' },
    { host1: 'docker run -d --name pricing --network net --network-alias prices nginx' },
    { host1: 'docker run -d --name client --network net busybox sleep 99' },
    ...[
      ask('172.18.0.2:81'),
      ask('prices:81'),
      ask('prices'),
      { fault: { freeze: 'pricing', for: '2s' } },
      ask('prices'),
    ],
    ...[{ wait: '2s' }, { host1: 'docker stop pricing' }, ask('prices'), { host1: 'echo []' }],
  ];
  const { calls } = await watched(folder, { hosts: 1, steps });
  expect(calls.map((call) => `${call.to.name} ${routeOf(call)}: ${call.result}`)).toEqual([
    'pricing connect: refused',
    'pricing connect: refused',
    'pricing GET /: 200',
    'pricing GET /: no answer',
    'pricing lookup: no such name',
  ]);
});

it('the open calls of a host fail at the moment when it loses its power', async () => {
  const steps = [
    { host1: 'docker run -d --name pricing -p 80:80 nginx' },
    { host2: 'docker run -d --name client busybox sh -c "sleep 2; wget -qO- http://host1/"' },
    { fault: { freeze: 'pricing' } },
    { wait: '3s' },
    { fault: { 'power-loss': 'host2', 'for': '20s' } },
    { wait: '30s' },
    { host1: 'echo []' },
  ];
  const { calls } = await watched(folder, { hosts: 2, steps });
  expect(calls.map((call) => [routeOf(call), call.result, call.endedAt - call.startedAt < 2000 * MS])).toEqual([
    ['GET /', 'no answer', true],
  ]);
});

itInRelease("the calls of a real PostgreSQL are pgbench's statements, in each of its protocols", async () => {
  process.env['NETREEL_IMAGE_STORE'] = await testImageStore('postgres');
  const client = (words: string) => ({
    host2: `docker run --rm -v /a.sql:/a.sql -e PGHOST=host1 -e PGUSER=postgres test/postgres ${words}`,
  });
  const script = ['\\set n random(1, 9)', 'BEGIN;', "SELECT repeat('x', 30000 * :n);", 'COMMIT;'];
  const steps = [
    { host1: 'docker run -d --name db -p 5432:5432 test/postgres' },
    { wait: '2s' },
    ...['simple', 'extended', 'prepared'].map((mode) => client(`pgbench -n -f /a.sql -t 5 -M ${mode}`)),
    { ...client('psql -c "select 1 / 0"'), expect: { exit: 1 } },
    { host1: 'echo []' },
  ];
  const { calls } = await watched(folder, { hosts: 2, images: 'real', files: { '/a.sql': script.join('\n') }, steps });
  const counts = Map.groupBy(calls, (call) => `${routeOf(call)} ${call.result}`);
  expect(Object.fromEntries(counts.entries().map(([name, some]) => [name, some.length]))).toEqual({
    'LOGIN ok': 7,
    'BEGIN ok': 15,
    'SELECT repeat(?, ? * ?) ok': 5,
    'SELECT repeat(?, ? * $1) ok': 10,
    'COMMIT ok': 15,
    'PREPARE BEGIN ok': 1,
    'PREPARE SELECT repeat(?, ? * $1) ok': 1,
    'PREPARE COMMIT ok': 1,
    'SELECT ? / ? error': 1,
  });
});

const pause = (ms: number) => `-e PAUSE_MS=${ms}`;
const lost = (container: string, keys: object) => ({ loss: '20%', container, protocol: 'tcp', ...keys });
type Case = [wait: string, application: typeof shop, plant: Plant];
const PLANTED: Case[] = [
  ['a timer in pricing', shop, { options: { pricing: pause(300) } }],
  ['a free connection from api to pricing', shop, { options: { api: '-e POOL=2', pricing: pause(70) } }],
  ['a retransmission from api to pricing', shop, { fault: lost('pricing', { 'direction': 'in', 'larger-than': 100 }) }],
  ['a timer in records', clinic, { options: { records: pause(300) } }],
  ['a timer in api', shop, { options: { api: pause(300) } }],
  ['a timer in api', shop, { options: { api: pause(300), pricing: pause(100) } }],
  ['a timer in pricing', shop, { options: { api: pause(100), pricing: pause(300) } }],
  ['a timer in api', shop, { options: { api: '-e BATCH_MS=300' } }],
  ['a timer in audit', shop, { options: { api: '-e BATCH_MS=50', audit: pause(300) } }],
  ['a queue in pricing', shop, { fault: { http: 'slow', by: '300ms', container: 'pricing', share: '10%' } }],
  ['a queue in cache', shop, { fault: { freeze: 'cache', for: '1s' } }],
  ['the wire from cache to api', shop, { fault: { delay: '300ms', container: 'cache', direction: 'out' } }],
  ['the wire from api to cache', shop, { fault: { delay: '100ms', container: 'cache', direction: 'in' } }],
  // The lost replies carry the acknowledgments, so both ends wait.
  ['a retransmission from (cache to api|api to cache)', shop, { fault: lost('cache', { direction: 'out' }) }],
  ['the handshake of web with api', shop, { fault: lost('api', { direction: 'in', opening: true }) }],
  ['the lookup of pricing by api', shop, { options: { api: '-e FRESH=1' }, fault: { dns: 'slow', by: '300ms' } }],
  ['a timer in desk', clinic, { options: { desk: pause(300), records: pause(100) } }],
  ['a queue in records', clinic, { fault: { http: 'slow', by: '300ms', container: 'records', share: '20%' } }],
  ['the handshake of desk with records', clinic, { fault: lost('records', { direction: 'in', opening: true }) }],
  ['the lookup of records by desk', clinic, { fault: { dns: 'slow', by: '300ms' } }],
];
const IN_CI = ['a free connection from api to pricing', 'a retransmission from api to pricing', 'a timer in audit'];

describe.each(IS_EXHAUSTIVE ? [1, 2] : [1])('with the seed %d', (seed) => {
  it.each(sample(PLANTED, IN_CI))('the slowest requests have waited for %s (%#)', async (wait, application, plant) => {
    const { timelines, results } = await watched(folder, application({ ...plant, keys: { seed } }));
    const slowest = timelines.filter(({ failure }) => failure === undefined);
    expect(slowest.map((timeline) => describeWait(waitsOf(timeline)[0]!))).toEqual(
      new Array(3).fill(expect.stringMatching(`^${wait}$`)),
    );

    const { requests } = results.flatMap(({ stdout }) => readLoad(stdout) ?? [])[0]!;
    const measured = sorted([...requests]).reverse();
    const sums = slowest.map((timeline) => waitsOf(timeline).reduce((sum, { ns }) => sum + ns, 0));
    expect(sums.map((ns) => Math.floor(ns / 1000))).toEqual(measured.slice(0, 3));
  });
});
