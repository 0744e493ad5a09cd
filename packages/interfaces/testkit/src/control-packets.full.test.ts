// Daemons' messages take a shortcut in a plain lab, and are packets in any other. Users must see the same either way.

import { hostInputs } from '@netreel/host/records';
import { type AnyRecord, type LabSpec, NEVER, SECOND, recordOf } from '@netreel/sim';
import { TestLab, labOf } from './lab.js';

const HOSTS = ['host1', 'host2', 'host3', 'host4'];
/** The longest that gossip's suspicion takes to become a failure. */
const SETTLING_SECONDS = 60;

function cluster(spec: Partial<LabSpec> = {}, managers = 3, hosts = HOSTS) {
  const lab = new TestLab({ ...labOf(hosts.length, 1, managers === 0), ...spec });
  const say = (host: string, line: string) => {
    const { stdout, stderr } = lab.command(host, line, 120 * SECOND)!;
    return (stdout + stderr).trim().split('\n').sort().join('\n');
  };
  const wait = (seconds: number) => lab.wait(seconds * SECOND);
  const order = (body: AnyRecord) => lab.lab.nodes.forEach(({ name }) => lab.order(name, body));
  const fault = (rule: object) => {
    const usual = { id: 'f', from: [], to: [], traffic: {}, chancePpm: 1_000_000, count: 0, until: NEVER };
    order(recordOf(hostInputs, { type: 'FaultOrdered', rule: { ...usual, effect: { kind: 'loss' }, ...rule } }));
    return () => order(recordOf(hostInputs, { type: 'FaultLifted', id: 'f' }));
  };
  if (managers > 0) say('host1', 'docker swarm init');
  for (const [index, host] of managers > 0 ? hosts.slice(1).entries() : []) {
    const token = say('host1', `docker swarm join-token -q ${index + 1 < managers ? 'manager' : 'worker'}`);
    say(host, `docker swarm join --token ${token} 192.168.65.11:2377`);
  }
  say('host1', 'docker network create -d overlay --attachable ov');
  say('host1', `docker service create -d --name web --network ov --mode global busybox sh -c 'echo up; sleep 1d'`);
  say('host2', 'docker run -dit --name client --network ov busybox');
  wait(10);
  const view = () => ({
    nodes: say('host2', `docker node ls --format '{{.Hostname}} {{.Status}}'`),
    tasks: say('host2', 'docker exec client nslookup -type=a tasks.web.').match(/Address: 10\./g)?.length,
    members: hosts.map((host) => [...lab.host(host).tables.gossip.members.values()].map(({ state }) => state).sort()),
  });
  const sent = (type: string) =>
    lab.commits
      .flat()
      .flatMap(({ records }) => records)
      .some(({ body }) => body.type === type);
  return { lab, say, wait, fault, view, sent };
}

const badMessages = (lab: TestLab) =>
  HOSTS.map(
    (host) =>
      lab
        .host(host)
        .kernel.drops()
        .find(({ reason }) => reason === 'bad-control-message')?.count ?? 0,
  );

it.each<[string, object, number]>([
  ['a worker that is cut off', { from: ['host4'] }, 3],
  ['a leader without power', { from: ['host1'], effect: { kind: 'power-loss' } }, 3],
  ['a killed engine', { from: ['host4'], effect: { kind: 'engine-killed' } }, 3],
  ['a paused manager', { from: ['host3'], effect: { kind: 'pause' } }, 3],
  ['blocked gossip', { traffic: { ports: [7946] } }, 3],
  ['lost heartbeats', { from: ['host4'], traffic: { kinds: ['AgentHeartbeatSent', 'AgentSessionAsked'] } }, 3],
  ['a host that is cut off from the overlay service', { from: ['host4'] }, 0],
])('%s looks the same with and without the shortcut', (_, rule, managers) => {
  const [direct, packets] = [true, false].map((shortcuts) => {
    const { lab, say, wait, fault, view, sent } = cluster({ shortcuts }, managers);
    const before = { ...view(), logs: say('host2', 'docker service logs --raw web') };
    const heal = fault(rule);
    wait(SETTLING_SECONDS);
    const during = view();
    heal();
    wait(SETTLING_SECONDS);
    expect(sent('AssignmentsSent')).toBe(shortcuts);
    expect(badMessages(lab)).toEqual([0, 0, 0, 0]);
    return { before, during, after: view() };
  });
  expect(packets).toEqual(direct);
  expect(direct).toMatchObject({ before: { tasks: 4, logs: 'up\nup\nup\nup' }, after: { tasks: 4 } });
  expect(direct!.before).not.toMatchObject(direct!.during);
});

