// Sites behave as gateways of Linux do, and trace and reach explain them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { surveyReach } from '@netreel/reach';
import { ScenarioText, readBudget, readScenario } from '@netreel/scenario';
import { drawSchedule, writtenSchedule } from '@netreel/schedules';
import { sample } from '../../support/extent.js';
import { plain } from '../laws/plain.js';
import { tracedLab } from '../reach/traced-lab.js';
import { sitesLab } from './sites-lab.js';

describe('a lab with sites', () => {
  let lab: ReturnType<typeof tracedLab>;
  beforeAll(() => void (lab = tracedLab(sitesLab())));

  it('connects whom Linux connects, from the same addresses', () => {
    const all = readFileSync(join(__dirname, 'linux.txt'), 'utf8').trim().split('\n');
    const recorded = sample(
      all,
      all.filter((line) => line.startsWith('nas') || !line.endsWith('closed')),
    );
    const simulated = recorded.map((line) => {
      const [from, target] = line.split(' ') as [string, string];
      return `${from} ${target} ${lab.trace(from, target).path[0]?.clientAddress ?? 'closed'}`;
    });
    expect(simulated).toEqual(recorded);
  });

  it.each([
    ['desk', '203.0.113.21:80', 'security-group', /add \{ port: 80\/tcp, from: desk \}/, 'open'],
    ['db', '10.0.0.11:80', 'security-group', /from: db/, 'open'],
    ['outside', '198.51.100.20:443', 'no-port-forward', /443\/tcp: pi/, 'open'],
    ['nas', '198.51.100.20:8080', 'no-nat-loopback', /use 192.168.1.11:80/, 'open'],
    ['vps-web', '192.168.1.11:80', 'private-address', /use 198.51.100.20:8080/, 'open'],
    ['pi', '10.1.0.11:80', 'unrouted-network', /interface in vlan/, undefined],
    ['db', 'outside.lab:80', 'no-public-address', /NAT gateway/, undefined],
  ])('explains %s to %s by %s', (from, target, id, fix, fixed) => {
    const { cause, fixes } = lab.trace(from, target);
    expect([cause?.id, fixes[0]?.text, fixes[0]?.tried?.state]).toEqual([id, expect.stringMatching(fix), fixed]);
    expect(JSON.stringify([cause, fixes])).not.toContain('iptables');
  });

  it("finds a site's MTU through two NATs", () => {
    expect(lab.trace('pi-web', '203.0.113.21:443')).toMatchObject({ state: 'open', path: [{ mtu: 1450 }] });
    expect(lab.trace('outside', '203.0.113.21:443').state).toBe('open');
  });

  it('opens only public addresses and forwards to the outside', () => {
    const { cells } = surveyReach(lab.world, lab.nodes, { from: ['outside', 'neighbour'] });
    const open = cells.filter(({ state, family }) => state === 'open' && family === 'ipv4');
    expect(open.map(({ from, probes }) => `${from} ${probes[0]!.address}`).sort()).toEqual([
      'neighbour 10.1.0.11:80',
      'neighbour 192.168.1.11:80',
      'neighbour 192.168.2.11:80',
      'outside 198.51.100.20:8080',
      'outside 198.51.100.30:80',
      'outside 203.0.113.21:443',
    ]);
  });
});

it("names a site's MTU when the sender drops ICMP", () => {
  const { cause, fixes } = tracedLab(sitesLab('pi: iptables -t raw -I PREROUTING -p icmp -j DROP')).trace(
    'pi-web',
    '203.0.113.21:443',
  );
  expect([cause?.text, fixes[0]?.tried?.state]).toEqual([expect.stringMatching(/network cloud.*1450/), 'open']);
});

it.each([
  ['wait: 3m', undefined],
  ['wait: 250s', 'expired-nat-flow'],
  ['fault: { nat-flush: home }', 'expired-nat-flow'],
  ['fault: { nat-flush: office }', undefined],
])('a silent connection after %s has the trouble %s', (step, id) => {
  const client = `(sleep ${step === 'wait: 250s' ? 300 : 200}; echo PING; sleep 999) | nc 203.0.113.21 443`;
  const steps = [
    'vps: docker rm -f vps-web && docker run -d -p 443:6379 redis',
    'wait: 2s',
    `nas: docker run -d --name app busybox sh -c '${client}'`,
    'wait: 2s',
    step,
    'wait: 1s',
  ];
  expect(tracedLab(sitesLab(...steps)).trace('app', '203.0.113.21:443').cause?.id).toBe(id);
  const { stdout } = tracedLab(sitesLab(...steps, 'wait: 5m', 'nas: docker logs app')).results.at(-1)!;
  expect(stdout.includes('PONG')).toBe(id === undefined);
});

