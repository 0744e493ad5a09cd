// The fault `replay`, as programs in a lab see it.

import { readScenario } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import { scenarioOf, tracedLab } from '../reach/traced-lab.js';

const INCIDENT = 'time,rtt,loss\n0,20ms,0\n2s,200ms,0\n4s,200ms,100%\n6s,40ms,0\n8s,40ms,0';
const PING = 'ping -c 12 192.168.65.12; true';
/** The first ping also waits for ARP. */
const WARM_UP = 'ping -c 1 192.168.65.12';

const replay = (history: string, keys = 'from: host1, to: host2'): string =>
  `fault: { replay: ${JSON.stringify(history)}, ${keys} }`;
const labOf = (lines: string[], head = 'hosts: 3') => tracedLab(scenarioOf(head, lines));

/** In whole milliseconds, with null for a probe without an answer. */
function roundTrips(lines: string[], head?: string): (number | null)[] {
  const { stdout } = labOf(lines, head).results.find(({ index }) => index === lines.length - 1)!;
  const answers = new Map(
    [...stdout.matchAll(/seq=(\d+).*time=(\d+)/g)].map(([, seq, ms]) => [Number(seq), Number(ms)]),
  );
  return Array.from(
    { length: Number(/(\d+) packets transmitted/.exec(stdout)![1]) },
    (_, seq) => answers.get(seq) ?? null,
  );
}

it('plays from its step on, in both directions, and ends with its history', () => {
  const played = [20, 20, 200, 200, null, null, 40, 40, 40, 40, 0, 0];
  expect(roundTrips([WARM_UP, 'wait: 9s', replay(INCIDENT), PING])).toEqual(played);
  expect(roundTrips([WARM_UP, replay(INCIDENT, 'from: host2, to: host1'), PING])).toEqual(played);
});

it('offset and for choose a part', () => {
  const lines = [WARM_UP, replay(INCIDENT, 'from: host1, offset: 3s, for: 4s'), 'ping -c 5 192.168.65.12; true'];
  expect(roundTrips(lines)).toEqual([200, null, null, 40, 0]);
});

it.each(['from: hosts', 'from: [host1, host2], to: [host2, host3]', 'to: host1', 'id: all', 'from: [host1, host2]'])(
  'with { %s }, each way of a round trip is delayed once',
  (keys) => {
    expect(roundTrips([WARM_UP, replay(INCIDENT, keys), 'ping -c 1 192.168.65.12'])).toEqual([20]);
  },
);

it("the recorded round trip replaces the lab's, and a one-way delay only that of its direction", () => {
  const head = 'hosts: 2\nunderlay: { latency: 4ms }';
  const once = (history: string) => roundTrips([WARM_UP, replay(history), 'ping -c 1 192.168.65.12'], head);
  expect([once('time,rtt\n0,30ms'), once('time,delay\n0,30ms')]).toEqual([[30], [34]]);
});

it('a round trip loses the recorded share, and not twice as much', () => {
  const lines = [WARM_UP, replay('time,rtt,loss\n0,1ms,30%\n20s,1ms,30%'), 'ping -c 2000 -i 0.01 192.168.65.12; true'];
  expect(roundTrips(lines).filter((ms) => ms === null).length / 2000).toBeCloseTo(0.3, 1);
});

it("a host's wrong clock does not move the history", () => {
  const lines = [WARM_UP, 'fault: { clock: 200%, from: host2 }', replay(INCIDENT), 'ping -c 7 192.168.65.12; true'];
  expect(roundTrips(lines)).toEqual([20, 20, 200, 200, null, null, 40]);
});

it.each([
  ['a table', 'time,rate\n0,0\n1s,80kbit\n9s,80kbit', 1000],
  ['Mahimahi', '700\n1500\n9000', 600],
])('packets wait for the rate of %s', (_, history, ms) => {
  const [roundTrip] = roundTrips([WARM_UP, replay(history), 'ping -c 1 -s 958 192.168.65.12']);
  expect(Math.abs(roundTrip! - ms)).toBeLessThanOrEqual(1);
});

it('lies between two containers of one host, and spares a third', () => {
  const made = ['aa', 'bb', 'cc'].map((name) => `docker run -dit --name ${name} --network n busybox`);
  const lines = ['docker network create n', ...made, replay(INCIDENT, 'from: aa, to: bb')];
  const between = (from: string, to: string) => roundTrips([...lines, `docker exec ${from} ping -c 1 ${to}`]);
  expect([between('aa', 'bb'), between('bb', 'aa'), between('aa', 'cc'), between('cc', 'bb')]).toEqual([
    [20],
    [20],
    [0],
    [0],
  ]);
});

