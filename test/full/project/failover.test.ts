// Groups of replicated servers, from init to the drill's rows and figures.

import { SECOND } from '@netreel/sim';
import { readCheckedWorkload } from '../../../packages/labs/scenario/test/checked-workload.js';
import { temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { drillFolder } from './drill-folder.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();
const TIME_MS = 600_000;
const FOLLOW = '--replicaof db2 6379';

const projectOf = (services: object) =>
  new ProjectFolder(top, {
    'compose.yaml': JSON.stringify({ services }),
    'redis.conf': '# requirepass old\nrequirepass sesame\nmasterauth sesame\nappendonly yes\nappendfsync always\n',
  });
const redis = (options = '', more = {}) => ({
  image: 'redis:7',
  restart: 'always',
  volumes: ['./redis.conf:/redis.conf:ro'],
  command: `redis-server /redis.conf ${options}`,
  ...more,
});

it(
  'finds members without ports, spreads them, and gives rows to roles and odd members',
  async () => {
    const folder = projectOf({
      db1: redis(FOLLOW),
      cache: redis(),
      db2: redis(),
      db3: redis(FOLLOW),
      db4: redis(FOLLOW, { restart: 'no' }),
    });
    const { stdout } = await folder.init('--images simulated --hosts 4');
    expect(stdout).toContain('db1, db2, db3, db4 are the group db');
    expect(new Set(folder.read('netreel.yaml').match(/(?<=db\d: )host\d/g)).size).toBe(4);
    expect(folder.read('netreel.yaml')).not.toContain('sesame');
    expect(folder.read('netreel.yaml')).toContain('tolerated-loss: 0s');

    const { rows, cells } = await drillFolder(folder, { faults: ['delay', 'lost', 'link'] });
    expect(rows.map(({ name }) => name)).toEqual(['cache', 'db4', 'db:leader', 'db:follower']);
    expect(cells.filter(({ fault }) => fault === 'lost')).toMatchObject([
      { action: 'the leader db2 is lost for good', groups: [{ failure: 'no failover', lost: 0 }] },
      { state: 'unaffected', groups: [{ noWritesNs: 0, lost: 0 }] },
    ]);
    expect(cells.find(({ fault }) => fault === 'link')!.variants).toMatchObject(
      ['', 'deaf', 'mute'].map((name) => ({ name, state: 'unaffected' })),
    );
    const own = await drillFolder(folder, { services: ['db2'], faults: ['freeze'] });
    expect(own.cells).toMatchObject([{ service: 'db2', action: 'db2 is frozen for 3s' }]);
    const all = await drillFolder(folder, { services: ['db:all'], faults: ['restarts'] });
    expect(all.cells[0]!.action).toContain('db1, db3, db4, db2 are restarted in turn');
    expect(all.findings).toEqual([]);
  },
  TIME_MS,
);

it(
  'measures how much a group loses with its power, and fails the drill that init has written',
  async () => {
    const lazy = '--appendfsync no';
    const folder = projectOf({ db1: redis(`${FOLLOW} ${lazy}`), db2: redis(lazy) });
    await folder.init('--images simulated');
    const { verdict, findings } = await drillFolder(folder, { services: ['db:all'], faults: ['power-loss'] });
    expect([verdict, findings]).toMatchObject(['failed', [{ rule: 'group-loses-writes', impact: 'major' }]]);
    expect(findings[0]!.lossReach!.lostNs).toBeGreaterThan(20 * SECOND);
  },
  TIME_MS,
);

itInRelease(
  'takes the replicas of one service for members, and no pause for an outage',
  async () => {
    const folder = projectOf({ db2: redis(), copy: redis(FOLLOW, { deploy: { replicas: 2 } }) });
    expect((await folder.init('--images simulated')).stdout).toContain('db2, copy.1, copy.2 are the group');
    const { cells } = await drillFolder(folder, { services: ['redis'], faults: ['lost', 'idle'] });
    expect(cells.slice(1, 3)).toMatchObject([
      { fault: 'idle', state: 'unaffected', groups: [{ noWritesNs: 0 }] },
      { action: 'the follower copy.1 is lost for good', state: 'unaffected' },
    ]);
  },
  TIME_MS,
);

it(
  'finds members that meet at the ports of their host, and leaves them there',
  async () => {
    const folder = projectOf({
      db1: redis('--replicaof host.docker.internal 7002', { extra_hosts: ['host.docker.internal:host-gateway'] }),
      db2: redis('', { ports: ['7002:6379'] }),
    });
    expect((await folder.init('--images simulated --hosts 2')).stdout).toContain('db1, db2 are the group db');
    expect(new Set(folder.read('netreel.yaml').match(/(?<=db\d: )host\d/g)).size).toBe(1);
  },
  TIME_MS,
);

it(
  'says why a group gets no writes',
  async () => {
    const folder = projectOf({ db1: redis(FOLLOW), db2: redis('--min-replicas-to-write 2') });
    expect((await folder.init('--images simulated')).stdout).toMatch(/failover is not tested: .*NOREPLICAS/);
    expect(folder.read('netreel.yaml')).not.toContain('group:');
  },
  TIME_MS,
);

itInRelease(
  'finds the leader of real NATS servers, which all take writes',
  async () => {
    const names = ['n1', 'n2', 'n3'];
    const routes = names.map((each) => `nats://${each}:6222`).join();
    const cluster = `--cluster_name c --cluster nats://0.0.0.0:6222 --routes ${routes}`;
    const folder = projectOf(
      Object.fromEntries(
        names.map((name) => [name, { image: 'test/nats', command: `-js -n ${name} --auth sesame ${cluster}` }]),
      ),
    );
    folder.env['NETREEL_IMAGE_STORE'] = process.env['NETREEL_IMAGE_STORE'] = await testImageStore('nats');
    await folder.netreel('init');
    const { cells, findings } = await drillFolder(folder, { faults: ['lost'], lastingNs: 10 * SECOND });
    expect(findings).toEqual([]);
    expect(cells.map(({ groups }) => groups![0])).toMatchObject([{ hasFailedOver: true, lost: 0 }, { noWritesNs: 0 }]);
    expect(cells[0]!.groups![0]!.noWritesNs).toBeGreaterThan(3 * SECOND);
  },
  TIME_MS,
);

it(
  "shows the process of a listener, for which Galera's state transfer waits",
  async () => {
    const inode = '$(ls -l /proc/$!/fd | grep -o "socket:.*" | tr -dc 0-9)';
    const line = `nc -l -p 4444 & sleep 1; grep " 0A .* ${inode} 1 " /proc/net/tcp /proc/net/tcp6`;
    const steps = [{ host1: `docker run test/busybox sh -c '${line}'` }];
    const folder = new ProjectFolder(top, { 'run.yaml': JSON.stringify({ hosts: 1, images: 'real', steps }) });
    folder.env['NETREEL_IMAGE_STORE'] = await testImageStore('busybox');
    expect(await folder.netreel('run run.yaml')).toMatchObject({ status: 0 });
  },
  TIME_MS,
);

it.each([
  [{ to: ['a:1'] }, 'each with its own value of to'],
  [{ clients: 3 }, 'two clients'],
  [{ keys: 2 }, 'on one key'],
  [{ add: { client: 'redis://a:1' } }, 'add must use $target'],
  [{ add: { client: 'kafka://$target' } }, 'expected a URL of amqp'],
  [{ leader: { client: 'redis://$target' } }, 'has only add, read'],
  [{ group: undefined, leader: 'ask $target' }, 'needs the key group'],
])('refuses a group with %j', (change, problem) => {
  const client = { client: 'redis://$target' };
  const workload = {
    name: 'w',
    from: 'router',
    for: '1s',
    to: ['a:1', 'b:1'],
    add: client,
    read: client,
    group: { name: 'db', members: ['a', 'b'] },
  };
  expect(() => readCheckedWorkload({ ...workload, ...change })).toThrow(problem);
});
