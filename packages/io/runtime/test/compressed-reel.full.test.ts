import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileJournal, reelFile } from '../src/index.js';
import { commits, manifest, numbers, readAll } from './sample-commits.js';

describe('a long run in a file', () => {
  const content = 'a line that repeats '.repeat(200);
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'netreel-test-'));
    const journal = fileJournal(folder);
    await journal.create(manifest('a'));
    const writers = [await journal.writer('a', 'host1'), await journal.writer('a', 'host2')];
    for (let first = 1; first < 1_200; first += 100) {
      for (const writer of writers) await writer.append(commits(first, first + 99, content));
    }
    await journal.close();
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it('is compressed after its first megabyte, and read from any commit on', async () => {
    expect(statSync(join(folder, 'a.reel')).size).toBeLessThan(1_500_000);
    const read = await readAll(fileJournal(folder), 'a', 'host2', { afterNumber: 1_050 });
    expect(read.map(({ bytes }) => bytes.toString())).toEqual(
      commits(1_051, 1_200, content).map(({ bytes }) => bytes.toString()),
    );
  });

  it('loses only its last batch when its end is torn', async () => {
    const torn = join(folder, 'torn');
    writeFileSync(torn, readFileSync(join(folder, 'a.reel')).subarray(0, -10));
    expect(await numbers(reelFile(torn), 'a', 'host1')).toHaveLength(1_200);
    expect(await numbers(reelFile(torn), 'a', 'host2')).toHaveLength(1_100);
  });
});

it('dense batches leave out links, and are read back with the same ones', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-test-'));
  try {
    for (const [run, dense] of [
      ['plain', false],
      ['dense', true],
    ] as const) {
      const journal = fileJournal(folder, { dense });
      await journal.create(manifest(run));
      const writer = await journal.writer(run, 'host1');
      for (const first of [1, 601, 1_201]) await writer.append(commits(first, first + 599, 'healthy'));
      await journal.close();
    }
    const read = (run: string) => readAll(fileJournal(folder), run, 'host1', { afterNumber: 1_100 });
    expect(await read('dense')).toEqual(await read('plain'));
    expect(statSync(join(folder, 'dense.reel')).size).toBeLessThan(statSync(join(folder, 'plain.reel')).size / 10);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
