// A journal spread over a Redis Cluster, also while its slots move.

import { Redis } from 'ioredis';
import { connectRedis, redisJournal } from '../src/index.js';
import { freePort } from '../src/servers.js';
import { journalContract } from './journal-contract.js';
import { commits, manifest, numbers } from './sample-commits.js';
import { describeWith, testServer, type TestServer } from './servers-here.js';

const SLOTS = 16_384;
const KEY = 'netreel:{moved/host1}:commits';

describeWith('redis', 'the journal in a Redis Cluster', () => {
  let nodes: readonly TestServer[];
  let admins: readonly Redis[];
  let url: string;

  beforeAll(async () => {
    const ports = [await freePort(), await freePort(), await freePort()];
    nodes = await Promise.all(
      ports.map((port) =>
        testServer('redis', { extraArguments: ['--cluster-enabled', 'yes', '--cluster-port', String(port)] }),
      ),
    );
    admins = nodes.map(({ server }) => new Redis(server.url));
    url = nodes[1]!.server.url;
    const share = Math.ceil(SLOTS / nodes.length);
    for (const [place, admin] of admins.entries()) {
      await admin.call('CLUSTER', 'ADDSLOTSRANGE', place * share, Math.min((place + 1) * share, SLOTS) - 1);
      await admin.call('CLUSTER', 'SET-CONFIG-EPOCH', place + 1);
    }
    for (const [place, { server }] of nodes.entries()) {
      await admins[0]!.call('CLUSTER', 'MEET', '127.0.0.1', server.port, ports[place]!);
    }
    for (const admin of admins) {
      while (!String(await admin.call('CLUSTER', 'INFO')).includes('cluster_state:ok')) {
        await new Promise((resolve) => {
          setTimeout(resolve, 50);
        });
      }
    }
  });
  afterAll(async () => {
    for (const admin of admins) admin.disconnect();
    for (const node of nodes) await node.end();
  });

  journalContract(async () => redisJournal(url));

  it('is discovered by connectRedis from the address of one node', async () => {
    const client = await connectRedis(url);
    for (const key of ['a', 'b', 'c']) expect(await client.incr(key)).toBe(1);
    client.disconnect();
  });

  it('follows a history whose slot moves to another node, while it is written', async () => {
    const journal = redisJournal(url);
    await journal.create(manifest('moved'));
    const writer = await journal.writer('moved', 'host1');
    await writer.append(commits(1, 50));
    const slot = Number(await admins[0]!.call('CLUSTER', 'KEYSLOT', KEY));
    const from = Math.floor(slot / Math.ceil(SLOTS / nodes.length));
    const to = (from + 1) % nodes.length;
    const ids = await Promise.all(admins.map(async (admin) => String(await admin.call('CLUSTER', 'MYID'))));
    await admins[to]!.call('CLUSTER', 'SETSLOT', slot, 'IMPORTING', ids[from]!);
    await admins[from]!.call('CLUSTER', 'SETSLOT', slot, 'MIGRATING', ids[to]!);
    const appended = writer.append(commits(51, 100));
    for (;;) {
      const keys = (await admins[from]!.call('CLUSTER', 'GETKEYSINSLOT', slot, 100)) as string[];
      if (keys.length === 0) break;
      await admins[from]!.call('MIGRATE', '127.0.0.1', nodes[to]!.server.port, '', 0, 5_000, 'KEYS', ...keys);
    }
    for (const place of [to, from]) await admins[place]!.call('CLUSTER', 'SETSLOT', slot, 'NODE', ids[to]!);
    expect(['appended', 'identical']).toContain((await appended).kind);
    await writer.append(commits(101, 150));
    expect(await numbers(journal, 'moved', 'host1')).toHaveLength(150);
    expect(await admins[to]!.xlen(KEY)).toBe(150);
    await journal.close();
  });
});