it.each([true, false])('a session outlives a stateful firewall until Docker restarts; shortcuts: %s', (shortcuts) => {
  const { lab, say, wait } = cluster({ shortcuts }, 1);
  const state = () => (wait(40), say('host1', 'docker node inspect -f {{.Status.State}} host4'));
  lab.shell('host1', 'iptables -A INPUT -p tcp --dport 2377 -m conntrack --ctstate NEW -j DROP');
  expect(state()).toBe('ready');
  lab.shell('host4', 'systemctl restart docker');
  expect(state()).toBe('down');
});

it('a path that loses large packets passes heartbeats, but no large assignment', () => {
  const { say, wait, fault } = cluster({}, 1);
  const heal = fault({ to: ['host4'], effect: { kind: 'mtu', mtu: 1300, answers: false } });
  say('host1', `docker service create -d --name big --mode global -e A=${'a'.repeat(3000)} nginx`);
  const running = () => (wait(40), HOSTS.filter((host) => say(host, 'docker ps -qf name=big') !== ''));
  expect(running()).toEqual(HOSTS.slice(0, 3));
  heal();
  expect(running()).toEqual(HOSTS);
});

it("the swarm's ports are open, and strangers' bytes do no harm", () => {
  const { lab, view, wait } = cluster();
  const before = view();
  const probe = (host: number, port: number) => lab.shell('router', `nc -z -w 1 192.168.65.${host} ${port}`).exitCode;
  expect([probe(11, 2377), probe(14, 2377), probe(14, 7946)]).toEqual([0, 1, 0]);
  for (const bytes of ['GET / HTTP/1.0\\n\\n', '\\0\\0\\0\\0\\0\\0\\0\\0\\0']) {
    for (const port of ['2377', '7946', '7946 -u'])
      lab.shell('router', `printf '${bytes}' | nc -w 1 192.168.65.11 ${port}`);
  }
  wait(15);
  expect(view()).toEqual(before);
  expect(badMessages(lab)).toEqual([6, 0, 0, 0]);
});

// Docker 28.5 gives the same states.
it.each([
  [60, 4500, 'ready'],
  [60, 5500, 'down'],
  [5, 4500, 'ready'],
  [5, 5500, 'down'],
])('with a heartbeat of %d s, a node behind a delay of %d ms is %s', (period, delayMs, state) => {
  for (const shortcuts of [true, false]) {
    const { say, wait, fault } = cluster({ shortcuts }, 1, ['host1', 'host2']);
    say('host1', `docker swarm update --dispatcher-heartbeat ${period}s`);
    const delay = { kind: 'delay', delayNs: delayMs * 1e6, jitterNs: 0, distribution: 'uniform', correlationPpm: 0 };
    fault({ from: ['host2'], effect: delay });
    wait(4 * period + 15);
    expect(say('host1', 'docker node inspect -f {{.Status.State}} host2')).toBe(state);
  }
});

it('hosts without overlays send no packets for the overlay service, whatever their rules', () => {
  const lab = new TestLab(labOf(2));
  lab.shell('host1', 'iptables -A OUTPUT -o eth0 -j DROP');
  expect(lab.command('host1', 'docker network ls', SECOND)!.exit).toBe(0);
  lab.wait(10 * SECOND);
  expect(lab.shell('host1', 'iptables -vnL OUTPUT').stdout).toMatch(/ 0 +0 DROP/);
  expect(lab.command('host1', 'docker network create -d overlay ov', 60 * SECOND)!.exit).toBe(1);
  expect(lab.command('host2', 'docker network create -d overlay ov', SECOND)!.exit).toBe(0);
});
