// The built-in clients for AMQP, NATS and ZooKeeper, against real servers. The servers' own answers count the values.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readCheckedWorkload } from '../../packages/labs/scenario/test/checked-workload.js';
import { netreel, temporaryFolder } from '../support/command.js';
import { testImageStore } from '../support/images/store.js';

const folder = temporaryFolder();
const TIME_MS = 600_000;

async function expectHeld(image: string, scenario: object): Promise<void> {
  const file = join(folder, `${image}.yaml`);
  writeFileSync(file, JSON.stringify({ hosts: 1, images: { [`test/${image}`]: 'real' }, ...scenario }));
  const environment = { NETREEL_IMAGE_STORE: await testImageStore(image) };
  const { status, stdout, stderr } = await netreel(['run', file], { home: join(folder, 'home'), environment });
  expect(status === 0 ? 'held' : stdout + stderr).toBe('held');
}

/** Each client adds a value twice a second, for two seconds. */
const workloadOf = (client: string, more: object) => ({
  name: 'values',
  from: 'router',
  for: '2s',
  rate: '2/s',
  keys: ['a'],
  add: { client },
  read: { client },
  ...more,
});

/** A step whose output is the workload's history. Its own name keeps it from getting the orders for a checked one. */
const historyOf = (workload: object, pattern: string) => ({
  router: `${readCheckedWorkload({ ...workload, name: 'raw' }).command} | cat`,
  expect: { stdout: `/${pattern}/` },
});

it(
  'writes nodes to ZooKeeper, reads them from each member, and finds the leader',
  () => {
    const client = 'zookeeper://$target';
    const group = {
      to: ['host1:2181', 'host1:2182'],
      group: { name: 'zoo', members: ['zoo1', 'zoo2'] },
      leader: { client },
    };
    const member = (id: number) => ({
      host1:
        `docker run -d --name zoo${id} --network net -p 218${id}:2181 -e ZOO_MY_ID=${id} `
        + '-e ZOO_SERVERS="server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181" '
        + '-e JVMFLAGS="-Xint -XX:+UseSerialGC" test/zookeeper',
    });
    const status = (port: number, line: string) => ({
      router: `echo srvr | nc host1 ${port}`,
      expect: { stdout: `/^${line}$/m` },
      within: '60s',
    });
    return expectHeld('zookeeper', {
      steps: [
        { host1: 'docker network create net' },
        member(1),
        member(2),
        status(2182, 'Mode: leader'),
        status(2181, 'Node count: 5'),
        historyOf(workloadOf(client, group), '"leaders":\\[\\{"at":\\d+,"member":"zoo2"\\}\\]'),
        // The key's node, with the eight values of the two clients and one from before and after them.
        status(2181, 'Node count: 16'),
        { workload: workloadOf(client, group) },
      ],
    });
  },
  TIME_MS,
);

// Erlang seeks each module in a hundred folders in turn. Naming the usual ones first saves most calls of a start.
const START_RABBITMQ = `
usual=$(echo /usr/lib/rabbitmq/lib/*/plugins/{rabbit,rabbit_common,rabbitmq_prelaunch,ra,cuttlefish}-*/ebin \\
  /usr/lib/erlang/lib/{stdlib,kernel,mnesia,compiler}-*/ebin)
RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-pa $usual +S 1" exec rabbitmq-server`;

// The declaration fails unless the queue is a durable quorum queue already.
// The messages get no acknowledgement, so they return to the queue for the final reads.
const LIST_QUEUE = `
import pika
channel = pika.BlockingConnection(pika.URLParameters('amqp://ann:sesame@localhost/shop')).channel()
channel.queue_declare('netreel-a', durable=True, arguments={'x-queue-type': 'quorum', 'x-delivery-limit': 10000})
print([int(body) for body in iter(lambda: channel.basic_get('netreel-a')[2], None)])`;

it(
  'publishes messages to RabbitMQ, reads them without taking them, and says why a login fails',
  () => {
    const workloadAs = (login: string, host: string) =>
      workloadOf(`amqp://${login}@$target/${host}`, { to: ['host1:5672'], clients: 1, recover: '1s' });
    const account = '-e RABBITMQ_DEFAULT_USER=ann -e RABBITMQ_DEFAULT_PASS=sesame -e RABBITMQ_DEFAULT_VHOST=shop';
    return expectHeld('rabbitmq', {
      files: { 'app/start.sh': START_RABBITMQ, 'app/list.py': LIST_QUEUE },
      steps: [
        { host1: `docker run -d --name queue -p 5672:5672 ${account} -v /app:/app test/rabbitmq bash /app/start.sh` },
        { host1: 'docker logs queue 2>&1 | grep "Server startup complete"', within: '60s' },
        { workload: workloadAs('ann:sesame', 'shop') },
        { wait: '4s' },
        // The first three values are the calibration's.
        { host1: 'docker exec queue python3 /app/list.py', expect: { stdout: '[101, 102, 103, 104, 105, 106, 107]' } },
        historyOf(workloadAs('ann:wrong', 'shop'), 'ACCESS_REFUSED'),
        historyOf(workloadAs('ann:sesame', 'mall'), 'NOT_ALLOWED'),
      ],
    });
  },
  TIME_MS,
);

it.each([
  ['none', /✓ no-lost-writes of values: .*the final reads of host1, host2, host3 agreed/],
  ['*.blk', /✗ no-lost-writes of values: lost write: the final read on host1 lacks/],
])(
  'reads the replica of each NATS server, with the damaged files %s',
  async (damaged, verdict) => {
    const hosts = ['host1', 'host2', 'host3'];
    const routes = hosts.map((host) => `"nats://${host}:6222"`).join();
    const files = {
      'nats.conf':
        `jetstream { store_dir: /data, sync_interval: always }\n`
        + `cluster { name: lab, port: 6222, routes: [${routes}] }`,
    };
    const path = `/data/jetstream/*/streams/*/msgs/${damaged}`;
    const steps = [
      ...hosts.map((host, place) => ({
        [host]:
          `docker run -d --name n${place + 1} --network host -v data:/data -v /nats.conf:/nats.conf `
          + `-m 256m --entrypoint nats-server test/nats-2.10 -n ${host} -c /nats.conf`,
      })),
      { wait: '5s' },
      { workload: workloadOf('nats://$target', { to: hosts, for: '6s', rate: '10/s', recover: '10s', settle: '2s' }) },
      { wait: '4s' },
      { fault: { restart: 'n1', for: '2s' } },
      { wait: '4s' },
      { fault: { kill: 'n1', bitflip: 'n1', path, bits: 1, restore: true, for: '1s', optional: damaged === 'none' } },
    ];
    const file = join(folder, 'nats.yaml');
    // With this seed the server survives the damage, and drops messages.
    writeFileSync(file, JSON.stringify({ seed: 2, hosts: 3, images: 'real', files, steps }));
    const environment = { NETREEL_IMAGE_STORE: await testImageStore('nats-2.10') };
    expect((await netreel(['run', file], { home: join(folder, 'home'), environment })).stdout).toMatch(verdict);
  },
  TIME_MS,
);
