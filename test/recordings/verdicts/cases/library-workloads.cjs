const { test } = require('node:test');
const { startLab } = require('netreel');

const clients = { from: 'host1/box', for: '2s' };
const set = { ...clients, add: 'redis-cli -h db sadd s $value', read: 'redis-cli -h db smembers s' };

async function startRedis(t, clientCommand) {
  const lab = await startLab({ hosts: 1 });
  t.after(() => lab.end());
  const [host] = lab.hosts;
  await host.run('docker network create net');
  await host.run('docker run -d --name db --network net redis:7');
  await host.run(`docker run -dit --name box --network net redis:7 ${clientCommand}`);
  return lab;
}

test('a set keeps its values', async (t) => {
  await (await startRedis(t, 'sh')).workload(set);
});

test('a set without persistence survives a kill', async (t) => {
  const lab = await startRedis(t, 'sh');
  await Promise.all([
    lab.workload(set),
    lab.wait('1s').then(() => lab.fault({ kill: 'db', for: '200ms', restore: true })),
  ]);
});

test('the client lives for 30 s', async (t) => {
  await (await startRedis(t, 'sleep 30')).workload(set);
});

test('a key expires after the workload', async (t) => {
  const lab = await startRedis(t, 'sh');
  await lab.workload({ ...clients, write: 'redis-cli -h db set k $value ex 20', read: 'redis-cli -h db get k' });
});

test('requests outlast a kill of their server', async (t) => {
  const lab = await startRedis(t, 'sh');
  await Promise.all([
    lab.workload({ ...clients, to: 'tcp://db:6379', send: 'PING', availability: { atLeast: '95%' } }),
    lab.wait('1s').then(() => lab.fault({ kill: 'db', for: '500ms', restore: true })),
  ]);
});

test('test commands count to their end', async (t) => {
  const commands = { serial: 'redis-cli -h db incr n', finally: 'test $(redis-cli -h db get n) -gt 0' };
  await (await startRedis(t, 'sh')).workload({ ...clients, for: '5s', commands });
});
