import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocksOf, patched, transcriptOf } from '../../support/markdown.js';
import { isInstalled } from '../../support/terminal.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { expectShown } from './shown.js';

const PAGE = 'docs/start/first-scenario.md';
const { folder, type } = warmTerminal();
const [run, explain, rerun, map, serve, ...untyped] = blocksOf(PAGE, 'sh');

function save(language: string, name: string, edit = (text: string): string => text): void {
  writeFileSync(join(folder, name), edit(blocksOf(PAGE, `${language} ${name}`)[0]!));
}

it('finds, explains and fixes the missing deadline', async () => {
  expect(untyped).toEqual([]);
  mkdirSync(join(folder, 'app'));
  save('js', 'app/prices.js');
  save('js', 'app/web.js');
  save('yaml', 'partition.yaml');
  const failed = await type(`export NETREEL_CAUSE=always; ${run!}`);
  expect(failed).toMatch(/✗.*web answers during the partition\n +needs .*host1 to host2[^]*exit status 1/);

  const explained = await type(explain!);
  expect(explained).toMatch(/lost.* to host2/);
  expect(explained).toContain('using the last price: fetch failed');

  save('js', 'app/web.js', (text) => patched(text, blocksOf(PAGE, 'diff')[0]!));
  expect(await type(rerun!)).toMatch(/using the last price: .*timeout/);
  expect(existsSync(join(folder, 'partition.xml'))).toBe(true);
});

describe('the recording of that run', () => {
  it.each(transcriptOf(PAGE))('%s prints what the page shows', async (command, shown) => {
    expectShown(await type(command), shown);
  });

  it('has a map', async () => {
    expect(await type(map!)).toContain('prices');
    expect(existsSync(join(folder, 'map.html'))).toBe(true);
  });

  (isInstalled('docker') ? it : it.skip)('is served to the docker client', async () => {
    expect(await type(serve!)).toMatch(/CONTAINER ID[^]* web\n/);
  });
});
