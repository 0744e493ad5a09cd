import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

const folder = mkdtempSync(join(tmpdir(), 'netreel-user-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('processes that start together all accept a home that is not there yet', async () => {
  const home = JSON.stringify(join(folder, 'new', 'home'));
  const code = `const { mustBeHome } = require(${JSON.stringify(join(__dirname, '..', 'dist', 'user-file.js'))});
    for (const until = Date.now() + 500; Date.now() < until;) mustBeHome(${home});`;
  const exits = Array.from({ length: 4 }, () => once(new Worker(code, { eval: true }), 'exit'));
  expect(await Promise.allSettled(exits)).toEqual(Array(4).fill({ status: 'fulfilled', value: [0] }));
});