it('any fault of traffic takes containers as its ends', () => {
  const made = ['aa', 'bb', 'cc'].map((name) => `docker run -dit --name ${name} --network n busybox`);
  const after = (keys: string, to: string) =>
    roundTrips([
      'docker network create n',
      ...made,
      `fault: { delay: 7ms, ${keys} }`,
      `docker exec aa ping -c 2 ${to}`,
    ])[1];
  expect([
    after('from: aa, to: bb', 'bb'),
    after('from: aa, to: bb', 'cc'),
    after('from: aa', 'cc'),
    after('to: aa', 'bb'),
  ]).toEqual([7, 0, 7, 7]);
});

const CLUSTER = `time,from,to,rtt,host,container,state
0,eu-1,us-1,80ms
0,eu-1,host3,10ms
0,eu-1,laptop,500ms
2s,,,,us-1,,down
4s,,,,us-1,,up
20s,,,,host3,api,stopped
25s,,,,host3,api,up
40s,,,,,,end`;
const MAP = 'map: { eu-1: host1, us-1: host2, api: web, others: none }';

it('maps the names of several paths, hosts and containers', () => {
  expect(roundTrips([replay(CLUSTER, MAP), 'ping -c 2 192.168.65.13'])[1]).toBe(10);
  const answers = roundTrips([WARM_UP, replay(CLUSTER, MAP), 'ping -c 9 192.168.65.12; true']);
  expect([answers.slice(0, 4), answers.at(-1)]).toEqual([[80, 80, null, null], 80]);
  const state = 'host3: docker inspect -f {{.State.Status}} web';
  const lines = [
    'host3: docker run -d --name web nginx',
    replay(CLUSTER, MAP),
    'wait: 19s',
    state,
    'wait: 3s',
    state,
    'wait: 4s',
    state,
  ];
  const { results } = labOf(lines);
  expect([3, 5, 7].map((index) => results[index]!.stdout.trim())).toEqual(['running', 'exited', 'running']);
});

it('a lift ends a downtime, and cancels the later ones', () => {
  const history = 'time,host,state\n0,host2,down\n9s,host2,up\n12s,host2,paused\n60s,host2,up';
  const lines = [replay(history, 'id: past'), 'wait: 1s', 'lift: past', 'wait: 15s', 'ping -c 1 192.168.65.12'];
  expect(roundTrips(lines)).toEqual([0]);
});

it.each([
  ['2s', 'open'],
  ['0s', 'open'],
  ['1.5s', 'closed'],
])('after a wait of %s, trace finds the path of that moment %s', (wait, state) => {
  const history = 'time,rtt,loss\n0,20ms,0\n4s,20ms,100%\n5s,20ms,0\n9s,20ms,0';
  const lab = labOf(['host2: docker run -d -p 80:80 nginx', replay(history), `wait: ${wait}`]);
  expect(lab.trace('host1', '192.168.65.12:80').state).toBe(state);
});

it('a long history stands once in the lab, and plays like a short one', () => {
  const rows = Array.from({ length: 31_000 }, (_, second) => `${second},${10 + (second % 7)}`);
  const head = `hosts: 2\nincluded: { long.csv: ${JSON.stringify(`time (s),rtt (ms)\n${rows.join('\n')}`)} }`;
  const lines = [WARM_UP, replay('long.csv', 'from: host1, offset: 3s'), 'ping -c 5 192.168.65.12'];
  const { lab, steps } = readScenario('long.yaml', scenarioOf(head, lines));
  expect([Object.keys(lab.histories!).length, JSON.stringify(steps).length < 5_000]).toEqual([1, true]);
  expect(steps[1]).toMatchObject({ forNs: 30_997 * SECOND });
  expect(roundTrips(lines, head)).toEqual([13, 14, 15, 16, 10]);
});

it.each([
  [replay('none.csv'), 'none.csv: cannot be read: no such file'],
  [replay('time,rtt\n0,5'), 'the table:2: column "rtt": 5 has no unit'],
  [replay(INCIDENT, 'offset: 10s'), 'the history ends after 10s'],
  [replay(INCIDENT, 'queue: 5'), 'the history has no rate'],
  [replay(INCIDENT, 'from: host9'), 'no host "host9"'],
  [replay(INCIDENT, 'from: host1, to: web'), 'both hosts or both containers, unlike host1 and web'],
  [replay(CLUSTER, 'id: a'), 'this scenario has no eu-1, us-1, laptop; give map: { eu-1: host1 }'],
  [replay(CLUSTER, 'map: { eu1: host1 }'), 'the history has no "eu1"'],
  [replay(CLUSTER, `${MAP}, to: host2`), 'give map in place of to'],
  [replay(CLUSTER, 'map: { host3: none, others: none }'), 'leaves nothing'],
  [replay('time,host,state\n0,host1,away'), 'no state "away"'],
  ['fault: { loss: 1%, offset: 1s }', 'offset belongs to replay'],
])('refuses %s', (line, problem) => {
  const text = scenarioOf('hosts: 3', ['docker run -d --name web nginx', line]);
  expect(() => readScenario('lab.yaml', text)).toThrow(problem);
});
