import type { FaultRule } from '@netreel/host';
import { EFFECTS, faultShape, historyLookup, knownOf, rulesOf } from '@netreel/scenario';
import { writtenFaults } from './written-fault.js';

const FAULTS = [
  { 'nat-flush': 'home' },
  { 'nat-address': { home: '198.51.100.99' } },
  { loss: '1%', interface: 'eth1' },
  { partition: [['a'], ['b', 'c'], ['router']], port: 7946, protocol: 'udp' },
  { drop: 3, kind: 'endpoint sent', about: 'web', plane: 'control' },
  { reject: 'all', opening: true, address: '10.0.0.0/8', chance: '12.5%' },
  { loss: '0.5%', delay: '20ms', jitter: '1ms', distribution: 'pareto', correlation: '25%', from: 'a', to: 'b' },
  { bursts: { begin: '1%', end: '30%' }, container: ['x', 'y'], direction: 'in', network: 'front' },
  {
    'duplicate': '5%',
    'after': '1ms',
    'reorder': '7%',
    'corrupt': '1%',
    'bytes': 2,
    'larger-than': 99,
    'smaller-than': 999,
  },
  { bandwidth: '1500kbit', queue: 5, mtu: 1300, icmp: true },
  ...['servfail', 'nxdomain', 'silent', 'slow', 'stale', 'partial'].map((dns) => ({
    dns,
    about: 'web',
    container: 'x',
  })),
  { 'power-loss': 'a', 'pause': 'hosts', 'kill-engine': 'b', 'clock': '110%', 'neighbours': 4, 'exhaust': 'ports' },
  {
    'kill': ['x', 'y'],
    'freeze': 'z',
    'every': '2s',
    'link-down': 'eth0',
    'exhaust': 'addresses',
    'network': 'n',
    'from': 'c',
  },
  { isolate: ['x', 'y'], from: ['y', 'z'], direction: 'out', port: 80, network: 'front' },
  {
    'isolate': 'x',
    'restart': 'y',
    'kill': 'z',
    'power-loss': 'hosts',
    'kill-engine': 'a',
    'restore': true,
    'date': '-1m',
  },
  { 'power-loss': 'a', 'unsynced': 'torn' },
  { 'power-loss': 'a', 'kill': 'x', 'container': 'y', 'after-file-calls': 3, 'unsynced': 'lost', 'restore': true },
  { http: 503, container: ['x', 'y'], port: 80, request: 'GET /prices/*', share: '20%', times: 3 },
  { http: 'slow', by: '1s', container: 'x' },
  { reset: 'x', every: '1s', slice: 1, join: '50ms', container: ['x', 'y'], port: 80 },
  { cut: 100, container: 'x', direction: 'in', times: 1 },
  { outside: 'slow', by: '1s', chance: '10%' },
  { outside: 503, about: 'a.test', times: 2 },
  { slow: 'x', disk: 'slow', by: '2s' },
  { disk: 'full', container: 'x' },
  { stall: 'x', by: '20ms' },
  { surge: 'x', clients: 2, operations: 9, every: '1ms', keys: 1 },
  { 'subscribe': 'x', 'readers': ['slow'], 'deletes': '50%', 'trim-every': 'never' },
  { 'reshape': 'x', 'weights': { read: 0 }, 'keys': 2, 'size': 0, 'statement-pause': '5ms', 'trim-all': true },
  { maintain: 'x', operations: 9, every: '1ms' },
  { 'slow-start': 'x', 'by': '3s' },
  { ring: ['b', 'a', 'd', 'c'], plane: 'data' },
  { 'break-balancer': ['a', 'b'] },
  { 'reload-firewalld': 'a' },
  { strobe: '-2s', period: '5ms', from: 'a' },
  { bitflip: ['x', 'y'], bits: 3, truncate: 'x', path: '/data/*.log', bytes: 9 },
  { bitflip: 'x', truncate: 'x' },
  { 'start-order': ['y', 'x'] },
  { delay: '5ms', from: 'x', to: ['y', 'z'] },
  { loss: '5%', from: 'x', to: 'y' },
  { delay: '5ms', between: ['a', ['b', 'c']] },
  { loss: '5%', between: ['x', 'y'] },
  { replay: 'time,rtt,loss\n0,20ms,0\n2s,1s,5%', from: 'a', to: ['b', 'c'] },
  { replay: 'time,rate\n0,1Mbit\n2s,0', from: 'x', to: 'y', queue: 5 },
  { replay: 'time,host,container,state\n0,a,,down\n1s,,x,killed\n3s,a,,up\n3s,,x,up' },
];

const known = {
  ...knownOf(['a', 'b', 'c', 'd']),
  mayBeContainer: () => true,
  historyOf: historyLookup(() => undefined),
};
const rulesFor = (fault: object): FaultRule[] => rulesOf(faultShape.parse(fault), 'f', known);
const unnamed = (rules: readonly FaultRule[]): FaultRule[] => rules.map((rule) => ({ ...rule, id: '' }));

it.each(FAULTS)('%j is written so that it comes to the same rules', (fault) => {
  const rules = rulesFor(fault);
  expect(unnamed(writtenFaults(rules, {}).flatMap(rulesFor))).toEqual(unnamed(rules));
});

it('a replay whose series stands in the lab is written with it', () => {
  const rules = rulesFor({ replay: 'time,delay\n0,20ms\n2s,1s', from: 'a', to: 'b' });
  const stored = rules.map((rule) => ({ ...rule, effect: { ...rule.effect, series: 'key' } }));
  const { effect } = rules[0]!;
  if (!('series' in effect)) throw new Error(`${effect.kind} has no series`);
  expect(writtenFaults(stored, { histories: { key: effect.series } })).toEqual(writtenFaults(rules, {}));
});

it('these cover every kind of fault', () => {
  expect(FAULTS.flatMap(Object.keys)).toEqual(expect.arrayContaining([...EFFECTS]));
});
