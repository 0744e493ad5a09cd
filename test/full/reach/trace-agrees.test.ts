// A trace agrees with a program's own connection, and a lab that is restored from tables with the lab itself.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { surveyReach } from '@netreel/reach';
import { surveyCopy } from '../../../packages/cluster/reach/src/survey.js';
import { RestoredLab } from '../../../packages/cluster/reach/src/trace/restored-lab.js';
import { SCENARIOS } from '../../support/command.js';
import { sample } from '../../support/extent.js';
import { randomLab } from '../../support/random-lab.cjs';
import { scenarioOf, tracedLab } from './traced-lab.js';

const SEEDS = Array.from({ length: 200 }, (_, place) => place + 1);
/** Together these have each engine, network option, chain and kind of rule. */
const SEEDS_IN_CI = [4, 6, 10];

it.each(sample(SEEDS, SEEDS_IN_CI))('a trace is open where wget gets an answer, in the random lab %d', (seed) => {
  const { engine, lines, questions } = randomLab(seed);
  const requests = questions.map(({ host, line }) => `${host}: ${line} && echo open || echo closed`);
  const { trace, results } = tracedLab(scenarioOf(`engine: ${engine}\nhosts: 2`, [...lines, ...requests]));
  const said = results.map(({ stdout }) => stdout.trim()).filter((text) => text === 'open' || text === 'closed');
  const label = (place: number, state: string) => `${questions[place]!.from} ${questions[place]!.target} ${state}`;
  const traced = questions.map(({ from, target }) => (trace(from, target).state === 'open' ? 'open' : 'closed'));
  expect(traced.map((state, place) => label(place, state))).toEqual(said.map((state, place) => label(place, state)));
  expect(new Set(said).size).toBe(2);
});

it.each([
  ['fault: { mtu: 1400 }', 'closed'],
  ['host2: iptables -I INPUT -m length --length 1000: -j DROP', 'closed'],
  ['host2: iptables -I OUTPUT -m length --length 1000: -j DROP', 'closed'],
  ['host2: iptables -I INPUT -p udp --dport 4789 -j DROP', 'closed'],
  ['host2: docker pause web', 'closed'],
  ['fault: { duplicate: 100% }', 'open'],
])('a survey has the state and the cause of a trace after %s', (step, state) => {
  const { world, nodes, trace } = tracedLab(
    scenarioOf('engine: 28\nhosts: 2\nswarm: true', [
      'docker network create -d overlay --attachable net; docker run -dit --name app --network net busybox',
      'host2: docker run -d --name web --network net nginx',
      'wait: 2s',
      step,
    ]),
  );
  const traced = trace('app', 'web:80');
  const [probe] = surveyReach(world, nodes, { from: ['app'], to: ['web'] }).cells[0]!.probes;
  expect([traced.state, probe!.state, probe!.cause ?? null]).toEqual([state, state, traced.cause]);
});

const DEVICES = scenarioOf('engine: 28\nhosts: 2\nswarm: true', [
  'docker network create -d overlay --attachable -o encrypted ov; docker network create --ipv6 six',
  'docker network create -d macvlan --subnet 10.5.0.0/24 -o parent=eth0.5 tagged',
  'host2: docker network create -d ipvlan --subnet 192.168.65.0/24 --ip-range 192.168.65.128/25 -o parent=eth0 shared',
  'docker service create -q --name web --replicas 2 --network ov -p 8080:80 nginx',
  ...['ov', 'six', 'six', 'tagged', 'tagged'].map((network) => `docker run -d --network ${network} -P nginx`),
  'host2: docker run -d --network shared nginx; docker run -d -p 53:53/udp busybox nc -lu -p 53',
  'host2: tc qdisc add dev docker0 root netem delay 5ms',
]);

it.each([
  ['every kind of device', DEVICES],
  ['swarm-mesh.yaml', readFileSync(join(SCENARIOS, 'swarm-mesh.yaml'), 'utf8')],
])('the copy of %s has the same ports open', (_, text) => {
  const { world, nodes, tables, at } = tracedLab(text);
  const statesOf = ({ cells }: ReturnType<typeof surveyReach>) =>
    cells.map(({ from, to, port, protocol, family, state }) => `${from} ${to} ${port}/${protocol} ${family} ${state}`);
  const copied = statesOf(surveyCopy(RestoredLab.of(tables(), at)));
  expect(copied).toEqual(statesOf(surveyReach(world, nodes)));
  expect(copied.filter((line) => line.endsWith('open')).length).toBeGreaterThan(5);
});
