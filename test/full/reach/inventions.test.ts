// Answers about a clone hold nothing that the clone has made up.

import { FORMER_MAC, diagnose } from '@netreel/reach';
import type { Evidence } from '@netreel/sim';
import { scenarioOf, tracedLab } from './traced-lab.js';

const service = (name: string, rest: string) =>
  `docker service create --name ${name} --network net --endpoint-mode dnsrr ${rest}`;
const STEPS = [
  'docker swarm init; docker network create -d overlay --subnet 10.0.1.0/24 net',
  service('early', 'busybox sleep 1d'),
  service('api', 'nginx'),
  service('late', 'busybox sleep 1d'),
  service('idle', '--replicas 2 busybox httpd -f -p 81'),
  'docker pause $(docker ps -q --filter name=idle.2)',
  `docker run -d --name web nginx; ip neigh replace 172.17.0.2 dev docker0 lladdr ${FORMER_MAC}`,
];
const labAfter = (...lines: string[]) =>
  tracedLab(scenarioOf('engine: 28\nhosts: 1\nclone: { unseen: [] }', [...STEPS, ...lines]));

let lab: ReturnType<typeof labAfter>;
beforeAll(() => {
  lab = labAfter();
});
const diagnosisOf = (shown: Partial<Evidence>) =>
  diagnose({ ...lab, evidence: { connections: [], troubles: [], unchecked: [], ...shown } });

it.each(['early', 'late'])('takes no start order and no id from the task of %s', (from) => {
  const { findings } = diagnosisOf({
    connections: [{ from, target: '10.0.1.99:80', source: 'log', failure: 'no-route' }],
  });
  expect(findings[0]!.cause.id).toBe('no-such-address');
  expect(findings[0]!.fixes[0]).toMatchObject({
    text: expect.stringMatching(/^if /),
    command: { line: `docker service update --force ${from}` },
  });
});

it('lets the shell look up the container of a task', () => {
  const answer = lab.trace('early', 'idle:81');
  expect(JSON.stringify(answer)).not.toMatch(/[a-z\d]{25}/);
  expect(labAfter(answer.fixes[0]!.command!.line).trace('early', 'idle:81').state).toBe('open');
});

it('does not call a learnt ARP entry permanent, and deletes it', () => {
  const { cause, fixes } = lab.trace('host1', '172.17.0.2:80');
  expect([cause?.text, fixes[0]?.tried?.state]).toEqual([expect.stringContaining('an old ARP entry'), 'open']);
});

it('tells the hints about sites unasked, and finds no fault in them', () => {
  const hint = { kind: 'unrouted', text: 'its labels are misplaced', from: 'api', serves: ['a.example'] } as const;
  expect(diagnosisOf({ hints: [hint, { ...hint, target: 'db:80' }] })).toMatchObject({ hints: [hint], findings: [] });
});
