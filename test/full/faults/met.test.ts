// `NodeMaker.onFaultMet`: each kind of fault is reported when it meets something, and not when it is idle.

import type { NodeMaker } from '@netreel/host';
import { runEmbedded } from '@netreel/lab';
import { EFFECTS, type EffectName, readScenario } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import { GuestLab, compiled } from '../supervisor/guest.js';
import { FaultLab, startFault } from './lab.js';

/** Lines of a scenario: its keys, and the steps that come before each fault. */
interface Lab {
  readonly keys: string;
  readonly steps: readonly string[];
}

/** A lab, and the steps that follow. The fault under test is the one whose id is `tried`. */
type Case = readonly [lab: Lab, ...steps: string[]];

interface Row {
  readonly meets: readonly Case[];
  readonly idles: readonly Case[];
}

const WEB = 'host1: docker run -d --name web --restart always --network net -p 80:80 nginx';
const BOX = 'host1: docker run -d --name box --restart always --network net -v data:/data busybox sleep 1000';
const BARE: Lab = { keys: 'hosts: 4', steps: [] };
/** Here and in `LAN` only host1 has containers. */
const SMALL: Lab = { keys: 'hosts: 2', steps: ['host1: docker run -d --name box busybox sleep 1000'] };
const LAN: Lab = {
  keys: `hosts: 2\noutside: { pay.test: { answers: { 'GET /': { body: paid } } } }`,
  steps: ['host1: docker network create net', WEB, BOX, 'wait: 1s'],
};
/** Only host1 is in the swarm. */
const SWARM: Lab = {
  keys: 'hosts: 2',
  steps: ['host1: docker swarm init', 'host1: docker service create --name web -p 80:80 nginx'],
};
const SITE: Lab = {
  keys: `underlay: { networks: { home: { subnet: 192.168.1.0/24, nat: { address: 198.51.100.20 } } } }
hosts: { host1: {}, host2: { network: home } }`,
  steps: [],
};
const SWITCHED: Lab = {
  keys: `hosts: 2
underlay:
  switches: [left, right, up]
  reroute-after: 100ms
  links: [{ between: [host1, left] }, { between: [right, host2] }, { between: [left, right], latency: 1ms },
    { between: [left, up], latency: 5ms }, { between: [up, right], latency: 5ms }]`,
  steps: [],
};
const withWorkload = (keys: string): Lab => ({
  keys: 'hosts: 1',
  steps: [
    'host1: docker run -d -p 6379:6379 redis:7',
    `workload: { name: work, from: router, for: 1s, settle: 0s, clients: 1, ${keys} }`,
    'wait: 300ms',
  ],
});
const CLIENT = '{ client: "redis://host1" }';
const SET = withWorkload(`add: ${CLIENT}, read: ${CLIENT}`);
const MAINTAINED = withWorkload(`add: ${CLIENT}, read: ${CLIENT}, maintenance: { client: "redis://host1", run: ping }`);
const FEED = withWorkload(`subscriptions: ${CLIENT}`);

const tried = (fault: string): string => `fault: { ${fault}, id: tried }`;
const attempt = (line: string, host = 'host1'): string => `${host}: ${JSON.stringify(`${line} || true`)}`;
const inBox = (line: string): string => attempt(`docker exec box sh -c '${line}'`);

const PING = attempt('ping -c 2 -i 0.2 -W 1 -s 1200 192.168.65.11', 'host2');
const FETCH = inBox('wget -T 1 -qO- http://web/');
const LOOK_UP = inBox('nslookup web');
const WRITE = inBox('echo text > /data/file');
const WRITE_LATER = 'host1: docker exec -d box sh -c "sleep 0.5; echo text > /data/file"';
const CONNECT = 'host1: docker exec -d box sh -c "sleep 5 | nc web 80"';
const STOP = 'host1: docker stop -t 0 box';
const START = 'host1: docker start box';
const TWIN = 'host1: docker run -d --network net --network-alias web nginx';
const SCALE_UP = 'host1: docker service scale -d web=2';
const WAIT = 'wait: 1s';

/** The fault meets what `step` does, and nothing if only `otherStep` follows it. */
const during = (fault: string, step: string, otherStep = WAIT, lab = LAN): Row => ({
  meets: [[lab, tried(fault), step]],
  idles: [[lab, tried(fault), otherStep]],
});
/** The fault meets what `step` has left, and nothing without it. */
const after = (step: string, fault: string, lab = LAN): Row => ({
  meets: [[lab, step, WAIT, tried(fault)]],
  idles: [[lab, tried(fault)]],
});
const all = (...rows: readonly Partial<Row>[]): Row => ({
  meets: rows.flatMap(({ meets = [] }) => meets),
  idles: rows.flatMap(({ idles = [] }) => idles),
});
const onTraffic = (fault: string): Row => ({
  meets: [[BARE, tried(`${fault}, from: host2`), PING]],
  idles: [[BARE, tried(`${fault}, from: host3`), PING]],
});
/** `fault` ends with the key that takes the host. */
const onHost = (fault: string): Row => ({
  meets: [[SMALL, tried(`${fault} host1, for: 500ms`)]],
  idles: [[SMALL, tried(`${fault} host2, for: 500ms`)]],
});
const onContainer = (kind: string): Row => ({
  meets: [[SMALL, tried(`${kind}: box`)]],
  idles: [[SMALL, STOP, tried(`${kind}: box`)]],
});
const onWorkload = (fault: string, lab: Lab): Row => ({
  meets: [[lab, tried(fault)]],
  idles: [[lab, 'wait: 1s', tried(fault)]],
});
const beforeContainer = (fault: string): Partial<Row> => ({
  meets: [[SMALL, tried(`${fault}, from: host2`), 'host2: docker run -d busybox sleep 1000']],
});

