import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocksOf } from '../../support/markdown.js';
import { terminal } from '../../support/terminal.js';

const PAGE = 'docs/test-a-partition.md';
const { folder, type } = terminal();

function save(language: string, name: string, edit = (text: string): string => text): void {
  writeFileSync(join(folder, name), edit(blocksOf(PAGE, `${language} ${name}`)[0]!));
}

it('finds, explains and fixes the missing deadline', async () => {
  const [run, explain, rerun, ...untyped] = blocksOf(PAGE, 'sh');
  expect(untyped).toEqual([]);
  mkdirSync(join(folder, 'app'));
  save('js', 'app/prices.js');
  save('js', 'app/web.js');
  save('yaml', 'partition.yaml');
  expect(await type(run!)).toMatch(/✗.*web answers during the partition[^]*exit status 1/);

  const explained = await type(explain!);
  expect(explained).toMatch(/lost.* to host2/);
  expect(explained).toContain('using the last price: fetch failed');

  const [before, after] = blocksOf(PAGE, 'diff')[0]!.split('\n').map((line) => line.slice(1));
  save('js', 'app/web.js', (text) => text.replace(before!, after!));
  expect(await type(rerun!)).toMatch(/using the last price: .*timeout/);
  expect(existsSync(join(folder, 'partition.xml'))).toBe(true);
});
