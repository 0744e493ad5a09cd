// Law 5 for everything that can go wrong: whatever the fault, the history is the same in one process and in one process
// for each node.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EFFECTS, type EffectName } from '@netreel/scenario';
import { memoryBus, memoryJournal } from '@netreel/runtime';
import { temporaryFolder } from '../../support/command.js';
import { golden } from '../../support/cluster.js';
import { runInProcess } from './in-process.js';

/** One of each kind, as a scenario has it. A kind that is not here does not compile. */
const SAMPLES: Readonly<Record<EffectName, string>> = {
  partition: '{ partition: [[host1], [host2, overlay]], for: 2s }',
  ring: '{ ring: hosts, for: 2s }',
  drop: '{ drop: 3, from: host1, to: host2 }',
  reject: '{ reject: all, protocol: tcp, opening: true, from: host2, to: host1, for: 2s }',
  loss: '{ loss: 30%, for: 3s }',
  bursts: '{ bursts: { begin: 20%, end: 40% }, for: 3s }',
  delay: '{ delay: 20ms, jitter: 8ms, distribution: paretonormal, correlation: 30%, for: 3s }',
  duplicate: '{ duplicate: 40%, after: 3ms, for: 3s }',
  reorder: '{ reorder: 40%, by: 4ms, for: 3s }',
  corrupt: '{ corrupt: 30%, bytes: 2, for: 3s }',
  bandwidth: '{ bandwidth: 1Mbit, queue: 5, for: 3s }',
  replay: '{ replay: "time,rtt,loss,host,state\\n0,20ms,10%\\n1s,80ms,100%\\n2s,,,host2,paused\\n3s,,,,end" }',
  mtu: '{ mtu: 1000, icmp: true, for: 3s }',
  isolate: '{ isolate: web, from: box, direction: in, for: 3s }',
  dns: '{ dns: partial, for: 3s }',
  'power-loss': '{ power-loss: host2, unsynced: random, restore: true, for: 4s }',
  pause: '{ pause: host1, for: 2s }',
  clock: '{ clock: 70%, from: host2, for: 3s }',
  date: '{ date: -1m, from: host2, for: 3s }',
  strobe: '{ strobe: 1m, period: 300ms, from: host2, for: 3s }',
  'kill-engine': '{ kill-engine: host2, for: 3s }',
  kill: '{ kill: web, from: host1, every: 500ms, for: 2s }',
  freeze: '{ freeze: web, from: host1, for: 2s }',
  restart: '{ restart: web, for: 2s }',
  reset: '{ reset: web, every: 100ms, for: 2s }',
  cut: '{ cut: 100, container: web, for: 2s }',
  slice: '{ slice: 7, container: web, for: 2s }',
  http: '{ http: 503, share: 50%, container: web, for: 2s }',
  join: '{ join: 50ms, container: web, for: 2s }',
  slow: '{ slow: web, for: 2s }',
  stall: '{ stall: web, for: 2s }',
  surge: '{ surge: writes, operations: 20, for: 1s }',
  maintain: '{ maintain: writes, operations: 5, for: 1s }',
  reshape: '{ reshape: feed, size: 1000, trim-all: true, for: 1s }',
  subscribe: '{ subscribe: feed, readers: [slow, oldest], for: 1s }',
  'slow-start': '{ slow-start: web, by: 1s, restart: web, for: 3s }',
  'start-order': '{ start-order: [web, box], power-loss: hosts, for: 2s }',
  disk: '{ disk: full, for: 2s }',
  bitflip: '{ bitflip: web, path: /usr/share/nginx/html, bits: 3 }',
  truncate: '{ truncate: web, path: /usr/share/nginx/html/*.html }',
  outside: '{ outside: 503, for: 2s }',
  'link-down': '{ link-down: web, from: host1, for: 2s }',
  neighbours: '{ neighbours: 2, for: 2s }',
  exhaust: '{ exhaust: ports, for: 2s }',
  'break-balancer': '{ break-balancer: host2, for: 2s }',
  'reload-firewalld': '{ reload-firewalld: host1 }',
  'nat-flush': '{ nat-flush: home, for: 2s }',
  'nat-address': '{ nat-address: { home: 198.51.100.99 }, for: 2s }',
};