/** `stall` needs a real program, and has its own test for that. */
const ROWS: Readonly<Record<EffectName, Row>> = {
  'partition': all(
    during('partition: [[host1], [host2]]', PING, WAIT, BARE),
    { idles: [[BARE, tried('partition: [[host3], [host4]]'), PING]] },
    { meets: [[SWITCHED, tried('partition: [[left], [right]]'), WAIT, PING]] },
    { idles: [[SWITCHED, tried('partition: [[left], [up]]'), WAIT, PING]] },
  ),
  'ring': during('ring: [host1, host3, host2, host4]', PING, WAIT, BARE),
  'drop': onTraffic('drop: 1'),
  'reject': onTraffic('reject: all'),
  'loss': all(onTraffic('loss: 100%'), during('loss: 100%, container: web, protocol: tcp', FETCH, PING)),
  'bursts': all(onTraffic('bursts: { begin: 100%, end: 1% }'), {
    idles: [[BARE, tried('bursts: { begin: 0.001%, end: 100% }'), PING]],
  }),
  'delay': all(onTraffic('delay: 1ms'), during('delay: 1ms, from: left, to: right', PING, WAIT, SWITCHED)),
  'duplicate': onTraffic('duplicate: 100%'),
  'reorder': onTraffic('reorder: 100%'),
  'corrupt': onTraffic('corrupt: 100%'),
  'bandwidth': onTraffic('bandwidth: 1Mbit'),
  'replay': onTraffic('replay: "time,delay\\n0,20ms\\n1m,20ms"'),
  'mtu': all(onTraffic('mtu: 1000'), { idles: [[BARE, tried('mtu: 1400'), PING]] }),
  'isolate': during('isolate: web, from: box', FETCH, PING),
  'dns': all(during('dns: nxdomain', LOOK_UP), during('dns: slow, by: 10ms', LOOK_UP), {
    meets: ['stale', 'partial'].map((mode) => [LAN, tried(`dns: ${mode}`), TWIN, LOOK_UP]),
    idles: ['stale', 'partial'].map((mode) => [LAN, tried(`dns: ${mode}`), LOOK_UP]),
  }),
  'power-loss': all(
    onHost('power-loss:'),
    during('power-loss: host1, container: box, after-file-calls: 1', WRITE_LATER),
  ),
  'pause': onHost('pause:'),
  'clock': all(onHost('clock: 50%, from:'), beforeContainer('clock: 50%')),
  'date': all(onHost('date: 1m, from:'), beforeContainer('date: 1m')),
  'strobe': onHost('strobe: 1m, from:'),
  'kill-engine': onHost('kill-engine:'),
  'kill': all(onContainer('kill'), during('kill: box, after-file-calls: 1', WRITE)),
  'freeze': all(onContainer('freeze'), { idles: [[LAN, 'host1: docker pause box', tried('freeze: box')]] }),
  'restart': onContainer('restart'),
  'reset': after(CONNECT, 'reset: web'),
  'cut': all(during('cut: 10, container: web', FETCH), { idles: [[LAN, tried('cut: 9999, container: web'), FETCH]] }),
  'slice': all(during('slice: 9, container: web', FETCH), {
    idles: [[LAN, tried('slice: 999, container: web'), FETCH]],
  }),
  'http': all(during('http: slow, by: 1ms, container: web', FETCH), {
    idles: [[LAN, tried('http: 503, request: POST, container: web'), FETCH]],
  }),
  'join': during('join: 10ms, container: web', FETCH, CONNECT),
  'slow': during('slow: web', FETCH),
  'stall': { meets: [], idles: [[LAN, tried('stall: web'), FETCH]] },
  'slow-start': { meets: [[LAN, tried('slow-start: box'), STOP, START]], idles: [[LAN, tried('slow-start: box')]] },
  'start-order': during('start-order: [web, box]', 'fault: { power-loss: host1, for: 100ms }'),
  'disk': all(
    during('disk: slow, by: 10ms', inBox('sync'), WRITE),
    during('disk: full', WRITE, inBox('sync')),
    during('disk: error', WRITE),
  ),
  'bitflip': after(WRITE, 'bitflip: box'),
  'truncate': after(WRITE, 'truncate: box'),
  'surge': onWorkload('surge: work, operations: 3', SET),
  'subscribe': all(onWorkload('subscribe: work', FEED), onWorkload('subscribe: work, trim-every: 100ms', FEED), {
    idles: [[SET, tried('subscribe: work')]],
  }),
  'maintain': all(onWorkload('maintain: work, operations: 3', MAINTAINED), { idles: [[SET, tried('maintain: work')]] }),
  'reshape': all(onWorkload('reshape: work, weights: { read: 0 }', SET), {
    idles: [[SET, tried('reshape: work, keys: 9')]],
  }),
  'outside': during('outside: 503', inBox('wget -T 1 -qO- http://pay.test/')),
  'nat-flush': after(PING, 'nat-flush: home', SITE),
  'nat-address': all(
    after(PING, 'nat-address: { home: 198.51.100.99 }', SITE),
    during('nat-address: { home: 198.51.100.99 }', PING, WAIT, SITE),
  ),
  'link-down': all(onHost('link-down: eth0, from:'), onContainer('link-down'), beforeContainer('link-down: eth0')),
  'neighbours': onHost('neighbours: 2, from:'),
  'exhaust': all(
    during('exhaust: ports', attempt('docker run -d -p 80 nginx'), attempt('docker run -d -p 81:80 nginx')),
    during('exhaust: addresses', attempt('docker run -d nginx'), TWIN),
  ),
  'break-balancer': {
    meets: [[SWARM, tried('break-balancer: host1'), SCALE_UP, WAIT]],
    idles: [
      [SWARM, tried('break-balancer: host1'), 'host1: docker service scale -d web=0', 'wait: 5s'],
      [SWARM, tried('break-balancer: host2'), SCALE_UP, WAIT],
    ],
  },
  'reload-firewalld': {
    meets: [[BARE, tried('reload-firewalld: host1')]],
    idles: [[BARE, 'fault: { power-loss: host1 }', tried('reload-firewalld: host1')]],
  },
};

