import { SECOND } from '@netreel/sim';
import { judgeRun } from '../judge/cell.js';
import { type History, container, factsOf, requests } from '../judge/testing.js';
import { thinnedTooEarly } from '../plan/shortcuts.js';
import { headlineOf } from '../report/words.js';

const CALM = '....................';
const reach = { reached: ['web', 'db'], written: [], stored: [], cost: 0 };
const down = (service: string, port: number, from: number, until: number) => ({
  downtimes: [{ service, port, from: from * SECOND, until: until * SECOND }],
});
const cellOf = (run: History['run'], usual: History['usual'] = {}) => {
  const connections = [{ client: 'web', server: 'db', port: 5432 }];
  const workloads = [{ ...requests(CALM), reach }];
  const activity = [{ host: 'host1', container: 'db', hasPackets: true, hasLookups: false }];
  return judgeRun(factsOf({ usual: { connections, workloads, activity, ...usual }, run: { ...run } })).cell;
};

it.each([
  ['the server, between two requests', down('web', 80, 11.2, 11.8), 'back in 1.8s'],
  ['its database, between two requests', down('db', 5432, 11.2, 11.8), 'back in 1.8s'],
  ['its database, with a request only at the end', down('db', 5432, 11.2, 12.1), 'back in 2.1s'],
  ['a database without which a request succeeds', down('db', 5432, 10.9, 12.5), 'no errors'],
  ['a port that no request needs', down('web', 9090, 11.2, 11.8), 'no errors'],
  ['a service that no request reaches', down('mail', 25, 11.2, 11.8), 'no errors'],
])('a downtime of %s', (_, run, headline) => {
  expect(headlineOf(cellOf(run))).toBe(headline);
});

it('a cell says that no request has met a downtime', () => {
  expect(cellOf(down('web', 80, 11.2, 11.8)).notes).toEqual([
    'web did not listen at port 80 for 0.6s; a request early in that time might have failed',
  ]);
  const workloads = [requests('...........e........')];
  expect(cellOf({ ...down('web', 80, 11.2, 11.8), workloads }).notes).toEqual([]);
});

it.each([
  ['a published port', 'web', 80, [{ port: 80, protocol: 'tcp', hostAddress: '0.0.0.0', hostPort: 8080 }]],
  ["the host's network", 'host1', 8080, []],
])('a workload needs the server behind %s', (_, service, port, ports) => {
  const containers = [container('web', { ports }), container('db')];
  const workloads = [requests(CALM, { target: 'http://host1:8080/' })];
  expect(cellOf(down(service, port, 11.2, 11.8), { containers, workloads }).state).toBe('recovered');
});

it.each([
  [11, true],
  [12, false],
])('requests that thin out at second %d do so too early for a downtime: %s', (second, isEarly) => {
  const workloads = [requests(CALM, { thinnedAt: second * SECOND })];
  expect(thinnedTooEarly(factsOf({ run: { ...down('web', 80, 11.2, 11.8), workloads } }).run)).toBe(isEarly);
});
