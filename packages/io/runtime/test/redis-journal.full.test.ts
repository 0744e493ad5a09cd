import { once } from 'node:events';
import { readdirSync, statSync, truncateSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { chainHash, genesisHash } from '@netreel/protocol';
import { redisJournal, wallClock, type AppendResult, type Journal, type NodeWriter } from '../src/index.js';
import { until } from './bus-contract.js';
import { journalContract } from './journal-contract.js';
import { commit, commits, manifest, numbers, readAll, startOf } from './sample-commits.js';
import { describeWith, testServer, type TestServer } from './servers-here.js';

const lastChain = (to: number): string =>
  commits(1, to).reduce((chain, each) => chainHash(chain, each.bytes), genesisHash('host1'));


describeWith('redis', 'the journal in Redis', () => {
  let shared: TestServer;
  beforeAll(async () => { shared = await testServer('redis'); });
  afterAll(() => shared.end());

  journalContract(async () => redisJournal(shared.server.url));

  it('keeps a commit as one entry whose id is its moment, so that a range of ids is the history up to a moment',
    async () => {
    const journal = redisJournal(shared.server.url);
    await journal.create(manifest('ids'));
    await (await journal.writer('ids', 'host1')).append(commits(1, 5));
    const redis = new Redis(shared.server.url);
    const entries = await redis.xrange('netreel:{ids/host1}:commits', '-', startOf(4));
    expect(entries.map(([id]) => id)).toEqual([1, 2, 3, 4, 5].map((number) => `${startOf(number)}-${number}`));
    redis.disconnect();
    await journal.close();
  });

  it('notices a commit that somebody changed or took out', async () => {
    const journal = redisJournal(shared.server.url);
    const redis = new Redis(shared.server.url);
    await journal.create(manifest('changed'));
    const writer = await journal.writer('changed', 'host1');
    await writer.append(commits(1, 5));
    await redis.xdel('netreel:{changed/host1}:commits', `${startOf(3)}-3`);
    await expect(readAll(journal, 'changed', 'host1')).rejects.toMatchObject({ code: 'damaged',
      message: expect.stringContaining('commit 3 is missing') as string });
    await redis.xadd('netreel:{changed/host1}:commits', `${startOf(6)}-6`, 'link', Buffer.alloc(32), 'commit',
      'forged');
    await expect(readAll(journal, 'changed', 'host1', { afterNumber: 5 })).rejects.toMatchObject({ code: 'damaged' });
    redis.disconnect();
    await journal.close();
  });
});

describeWith('redis', 'the journal while its Redis fails', () => {
  let test: TestServer;
  let journal: Journal;
  let troubles: string[];

  beforeEach(async () => {
    test = await testServer('redis', { fsync: 'always' });
    troubles = [];
    journal = redisJournal(test.server.url,
      { patienceMs: 120_000, callMs: 60_000, report: (trouble) => troubles.push(trouble) });
    await journal.create(manifest('r'));
  });
  afterEach(async () => {
    await journal.close();
    await test.end();
  });

  it('is complete and exact after many kills in the middle of appends', async () => {
    const writer = await journal.writer('r', 'host1');
    let number = 0;
    let appending = true;
    const append = (async () => {
      while (appending) {
        const result = await writer.append(commits(number + 1, number + 5));
        expect(['appended', 'identical']).toContain(result.kind);
        number += 5;
      }
    })();
    const kills = (async () => {
      for (let kill = 0; kill < 6; kill++) {
        const target = number + 50;
        await until(() => number > target);
        await test.server.kill();
        await test.again();
      }
    })().finally(() => { appending = false; });
    await Promise.all([append, kills]);
    expect(troubles.length).toBeGreaterThan(0);
    expect(await numbers(journal, 'r', 'host1')).toEqual(Array.from({ length: number }, (_, index) => index + 1));
    expect((await journal.last('r', 'host1')).chain).toBe(lastChain(number));
  });

  it('recognises its own append when only the answer was lost', async () => {
    let dropsAnswers = false;
    const relay = createServer((near) => {
      const far = connect(test.server.port, '127.0.0.1').on('error', () => undefined);
      near.on('error', () => undefined).pipe(far);
      far.on('data', (bytes) => { if (!dropsAnswers) near.write(bytes); });
    }).listen(0, '127.0.0.1');
    await once(relay, 'listening');
    const impatient = redisJournal(`redis://127.0.0.1:${(relay.address() as AddressInfo).port}`,
      { patienceMs: 120_000, callMs: 500, report: (trouble) => troubles.push(trouble) });
    const writer = await impatient.writer('r', 'host1');
    await writer.append(commits(1, 3));
    troubles = [];
    dropsAnswers = true;
    const appended = writer.append(commits(4, 6));
    await until(() => troubles.some((trouble) => trouble.includes('longer than 500 ms')));
    dropsAnswers = false;
    expect(await appended).toEqual({ kind: 'identical' });
    expect(await numbers(journal, 'r', 'host1')).toEqual([1, 2, 3, 4, 5, 6]);
    await impatient.close();
    relay.close();
  });

  it('loses and repeats nothing of what was sent ahead when the server goes in between', async () => {
    const writer = await journal.writer('r', 'host1');
    await writer.append(commits(1, 3));
    for (let round = 0; round < 3; round++) {
      const first = 4 + 3_000 * round;
      const appended = [0, 1_000, 2_000].map((ahead) =>
        writer.append(commits(first + ahead, first + ahead + 999)));
      await test.server.kill();
      await test.again();
      for (const result of await Promise.all(appended)) expect(['identical', 'appended']).toContain(result.kind);
    }
    expect(await numbers(journal, 'r', 'host1')).toEqual(commits(1, 9_003).map(({ number }) => number));
    expect(writer.last.chain).toBe(lastChain(9_003));
  });

  describe('appending to the end of a history', () => {
    let admin: Redis;
    let writer: NodeWriter;
    let number: number;
    const next = (): Promise<AppendResult> => writer.append([commit(++number)]);
    beforeEach(async () => {
      admin = new Redis(test.server.url);
      writer = await journal.writer('r', 'host1');
      number = 0;
    });
    afterEach(() => admin.disconnect());

    it('loses nothing when the server forgets the script', async () => {
      await next();
      await admin.script('FLUSH');
      expect(await next()).toEqual({ kind: 'appended', present: 0 });
      expect((await readAll(journal, 'r', 'host1')).at(-1)).toMatchObject({ number, chain: lastChain(number) });
      expect(troubles).toEqual([]);
    });

    it('is fenced, and recognises what is stored', async () => {
      await next();
      expect(await writer.append([commit(number)])).toEqual({ kind: 'identical' });
      expect(await writer.append([commit(number), commit(++number)])).toEqual({ kind: 'appended', present: 1 });
      await journal.writer('r', 'host1');
      expect(await next()).toMatchObject({ kind: 'fenced' });
      expect((await journal.last('r', 'host1')).number).toBe(number - 1);
    });

    it('says so when the server falls silent, and goes on', async () => {
      const impatient = redisJournal(test.server.url,
        { patienceMs: 120_000, callMs: 500, report: (trouble) => troubles.push(trouble) });
      writer = await impatient.writer('r', 'host1');
      await next();
      troubles = [];
      await admin.client('PAUSE', 120_000, 'WRITE');
      const appended = next();
      await until(() => troubles.some((trouble) => trouble.includes('longer than 500 ms')));
      await admin.client('UNPAUSE');
      expect(['identical', 'appended']).toContain((await appended).kind);
      expect((await impatient.last('r', 'host1')).chain).toBe(lastChain(number));
      await impatient.close();
    });
  });

  it('reads through a restart', async () => {
    await (await journal.writer('r', 'host1')).append(commits(1, 5_000));
    const found: number[] = [];
    let back: Promise<void> | undefined;
    for await (const stored of journal.read('r', 'host1')) {
      found.push(stored.number);
      if (found.length === 1_500) {
        await test.server.kill();
        back = test.again();
      }
    }
    // Also when everything was read before it was back: a server that nobody knows would be left behind.
    await back;
    expect(found).toHaveLength(5_000);
  });

  it('is told as regressed when the store lost its tail, and takes the tail again', async () => {
    const writer = await journal.writer('r', 'host1');
    await writer.append(commits(1, 40));
    for (const number of [41, 42, 43]) await writer.append([commit(number)]);
    await test.server.kill();
    const folder = join(test.dataDir, 'appendonlydir');
    const log = join(folder, readdirSync(folder).find((name) => name.endsWith('.incr.aof'))!);
    truncateSync(log, statSync(log).size - 10);
    await test.again();
    const result = await writer.append([commit(44)]);
    expect(result).toMatchObject({ kind: 'regressed', last: { number: 42, chain: lastChain(42) } });
    expect(await writer.append(commits(43, 44))).toEqual({ kind: 'appended', present: 0 });
    expect((await journal.last('r', 'host1')).chain).toBe(lastChain(44));
  });

  it('leaves no hole when memory is full, says so, and goes on when there is room', async () => {
    const writer = await journal.writer('r', 'host1');
    const admin = new Redis(test.server.url);
    await admin.config('SET', 'maxmemory', '1');
    const appended = writer.append(commits(1, 100));
    await until(() => troubles.some((trouble) => trouble.includes('OOM')));
    await admin.config('SET', 'maxmemory', '0');
    expect(await appended).toEqual({ kind: 'appended', present: 0 });
    expect(await numbers(journal, 'r', 'host1')).toHaveLength(100);
    admin.disconnect();
  });

  it('goes on after a sleep in the middle of a call: time in which nobody tried spends no patience', async () => {
    let sleptMs = 0;
    let back: Promise<void> | undefined;
    const clock = { ...wallClock, nowMs: () => wallClock.nowMs() + sleptMs };
    const sleepy = redisJournal(test.server.url, { patienceMs: 120_000, callMs: 1_000, clock, report: () => {
      // As for a copy of a process that is woken an hour after it was made.
      if (sleptMs === 0) back = test.again();
      sleptMs = 3_600_000;
    } });
    await test.server.kill();
    expect((await sleepy.manifest('r'))?.run).toBe('r');
    expect(sleptMs).toBe(3_600_000);
    // Its answer may come before it is known to be back.
    await back;
    await sleepy.close();
  });

  it('gives up after its patience, in one line without the password', async () => {
    await test.server.stop();
    const impatient = redisJournal(`redis://user:secret@127.0.0.1:${test.server.port}`,
      { patienceMs: 200, callMs: 100 });
    const error = await impatient.runs().then(() => new Error('answered'), (found: Error) => found);
    expect(error).toMatchObject({ code: 'unavailable' });
    expect(error.message).not.toMatch(/secret|\n/);
    await impatient.close();
  });
});