/** Without a coordinator, hosts exchange nothing by themselves. */
async function played([{ keys, steps: setUp }, ...steps]: Case, isObserved = true) {
  const lines = [...setUp, ...steps, WAIT].map((step) => `  - ${step}\n`).join('');
  const scenario = readScenario('met.yaml', `coordinator: false\n${keys}\nsteps:\n${lines}`);
  const met: string[] = [];
  const began = (maker: NodeMaker): void => {
    if (isObserved) maker.onFaultMet = (ruleId) => met.push(ruleId);
  };
  const { results, history } = await runEmbedded(scenario, '', undefined, () => undefined, { began });
  expect(results.flatMap(({ complaints }) => complaints)).toEqual([]);
  const ruleIds = scenario.steps.flatMap((step) => (step.kind === 'fault' ? step.rules.map(({ id }) => id) : []));
  expect(ruleIds).toEqual(expect.arrayContaining(met));
  return { history, isMet: met.some((id) => id.startsWith('tried')) };
}

const titled = (cases: readonly Case[], isMet: boolean) =>
  cases.map((each) => [isMet, each.slice(1).join('; '), each] as const);

it('each kind has a row', () => {
  expect(Object.keys(ROWS).sort()).toEqual([...EFFECTS].sort());
});

describe.each(Object.entries(ROWS))('%s', (_kind, { meets, idles }) => {
  it.each([...titled(meets, true), ...titled(idles, false)])('met is %s: %s', async (isMet, _title, each) => {
    expect((await played(each)).isMet).toBe(isMet);
  });
});

it.each(['loss', 'dns', 'kill', 'slice', 'disk', 'surge'] as const)(
  'an observer changes no history: %s',
  async (kind) => {
    const [each] = ROWS[kind].meets;
    expect((await played(each!)).history).toBe((await played(each!, false)).history);
  },
);

it('a stall is met when a thread of a real program stalls', () => {
  const guests = new GuestLab([compiled('races.c')]);
  const met: string[] = [];
  guests.lab.maker.onFaultMet = (ruleId) => met.push(ruleId);
  guests.run('true');
  startFault(guests.lab, 'tried', 'stall: guest');
  guests.lab.wait(SECOND);
  expect(met).toEqual([]);
  guests.docker('exec guest /app/races near');
  expect(met).toEqual(['tried']);
});

it('an observer that comes late hears once of each rule, also after a reboot', () => {
  const lab = new FaultLab(1);
  lab.type('docker run -d --name web --restart always nginx');
  lab.fault('power-loss: host1, for: 1s');
  lab.seconds(5);
  const met: string[] = [];
  lab.maker.onFaultMet = (ruleId) => met.push(ruleId);
  lab.fault('kill: [nobody, web], every: 1s');
  lab.seconds(5);
  expect(met).toEqual(['fault-1', 'fault-2/kill-2']);
});
