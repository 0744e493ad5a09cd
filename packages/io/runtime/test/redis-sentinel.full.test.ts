// A master, a replica and a Sentinel.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { connectRedis, redisJournal } from '../src/index.js';
import { until } from './bus-contract.js';
import { commits, manifest, numbers } from './sample-commits.js';
import { describeWith, testServer, type TestServer } from './servers-here.js';

describeWith('redis', 'Redis behind a Sentinel', () => {
  let master: TestServer;
  let replica: TestServer;
  let sentinel: TestServer;
  let admin: Redis;
  const at = (rest: string): string => `redis+sentinel://127.0.0.1:${sentinel.server.port}/${rest}`;

  beforeAll(async () => {
    master = await testServer('redis', { extraArguments: ['--repl-diskless-sync-delay', '0'] });
    replica = await testServer('redis', { extraArguments: ['--replicaof', '127.0.0.1', String(master.server.port)] });
    const client = new Redis(replica.server.url);
    while (!(await client.info('replication')).includes('master_link_status:up')) await sleep(20);
    client.disconnect();
    const configFile = join(master.dataDir, 'sentinel.conf');
    writeFileSync(configFile, `sentinel monitor main 127.0.0.1 ${master.server.port} 1\n`);
    sentinel = await testServer('redis', { configFile, extraArguments: ['--appendonly', 'no', '--sentinel'] });
    admin = new Redis(sentinel.server.url);
  });
  afterAll(async () => {
    admin.disconnect();
    for (const each of [sentinel, replica, master]) await each.end();
  });

  it('names the mistake in an address', async () => {
    await expect(connectRedis(at('other'))).rejects.toThrow('monitor no master of this name');
    await expect(connectRedis(sentinel.server.url)).rejects.toThrow('it is a Sentinel');
    await expect(connectRedis(`redis+sentinel://127.0.0.1:${master.server.port}/main`)).rejects.toThrow(
      'it is not a Sentinel',
    );
    await expect(connectRedis(at('main?sentinelUsername=ann&sentinelPassword=wrong'))).rejects.toThrow(
      'need their own credentials',
    );
  });

  it('picks the master from a list of servers', async () => {
    const client = await connectRedis(`${replica.server.url},${master.server.url}`);
    expect(await client.set('key', 'value')).toBe('OK');
    client.disconnect();
  });

  it('follows a failover, in the journal and in a long-lived client', async () => {
    await admin.call('ACL', 'SETUSER', 'ann', 'on', '>pass', '+@all', '&*');
    const url = at('main?sentinelUsername=ann&sentinelPassword=pass');
    const journal = redisJournal(url, { patienceMs: 120_000 });
    const client = (await connectRedis(url)) as Redis;
    await journal.create(manifest('moves'));
    const writer = await journal.writer('moves', 'host1');
    await writer.append(commits(1, 3));
    await client.incr('count');
    await client.wait(1, 0);
    // A third client reaches the Sentinel through a relay. It hears of the failover while its question is held back.
    let held: (() => void)[] | undefined;
    let heard = '';
    const relay = createServer((near) => {
      const far = connect(sentinel.server.port, '127.0.0.1').on('error', () => undefined);
      far
        .on('data', (bytes) => {
          heard += bytes.toString();
        })
        .pipe(near.on('error', () => undefined));
      near.on('close', () => far.destroy());
      if (held === undefined) near.pipe(far);
      else held.push(() => near.pipe(far));
    }).listen(0, '127.0.0.1');
    await once(relay, 'listening');
    const asking = (await connectRedis(
      url.replace(`:${sentinel.server.port}/`, `:${(relay.address() as AddressInfo).port}/`),
    )) as Redis;
    await until(() => heard.includes('+switch-master'));
    held = [];
    await master.server.kill();
    await until(() => held!.length > 0);
    while ((await admin.call('SENTINEL', 'FAILOVER', 'main').catch(() => 'not yet')) !== 'OK') await sleep(50);
    expect((await writer.append(commits(4, 6))).kind).toBe('appended');
    expect(await numbers(journal, 'moves', 'host1')).toHaveLength(6);
    expect(await client.incr('count')).toBe(2);
    for (const release of held) release();
    held = undefined;
    expect(await asking.incr('count')).toBe(3);
    for (const each of [client, asking]) each.disconnect();
    relay.close();
    await journal.close();
  });
});
