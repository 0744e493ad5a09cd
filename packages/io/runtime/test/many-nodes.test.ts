import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Journal, copyRun, memoryJournal, reelFile } from '../src/index.js';
import { commits, manifest, numbers } from './sample-commits.js';

const folder = fs.mkdtempSync(join(tmpdir(), 'netreel-nodes-'));
afterAll(() => fs.rmSync(folder, { recursive: true }));
afterEach(() => jest.restoreAllMocks());

const hosts = (count: number): string[] => Array.from({ length: count }, (_, index) => `host${index + 1}`);

/** Appends ten commits for each node, from number `first` on. */
async function appendRound(journal: Journal, count: number, first: number, content = 'x'.repeat(100)): Promise<void> {
  if (first === 1) await journal.create(manifest('r'));
  for (const node of hosts(count)) await (await journal.writer('r', node)).append(commits(first, first + 9, content));
}

async function bytesReadBy(work: () => Promise<unknown>): Promise<number> {
  const read = jest.spyOn(fs, 'readSync');
  await work();
  const bytes = read.mock.results.reduce((sum, { value }) => sum + (value as number), 0);
  read.mockRestore();
  expect(bytes).toBeGreaterThan(0);
  return bytes;
}

it.each([
  ['plain', {}],
  ['packed', { packed: true }],
  ['salvaged', { salvage: () => undefined }],
])('a %s file is read equally often with 3 nodes and with 24', async (kind, options) => {
  const passes: number[] = [];
  for (const count of [3, 24]) {
    const path = join(folder, `${kind}-${count}`);
    const written = reelFile(path, options);
    for (const first of [1, 11]) await appendRound(written, count, first);
    await written.close();
    passes.push(
      (await bytesReadBy(() => copyRun(reelFile(path, options), memoryJournal(), 'r'))) / fs.statSync(path).size,
    );
  }
  expect(passes[1]).toBeLessThan(1.2 * passes[0]!);
});

it('a reader looks only at the new part of a file that has grown, and at all of one that was overwritten', async () => {
  const [path, otherPath] = [join(folder, 'growing'), join(folder, 'other')];
  const [written, other, reader] = [reelFile(path), reelFile(otherPath), reelFile(path)];
  await appendRound(written, 8, 1);
  await reader.last('r', 'host1');
  await appendRound(written, 1, 11);
  expect(await bytesReadBy(() => reader.last('r', 'host1'))).toBeLessThan(fs.statSync(path).size / 4);
  expect(await numbers(reader, 'r', 'host1')).toHaveLength(20);
  await appendRound(other, 12, 1);
  for (const journal of [written, other]) await journal.close();
  fs.writeFileSync(path, fs.readFileSync(otherPath));
  expect(await numbers(reader, 'r', 'host1')).toHaveLength(10);
});

it.each([32, 64])('a copy of %i nodes holds back about 64 kB for each', async (count) => {
  const [source, target] = [memoryJournal(), reelFile(join(folder, `copy-${count}`))];
  await appendRound(source, count, 1, 'x'.repeat(8_000));
  await copyRun(source, target, 'r');
  const order = Array.from(
    target.scan!('r', 0, Infinity, () => true),
    ({ node }) => node,
  );
  await target.close();
  expect(order.filter((node, place) => node !== order[place - 1])).toHaveLength(2 * count);
});
