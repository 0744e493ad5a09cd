import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type * as Threads from 'node:worker_threads';
import { genesisHash, chainHash } from '@netreel/protocol';
import { type CommitBytes, type Journal, type JournalPlace, type NodeWriter, fileJournal, threadedJournal,
} from '../src/index.js';
import { journalContract } from './journal-contract.js';
import { commit, commits, manifest, numbers, readAll } from './sample-commits.js';
import { describeWith, testServer, type TestServer } from './servers-here.js';

// Here the sources run; a thread can only load what was built.
jest.mock('node:worker_threads', () => {
  const threads = jest.requireActual<typeof Threads>('node:worker_threads');
  class BuiltWorker extends threads.Worker {
    constructor(file: string, options: Threads.WorkerOptions) {
      super(file.replace('/src/', '/dist/'), options);
    }
  }
  return { ...threads, Worker: BuiltWorker };
});

const directory = mkdtempSync(join(tmpdir(), 'netreel-thread-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const LARGE_BYTES = 64 * 1024;
/** The first ones are enough to start the thread. Small ones follow, so a slow start does not multiply the work. */
const filler = (number: number): CommitBytes =>
  (number > 24 ? commit(number) : { ...commit(number), bytes: Buffer.alloc(LARGE_BYTES, number) });

/** Appends until the thread writes: it opens a writer of its own, which fences the first. */
async function writeUntilMoved(writer: NodeWriter, next = 1): Promise<number> {
  const deadline = performance.now() + 120_000;
  let number = next;
  while (writer.epoch === 1) {
    if (performance.now() > deadline) throw new Error(`no thread after ${number} commits`);
    expect(await writer.append([filler(number++)])).toEqual({ kind: 'appended', present: 0 });
    await new Promise((resolve) => { setTimeout(resolve, 5); });
  }
  return number - 1;
}

/** A journal whose thread writes from now on. */
async function moved(place: JournalPlace): Promise<Journal> {
  const journal = threadedJournal(place);
  await journal.create(manifest('first', '2026-01-01T00:00:00.000Z'));
  await writeUntilMoved(await journal.writer('first', 'host1'));
  await journal.remove('first');
  return journal;
}

describe('the journal in files that a thread writes', () => {
  journalContract(() => moved({ kind: 'files', directory: join(directory, 'contract') }));

  it('writes short runs itself', async () => {
    const journal = threadedJournal({ kind: 'files', directory: join(directory, 'short') });
    await journal.create(manifest('r'));
    const writer = await journal.writer('r', 'host1');
    await writer.append(commits(1, 100));
    await new Promise((resolve) => { setTimeout(resolve, 300); });
    await writer.append(commits(101, 200));
    expect(writer.epoch).toBe(1);
    await journal.close();
  });

  it('hands a run over while all its nodes write, and not one commit is lost or written twice', async () => {
    const folder = join(directory, 'moving');
    const journal = threadedJournal({ kind: 'files', directory: folder });
    await journal.create(manifest('r'));
    const names = ['host1', 'host2', 'host3'];
    const writers = await Promise.all(names.map((name) => journal.writer('r', name)));
    const counts = await Promise.all(writers.map((writer) => writeUntilMoved(writer)));
    await Promise.all(writers.map((writer, index) => writer.append([commit(counts[index]! + 1)])));
    await journal.finish('r', { verdict: 'held' });
    const chains = writers.map((writer) => writer.last.chain);
    await journal.close();

    const read = fileJournal(folder, { report: (notice) => { throw new Error(notice); } });
    for (const [index, name] of names.entries()) {
      const stored = await readAll(read, 'r', name);
      const wanted = Array.from({ length: counts[index]! }, (_, place) => filler(place + 1));
      expect(stored.map(({ number }) => number)).toEqual([...wanted.keys(), counts[index]!].map((place) => place + 1));
      const chain = [...wanted, commit(counts[index]! + 1)].reduce((link, { bytes }) => chainHash(link, bytes),
        genesisHash(name));
      expect(stored.at(-1)!.chain).toBe(chain);
      expect(chains[index]).toBe(chain);
    }
    expect(await read.summary('r')).toEqual({ verdict: 'held' });
    await read.close();
  });

  it('opens further writers of a run at any moment of its way', async () => {
    const folder = join(directory, 'joining');
    const journal = threadedJournal({ kind: 'files', directory: folder });
    await journal.create(manifest('r'));
    const writer = await journal.writer('r', 'host1');
    let number = 0;
    const others: Promise<NodeWriter>[] = [];
    while (writer.epoch === 1) {
      others.push(journal.writer('r', `late${others.length}`));
      expect(await writer.append([filler(++number)])).toEqual({ kind: 'appended', present: 0 });
      await new Promise((resolve) => { setTimeout(resolve, Math.max(2, number / 10)); });
    }
    others.push(journal.writer('r', `late${others.length}`));
    for (const other of await Promise.all(others)) {
      expect(await other.append(commits(1, 2))).toEqual({ kind: 'appended', present: 0 });
    }
    await journal.close();
    const read = fileJournal(folder, { report: (notice) => { throw new Error(notice); } });
    expect(await numbers(read, 'r', 'host1')).toHaveLength(number);
    expect(await read.nodes('r')).toHaveLength(1 + others.length);
    await read.close();
  });

  it('says what the thread met: a fault with its code, a writer that was fenced', async () => {
    const place: JournalPlace = { kind: 'files', directory: join(directory, 'faults') };
    const journal = await moved(place);
    await expect(journal.writer('nowhere', 'host1')).rejects.toMatchObject({ name: 'JournalFault', code: 'missing' });
    await journal.create(manifest('r'));
    const writer = await journal.writer('r', 'host1');
    await writer.append(commits(1, 3));
    const other = fileJournal(place.kind === 'files' ? place.directory : '');
    await other.writer('r', 'host1');
    expect(await writer.append([commit(4)])).toEqual({ kind: 'fenced', epoch: 2 });
    await other.close();
    await journal.close();
    await expect(writer.append([commit(4)])).rejects.toThrow('the thread that records has ended');
    expect(statSync(join(directory, 'faults', 'r.reel')).size).toBeGreaterThan(0);
  });
});

describeWith('redis', 'the journal in Redis that a thread writes', () => {
  let shared: TestServer;
  beforeAll(async () => { shared = await testServer('redis'); });
  afterAll(() => shared.end());

  journalContract(() => moved({ kind: 'redis', url: shared.server.url }));

  it('tells of a server that is away as the journal itself does', async () => {
    const test = await testServer('redis');
    const reasons: (string | undefined)[] = [];
    const place: JournalPlace = { kind: 'redis', url: test.server.url, patienceMs: 300 };
    const journal = threadedJournal(place, { waits: (reason) => reasons.push(reason) });
    await journal.create(manifest('r'));
    const writer = await journal.writer('r', 'host1');
    const count = await writeUntilMoved(writer);
    expect(await numbers(journal, 'r', 'host1')).toHaveLength(count);
    await test.server.stop();
    await expect(writer.append([commit(count + 1)])).rejects.toMatchObject({ code: 'unavailable' });
    expect(reasons[0]).toMatch(/^Redis at redis:/);
    await journal.close();
    await test.end();
  });
});
