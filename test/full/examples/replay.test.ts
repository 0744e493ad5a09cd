// Follows examples/replay/README.md.

import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { transcriptOf } from '../../support/markdown.js';
import { expectShown } from '../docs/shown.js';

const folder = join(temporaryFolder(), 'replay');
const [failing, fixed] = transcriptOf('examples/replay/README.md');

const call = (...words: string[]) => netreel(words, { cwd: folder, home: join(folder, '.netreel') });
const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
const plotsOf = (page: string): string[] =>
  [...read(page).matchAll(/<figure aria-label="(.*?)"/g)].map(([, title]) => title!);

beforeEach(() => cpSync(join(ROOT, 'examples/replay'), folder, { recursive: true }));

it('the search finds the slow second, whose scenario fails without the file and passes with the fix', async () => {
  const ended = await call(...failing![0].split(' ').slice(1), '--html', 'search.html');
  expectShown(ended.stderr + ended.stdout, failing![1]);
  const stack = ['history: round trip', 'visitors: latency', 'visitors: failures'];
  expect(plotsOf('search.html')).toEqual(stack);
  rmSync(join(folder, 'synthetic.csv'));
  const finding = '.netreel/found/prices/availability-of-visitors.yaml';
  expect(read(finding).match(/2026-03-03T15:53:\d\d\.000Z/g)).toHaveLength(2);
  expect((await call('run', finding, '--html', 'run.html')).status).toBe(1);
  expect(plotsOf('run.html').slice(0, 3)).toEqual(stack);
  cpSync(join(folder, 'shop-fixed.mjs'), join(folder, 'shop.mjs'));
  expect((await call('run', finding)).status).toBe(0);
});

it('the pass of the fixed shop has the same share in the terminal, the JSON and the page', async () => {
  const ended = await call(...fixed![0].split(' ').slice(1), '--json', '--html', 'pass.html');
  expectShown(ended.stderr, fixed![1]);
  const { history, faults } = lastObject<{ history: { share: number }; faults: object }>(ended);
  expect([ended.status, faults]).toEqual([0, { replay: 12 }]);
  const verdict = `o run failed in windows that played ${Math.floor(history.share * 1000) / 10}% of the history`;
  expect([ended.stderr, read('pass.html')]).toEqual([
    expect.stringContaining(verdict),
    expect.stringContaining(verdict),
  ]);
});
