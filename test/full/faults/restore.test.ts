// Faults that undo themselves: restore and restart.

import { SECOND } from '@netreel/sim';
import { FaultLab } from './lab.js';

function labWith(...names: readonly string[]) {
  const lab = new FaultLab(1);
  for (const name of names) lab.type(`docker run -d --init --name ${name} busybox sleep 10000`);
  const running = (): string => lab.type('docker ps --format {{.Names}}').split('\n').sort().join(' ');
  return { lab, running };
}

it.each(['kill: [web, ended, stopped]', 'power-loss: hosts', 'kill-engine: host1'])(
  '%s starts what it stopped, and nothing else',
  (fault) => {
    const { lab, running } = labWith('web', 'stopped');
    lab.type('docker run --name ended busybox true; docker stop stopped');
    lab.fault(`${fault}, for: 2s, restore: true`);
    lab.seconds(15);
    expect(running()).toBe('web');
    lab.fault(`${fault}, for: 2s`);
    lab.seconds(15);
    expect(running()).toBe('');
  },
);

it('restart stops gracefully, and keeps a container down whatever its policy', () => {
  const { lab, running } = labWith();
  lab.type('docker run -d --restart always --name web busybox sh -c "trap \'echo bye; exit\' TERM; sleep 999 & wait"');
  lab.type('docker run -d --name deaf busybox sleep 999');
  lab.fault('restart: [web, deaf], for: 2s');
  lab.seconds(1);
  expect([running(), lab.type('docker logs web')]).toEqual(['deaf', 'bye']);
  lab.seconds(12);
  expect(running()).toBe('deaf web');
  expect(lab.type('docker events --since 0 --until 0s -f container=deaf --format {{.Action}} | tail -3')).toBe(
    'die\nstop\nstart',
  );
});

it.each([
  ['kill: web, for: 2s, restore: true', 'power-loss: host1, for: 4s'],
  ['power-loss: host1, for: 4s', 'kill: web, for: 1s, restore: true'],
  ['power-loss: host1, for: 2s', 'kill: web, for: 4s, restore: true'],
  ['power-loss: host1, for: 2s, restore: true', 'kill: web, for: 4s, restore: true'],
  ['pause: host1, for: 4s', 'kill: web, for: 1s, restore: true'],
  ['pause: host1, for: 4s', 'restart: web, for: 1s'],
  ['freeze: web, for: 4s', 'kill: web, for: 1s, restore: true'],
  ['freeze: web, for: 4s', 'restart: web, for: 1s'],
  ['freeze: web, for: 4s', 'power-loss: host1, for: 1s, restore: true'],
  ['kill-engine: host1, for: 4s', 'kill: web, for: 1s, restore: true'],
  ['kill-engine: host1, for: 4s', 'restart: web, for: 1s'],
  ['kill-engine: host1, for: 4s, restore: true', 'power-loss: host1, for: 1s, restore: true'],
  ['kill-engine: host1, for: 2s, restore: true', 'power-loss: host1, for: 4s'],
  ['restart: web, for: 2s', 'kill-engine: host1, for: 4s'],
])('a container runs again after { %s } and { %s }', (first, second) => {
  const { lab } = labWith('web');
  lab.fault(first);
  lab.seconds(1);
  lab.fault(second);
  lab.seconds(20);
  expect(lab.type('docker inspect -f {{.State.Status}} web')).toBe('running');
  expect(lab.caveats()).toEqual([]);
});

it('leaves down what the user was stopping, or stopped after its policy had started it', () => {
  const { lab, running } = labWith();
  lab.type('docker run -d --name deaf busybox sleep 999; docker run -d --name web --restart always nginx');
  expect(lab.command('host1', 'docker stop deaf', SECOND)).toBeUndefined();
  lab.fault('kill: [deaf, web], for: 5s, restore: true');
  lab.seconds(1);
  lab.type('docker stop web');
  lab.seconds(10);
  expect(running()).toBe('');
});

it('reports a container that cannot come back', () => {
  const { lab } = labWith();
  lab.type('docker run -d --rm --name web nginx');
  lab.type('docker run --name job busybox true');
  lab.fault('kill: [web, wbe, job], for: 1s, restore: true');
  lab.seconds(2);
  expect(lab.caveats()).toEqual([
    expect.stringContaining('it was removed (container web on host1)'),
    expect.stringContaining('nothing had this name (container wbe of fault-1)'),
    expect.stringContaining('the container was not running (container job of fault-1)'),
  ]);
});

it('brings back containers on an overlay after all managers have lost power, and no old task', () => {
  const lab = new FaultLab(3);
  lab.formSwarm();
  lab.type('docker network create -d overlay --attachable net');
  lab.type('docker service create --name web --mode global nginx');
  for (const host of ['host1', 'host3']) lab.type(`docker run -d --name ${host}-box --network net nginx`, host);
  lab.fault('power-loss: hosts, for: 3s, restore: true');
  lab.seconds(60);
  lab.type('docker exec host1-box curl -sm 2 host3-box');
  expect(lab.type('docker ps -q -f name=web').split('\n')).toHaveLength(1);
});

it.each(['power-loss: host1', 'power-loss: hosts', 'kill-engine: host1', 'kill-engine: hosts'])(
  'a restart policy waits for the leader of the swarm after %s',
  (fault) => {
    const lab = new FaultLab(3);
    lab.formSwarm();
    lab.type('docker network create -d overlay --attachable net');
    const hosts = ['host1', 'host3'];
    for (const host of hosts) lab.type(`docker run -d --name ${host}-box --restart always --network net nginx`, host);
    lab.fault(`${fault}, for: 3s`);
    lab.seconds(40);
    expect(hosts.map((host) => lab.type('docker ps --format {{.Names}}', host))).toEqual(['host1-box', 'host3-box']);
  },
);