const BEHIND_NAT = `underlay: { networks: { home: { subnet: 192.168.1.0/24, nat: { address: 198.51.100.20 } } } }
hosts: { host1: {}, host2: { network: home } }`;
const isOfNat = (kind: EffectName): boolean => kind.startsWith('nat-');

/** Something that talks through each of the faults. */
const scenarioOf = (kinds: readonly EffectName[]): string => `name: faults
seed: 11
${kinds.some(isOfNat) ? BEHIND_NAT : `hosts: ${kinds.includes('ring') ? 4 : 2}`}
step-limit: 30s
outside: { pay.test: { answers: { 'GET /': { body: paid } } } }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --restart always --network ov -p 80:80 nginx
  - host2: docker run -d --name box --restart always --network ov busybox sleep 10000
${kinds.map((kind) => `  - fault: ${SAMPLES[kind]}
  - host2: docker exec box ping -c 3 -i 0.2 -W 1 -s 1200 web
    background: true
  - host2: wget -T 1 -qO- http://192.168.65.11
    background: true
  - host1: docker exec web nslookup box
    background: true
  - host2: docker exec box wget -T 1 -qO- http://pay.test/
    background: true
  - wait: 5s
`).join('')}`;

const OF_LEADER = `name: faults
hosts: 2
steps:
  - host2: docker run -d --name db1 -p 6379:6379 redis
  - host1: docker run -d --name db2 -p 6379:6379 redis --replicaof 192.168.65.12 6379
  - workload:
      name: writes
      group: { name: db, members: [db1, db2] }
      from: router
      to: [192.168.65.12:6379, 192.168.65.11:6379]
      for: 3s
      rate: 1/s
      read: { client: redis://$target }
      add: { client: redis://$target }
      maintenance: { client: redis://$target, run: ping }
  - host1: docker run -d -p 7000:6379 redis:7
  - workload: { name: feed, from: router, for: 2s, settle: 1s, subscriptions: { client: "redis://host1:7000" } }
  - wait: 1s
  - fault: ${SAMPLES.subscribe}
  - fault: ${SAMPLES.reshape}
  - fault: ${SAMPLES.surge}
  - fault: ${SAMPLES.maintain}
  - fault: { pause: db:leader, for: 1s }
  - fault: { freeze: db:leader, for: 1s }
`;

const A_SCENARIO = 7;
/** These need a workload, which the leader has, or a real image, which `examples/mixed` has. */
const ELSEWHERE: readonly EffectName[] = ['surge', 'maintain', 'subscribe', 'reshape', 'stall'];
const ON_LAN = EFFECTS.filter((kind) => !isOfNat(kind) && !ELSEWHERE.includes(kind));
const groups = Array.from({ length: Math.ceil(ON_LAN.length / A_SCENARIO) }, (_, place) =>
  ON_LAN.slice(place * A_SCENARIO, (place + 1) * A_SCENARIO)).concat([EFFECTS.filter(isOfNat)]);

describe('a fault leaves one history, in one process and in many', () => {
  const folder = temporaryFolder();

  const scenarios = groups.map((kinds) => [kinds.join(', '), scenarioOf(kinds)] as const);

  it.each([...scenarios, ['the leader', OF_LEADER] as const])('%s', async (names, scenario) => {
    const file = join(folder, `${names.replace(/\W+/g, '-')}.yaml`);
    writeFileSync(file, scenario);
    const expected = await golden(file);
    const journal = memoryJournal();
    const bus = memoryBus();
    const { ending, history, commits } = await runInProcess(file, 'faults', { journal, busOf: () => bus });
    expect([ending, history, commits]).toEqual(['done', expected.history, expected.commits]);
  });
});
