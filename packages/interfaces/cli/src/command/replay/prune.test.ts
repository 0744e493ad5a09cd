import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tryLock } from '@netreel/errors';
import type { StoredRun } from '@netreel/lab';
import { TestHome } from '../../testing.js';
import { pruneCommand, removeCommand, runsToPrune } from './prune.js';
import { statusCommand } from '../experiment/status.js';

const DAY_MS = 86_400_000;
const NOW_MS = Date.parse('2024-06-30T00:00:00Z');
const run = (name: string, days: number, writing?: StoredRun['writing']): StoredRun => ({
  run: name,
  createdAt: new Date(NOW_MS - days * DAY_MS).toISOString(),
  bytes: 1,
  writing,
});

describe('runs that prune deletes', () => {
  const stored = [run('a', 30), run('b', 20, 'live'), run('c', 10), run('d', 9, 'unfinished'), run('e', 1)];
  const names = (options: Parameters<typeof runsToPrune>[1]): string =>
    runsToPrune(stored, options, NOW_MS)
      .map((each) => each.run)
      .join('');

  it('are those that every given limit lets go, and never one that is being written', () => {
    expect(names({ olderThan: 7 * DAY_MS })).toBe('ac');
    expect(names({ keep: 1 })).toBe('ac');
    expect(names({ keep: 3 })).toBe('a');
    expect(names({ keep: 0 })).toBe('ace');
    expect(names({ olderThan: 15 * DAY_MS, keep: 1 })).toBe('a');
  });

  it('are neither young nor among the newest twenty when no limit is given', () => {
    expect(names({})).toBe('');
    const many = Array.from({ length: 25 }, (_, index) => run(`r${index}`, 25 - index));
    expect(runsToPrune(many, {}, NOW_MS)).toHaveLength(5);
  });
});

describe('deleting runs', () => {
  const home = new TestHome('prune');
  afterAll(() => home.close());
  const runs = async (): Promise<string[]> => (await home.journal.runs()).map((each) => each.run);
  const record = (name: string): Promise<string> =>
    home.record(`name: ${name}\nhosts: { host1: {} }\nsteps:\n  - host1: docker ps\n`);

  it('takes runs by a beginning of their names, and none when one of them is not there', async () => {
    const [one, two] = [await record('one'), await record('two')];
    await expect(home.run((context) => removeCommand(context, ['one', 'three']))).rejects.toThrow('no run three');
    expect(await runs()).toEqual([one, two]);
    expect((await home.run((context) => removeCommand(context, ['one', one]))).text).toMatch(
      new RegExp(`^${one} deleted, [\\d.]+ kB\n$`),
    );
    expect(await runs()).toEqual([two]);
  });

  it('takes a file that holds no run any more', async () => {
    const file = join(home.paths.runs, 'broken.reel');
    writeFileSync(file, 'nothing');
    await home.run((context) => removeCommand(context, ['broken']));
    expect(existsSync(file)).toBe(false);
  });

  it('leaves a run to the lab that writes it', async () => {
    const [two] = await runs();
    const state = join(home.folder, 'live.json');
    writeFileSync(state, JSON.stringify({ run: two }));
    const lock = tryLock(join(home.folder, 'live.lock'))!;
    await expect(home.run((context) => removeCommand(context, ['two']))).rejects.toThrow(`the live lab is recording`);
    expect((await home.run((context) => pruneCommand(context, { keep: 0 }))).text).toBe('no runs to delete\n');
    writeFileSync(state, '');
    lock.release();
  });

  it('only tells what would go when asked to', async () => {
    const told = await home.run((context) => pruneCommand(context, { keep: 0, dryRun: true }));
    expect(told.text).toMatch(/^two-\S+ +1970-01-01 +[\d.]+ kB\nwould delete 1 run and free [\d.]+ kB\n$/);
    expect(await runs()).toHaveLength(1);
    await home.run((context) => pruneCommand(context, { keep: 0 }));
    expect(await runs()).toEqual([]);
  });
});

it('status tells of the disk where no lab is up', async () => {
  const home = new TestHome('status');
  await home.record('name: one\nhosts: { host1: {} }\nsteps:\n  - host1: docker ps\n');
  const { text } = await home.run((context) => statusCommand(context, { json: true }));
  expect(JSON.parse(text)).toEqual({
    lab: null,
    others: [],
    disk: { home: home.folder, runs: 1, bytes: expect.any(Number) as number },
  });
  await home.close();
});
