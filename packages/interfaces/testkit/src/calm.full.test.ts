// While no trouble can befall a message, periodic ones are not sent. It must not show in any table.

import type { HostNode } from '@netreel/host';
import { type AnyRecord, MINUTE, NEVER, SECOND } from '@netreel/sim';
import { TestLab, labOf } from './lab.js';

const HOSTS = ['host1', 'host2', 'host3', 'host4', 'host5'];

/** Five hosts, three of them managers, with a service on an overlay. */
function swarm(restless: boolean): TestLab {
  const lab = new TestLab({ ...labOf(5, 1, false), restless });
  const say = (host: string, line: string): string => lab.command(host, line, 120 * SECOND)!.stdout.trim();
  say('host1', 'docker swarm init');
  for (const host of HOSTS.slice(1)) {
    const token = say('host1', `docker swarm join-token -q ${host <= 'host3' ? 'manager' : 'worker'}`);
    say(host, `docker swarm join --token ${token} 192.168.65.11:2377`);
  }
  say('host1', 'docker network create -d overlay ov');
  say('host1', 'docker service create -d --name web --network ov --replicas 5 nginx');
  lab.wait(2 * MINUTE);
  return lab;
}

/** What every host knows, without moments that nobody sees. */
function known(lab: TestLab): unknown {
  return HOSTS.map((name) => {
    const { gossip, swarm: { raft, store, member }, engine } = (lab.host(name) as HostNode).tables;
    return JSON.parse(JSON.stringify([
      [...gossip.members.values()].map(({ node, state }) => [node, state]).sort(),
      [...gossip.networks].map(([id, row]) => [id, row.digest, [...row.peers.values()].map(({ node }) => node).sort()]),
      [raft.term, raft.leader, raft.committed], [...store.nodes.values()].map(({ id, state }) => [id, state]),
      [...store.tasks.values()].map(({ id, node, status }) => [id, node, status.state]),
      member.role, [...engine.containers.values()].map((row) => [row.name, row.status]),
    ])) as unknown;
  });
}

const messages = (lab: TestLab, since: number): number =>
  lab.commits.flat().reduce((sum, commit) => sum + (commit.from < since ? 0
    : commit.records.filter(({ kind }) => kind === 'envelope').length), 0);

/** Cuts the leader off for a while. */
function cutLeader(lab: TestLab, thenNs = 3 * MINUTE): void {
  const rule = { id: 'cut', from: ['host1'], to: [], traffic: {}, effect: { kind: 'loss' }, chancePpm: 1_000_000,
    count: 0, until: NEVER };
  for (const { name } of lab.lab.nodes) lab.order(name, { type: 'FaultOrdered', rule } as unknown as AnyRecord);
  lab.wait(40 * SECOND);
  for (const { name } of lab.lab.nodes) lab.order(name, { type: 'FaultLifted', id: 'cut' } as AnyRecord);
  lab.wait(thenNs);
}

it('five hosts that live through an idle quarter of an hour know the same with and without calm', () => {
  const [calm, restless] = [swarm(false), swarm(true)];
  expect(known(calm)).toEqual(known(restless));
  const idleFrom = calm.now;
  for (const lab of [calm, restless]) lab.wait(16 * MINUTE);
  expect(known(calm)).toEqual(known(restless));
  expect(messages(restless, idleFrom)).toBeGreaterThan(15_000);
  expect(messages(calm, idleFrom)).toBeLessThan(50);
  for (const lab of [calm, restless]) cutLeader(lab);
  expect(known(calm)).toEqual(known(restless));
  expect(calm.lab.nodes[calm.host('host2').tables.swarm.raft.leader]!.name).not.toBe('host1');
});

it('probes rest once all hosts have answered after a fault, and a further fault wakes them', () => {
  const [calm, restless] = [swarm(false), swarm(true)];
  const probes = (since: number): number => calm.commits.flat().flatMap(({ records }) => records)
    .filter(({ at, body }) => at >= since && body.type === 'ProbeSent').length;
  for (const lab of [calm, restless]) cutLeader(lab, 50 * SECOND);
  expect(probes(calm.now - 50 * SECOND)).toBeGreaterThan(0);
  expect(probes(calm.now - 15 * SECOND)).toBe(0);
  const again = calm.now;
  for (const lab of [calm, restless]) cutLeader(lab, 0);
  expect(probes(again)).toBeGreaterThan(100);
  expect(known(calm)).toEqual(known(restless));
});