it('gives a NAT another address while the fault holds, in tables that the history folds to', () => {
  const seen = (address: string) => `{ pi: wget -qO- outside.lab, expect: { stdout: ${address} } }`;
  const move = 'fault: { nat-address: { home: 198.51.100.99 }, id: move }';
  const lab = tracedLab(sitesLab(move, seen('198.51.100.99'), 'lift: move', seen('198.51.100.20'), move, 'wait: 1s'));
  const { cause, fixes } = lab.trace('vps', '198.51.100.20:8080');
  expect([cause?.id, fixes[0]?.tried?.state]).toEqual(['former-nat-address', 'open']);
  const router = lab.fold.nodes.findIndex(({ kind }) => kind === 'router');
  expect(plain(lab.fold.nodes[router]!.tables)).toEqual(plain(lab.nodes.get(router)!.tables));
});

it.each([
  ['delay: 10ms, from: cloud, to: home', [10, 0, 0]],
  ['delay: 10ms, from: pi', [10, 0, 0]],
  ['delay: 10ms', [20, 20, 20]],
  ['delay: 10ms, from: router', [0, 0, 0]],
  ['delay: 10ms, from: vps, interface: eth1', [0, 0, 10]],
])('applies { %s } once', (fault, milliseconds) => {
  const pings = ['pi: ping -c 2 203.0.113.21', 'db: ping -c 2 -s 3000 10.0.0.11', 'db: ping -c 2 10.1.0.11'];
  const { results } = tracedLab(sitesLab(`fault: { ${fault} }`, ...pings));
  expect(results.slice(-3).map(({ stdout }) => Number(/seq=1 .*time=(\d+)\.40/.exec(stdout)?.[1]))).toEqual(
    milliseconds,
  );
});

it.each([
  ['"pi:80"', 'vps', 'vps is not in the network home'],
  ['"pi:80"', 'pie', 'no host "pie"'],
  ['80-81: desk', '80-81: desk, 81: desk', 'overlaps another forward'],
  ['[443,', '[https,', '"https" is not a port'],
  ['from: home', 'from: hom', '"hom" is no underlay network'],
  ['203.0.113.21', '198.51.100.20', 'already belongs to the NAT of home'],
  ['203.0.113.21', '10.0.0.99', 'must be outside all subnets'],
  ['wait: 2s', 'fault: { nat-flush: cloud }', 'no site "cloud" with a NAT'],
  ['wait: 2s', 'fault: { nat-address: { home: 203.0.113.21 } }', 'in use'],
  ['wait: 2s', 'fault: { drop: all, from: vlan }', 'no host has its eth0 in vlan'],
  ['wait: 2s', 'fault: { drop: all, interface: eth2 }', 'no host has the NIC "eth2"'],
])('refuses %s changed to %s', (right, wrong, problem) => {
  expect(() => readScenario('sites.yaml', sitesLab().replace(right, wrong))).toThrow(problem);
});

it('lets explore draw valid faults of sites', () => {
  const text = `${sitesLab()}explore: { faults: 5, operations: [], kinds: [site-cut, nat-flush, nat-address] }`;
  const budget = readBudget(new ScenarioText('sites.yaml', text), [0, 30e9]);
  const drawn = [1, 2, 3, 4, 5, 6]
    .flatMap((seed) => writtenSchedule(drawSchedule(budget, seed)))
    .map(({ fault }) => JSON.stringify({ fault }));
  for (const kind of ['partition', 'nat-flush', 'nat-address']) expect(drawn.join()).toContain(kind);
  expect(() => readScenario('sites.yaml', sitesLab(...drawn))).not.toThrow();
});

it('explains the example of a cloud swarm, whose fix works', () => {
  const text = readFileSync(join(__dirname, '../../../scenarios/gallery/cloud-swarm-with-a-closed-port.yaml'), 'utf8');
  const { cause, fixes } = tracedLab(text).trace('client', 'web:80');
  expect(cause?.text).toMatch(/security group of cloud does not allow the overlay's tunnel/);
  expect(fixes[0]?.tried?.state).toBe('open');
  const fixed = text.replace('- 22/tcp', `- ${/\{.*\}/.exec(fixes[0]!.text)![0]}`).replace(/expect: \{ exit: 1.*/, '');
  expect(tracedLab(fixed).results.at(-1)!.stdout).toContain('nginx');
});

it('forms a swarm over public addresses', () => {
  const lab = tracedLab(`
engine: 28
coordinator: false
underlay:
  networks:
    east: { subnet: 172.30.0.0/24, allow: [2377, 7946, 7946/udp, 4789/udp] }
    west: { subnet: 172.31.0.0/24, mtu: 1400 }
hosts: { a: { network: east, public-address: 203.0.113.21 }, b: { network: west, public-address: 203.0.113.22 } }
swarm: { managers: 1 }
steps:
  - a: docker network create -d overlay --attachable net && docker run -d --name web --network net nginx
  - b: docker run -dit --name client --network net busybox
  - wait: 5s
  - b: docker exec client wget -qO- -T 3 web
`);
  expect(lab.trace('client', 'web:80').state).toBe('open');
});
