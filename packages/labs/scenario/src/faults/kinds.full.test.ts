import { isAboutTraffic } from '@netreel/host';
import { readHistoryText } from '@netreel/network-history';
import { drawSchedule, writtenSchedule } from '@netreel/schedules';
import { parse } from 'yaml';
import { readBudget } from '../search/explore-budget.js';
import { FAULT_PATTERNS, FAULT_TABLE } from './kinds.js';
import { faultError, rulesOf } from './rules.js';
import { faultShape } from './shape.js';
import { ScenarioText } from '../source/position.js';
import { knownOf } from '../read.js';

const home = { name: 'home', hosts: ['host1'], hasNat: true, isGuarded: true };
const underlay = { sites: [home], interfaces: ['eth0'], taken: [] };
const historyOf = () => readHistoryText('time,rtt\n0,20ms');
const known = { ...knownOf(['host1', 'host2', 'host3', 'host4']), outside: ['api.test'], underlay, historyOf };
const written = (text: string) => faultShape.parse(parse(`{ ${text} }`));

it.each(Object.entries(FAULT_TABLE))('the example of %s is valid, and nodes agree on its scope', (name, row) => {
  const fault = written(`${name}: ${row.example}${row.needsContainer ? ', container: web' : ''}`);
  expect(faultError(fault, known)).toBeUndefined();
  expect([...new Set(rulesOf(fault, 'f', known).map(isAboutTraffic))]).toEqual([
    ['underlay', 'traffic', 'veth'].includes(row.scope),
  ]);
});

it('orders the rules of a combined fault by scope, then by container, then by kind', () => {
  const fault = written('dns: slow, pause: host3, delay: 1s, loss: 1%, container: [a, b], partition: [host1, host2]');
  expect(rulesOf(fault, 'f', known).map(({ id }) => id)).toEqual([
    'f/0-1',
    'f/1-0',
    'f/loss',
    'f/delay',
    'f/loss-2',
    'f/delay-2',
    'f/pause',
    'f/dns',
  ]);
});

it.each([
  ['slice: 1', 'slice needs container, such as container: web'],
  [
    'http: 503, container: web, request: /a?b=1',
    'expected a method, a path without a query, or both, such as GET /prices/*',
  ],
  ['http: 503, container: web, by: 1s', 'by belongs to http: slow'],
  ['http: slow, container: web, share: 5%, chance: 5%', 'chance and share mean the same; remove one'],
  ['slow: web, port: 80', 'port has no effect on slow'],
  ['disk: full, by: 1s', 'by has no effect on disk: full'],
  ['power-loss: host1, after-file-calls: 2', 'with power-loss, container says whose file calls count'],
  ['kill: web, unsynced: lost', 'unsynced belongs to power-loss'],
  ['isolate: a, from: b, loss: 1%', 'loss cannot be combined with isolate and from; write two faults'],
  ['ring: [host1, host2, host3]', 'a ring needs 4 hosts or more, not 3; of three, cut two apart by partition'],
  ['ring: [hosts, host2]', 'host2 is in the ring twice'],
  ['kill: db, path: /data', 'path belongs to bitflip or truncate'],
  ['kill: db:leader', 'only a step of a scenario can hit a leader; name its container or host'],
])('{ %s } is refused', (text, problem) => {
  expect(faultError(written(text), known)?.problem).toBe(problem);
});

it.each([4, 5, 6, 7, 8, 9])('each host of a ring of %i sees a majority of its own, and is seen by it', (count) => {
  const hosts = Array.from({ length: count }, (_, place) => `host${place + 1}`);
  const rules = rulesOf(written(`ring: [${hosts.join()}]`), 'f', knownOf([...hosts, 'client']));
  const seen = rules.map(({ to }) => hosts.filter((host) => !to.includes(host)));
  expect(rules.flatMap(({ from }) => from)).toEqual(hosts);
  expect(rules.flatMap(({ to }) => to)).not.toContain('client');
  expect(new Set(seen.map(String)).size).toBe(count);
  seen.forEach((own, place) => {
    expect(2 * own.length).toBeGreaterThan(count);
    expect(hosts.filter((_, other) => seen[other]!.includes(hosts[place]!))).toEqual(own);
  });
});

describe('the faults that a search draws', () => {
  function drawn(hosts: number, keys = ''): { readonly [key: string]: string[] }[] {
    const text = `hosts: ${hosts}\nexplore: { faults: 10, operations: [], ${keys} }\n`;
    const budget = readBudget(new ScenarioText('drawn.yaml', text), [0, 30e9]);
    return Array.from({ length: 20 }, (_, seed) => writtenSchedule(drawSchedule(budget, seed)))
      .flat()
      .map(({ fault }) => fault as Record<string, string[]>);
  }

  it.each(Object.entries(FAULT_TABLE).flatMap(([kind, row]) => (row.drawn ?? []).map(({ name }) => [name, kind])))(
    '%s is a valid fault of the kind %s',
    (name, kind) => {
      for (const fault of drawn(4, `kinds: [${name}]`)) {
        expect(fault).toHaveProperty(kind);
        expect(faultError(faultShape.parse(fault), known)).toBeUndefined();
      }
    },
  );

  it('have ranks without gaps or twins', () => {
    const forPrograms = Object.values(FAULT_TABLE).flatMap(({ drawnForPrograms = [] }) => drawnForPrograms);
    for (const rows of [FAULT_PATTERNS, forPrograms]) {
      expect(rows.map(({ rank }) => rank).sort((a, b) => a - b)).toEqual(rows.map((_, place) => place + 1));
    }
  });

  it('need no second host in a lab of one', () => {
    const faults = JSON.stringify(drawn(1));
    expect(faults).toContain('power-loss');
    expect(faults).not.toMatch(/partition|TableSyncAsked|null|host2/);
  });

  it('cut the only allowed victim off from the others', () => {
    for (const { partition, to } of drawn(3, 'kinds: [partition, one-way], hosts: host2')) {
      if (partition === undefined) expect(['host1', 'host3']).toContain(to![0]);
      else expect(partition.map((side) => side.length).sort()).toEqual([1, 2]);
    }
  });
});
