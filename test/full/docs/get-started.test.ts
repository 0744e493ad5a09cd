// Types docs/get-started.md, with Debian's nginx as the real image. Each test continues where the one before it ended.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { testImageFolders } from '../../support/images/store.js';
import { blocksOf, pageText, patched } from '../../support/markdown.js';
import { terminal } from '../../support/terminal.js';
import { expectShown } from './shown.js';

const PAGE = 'docs/get-started.md';
const [install, doctor, init, drill, drillAgain, addToCi, ...untyped] = blocksOf(PAGE, 'sh');
const [services, finding, success] = blocksOf(PAGE, 'text').map((excerpt) => `…${excerpt}…`);
const proxyConfig = blocksOf(PAGE, 'nginx proxy.conf')[0]!;

const reader = terminal();
const site = join(reader.folder, 'site');
/** With a command outside `node_modules` on the path, hints say `netreel`, as after a global installation. */
const ENTER = 'export PATH="$PWD:$PATH" NETREEL_HOME="$PWD/site/.netreel"; cd site';
const type = (block: string): Promise<string> => reader.type(`${ENTER}\n${block}`);

beforeAll(async () => {
  mkdirSync(site);
  writeFileSync(join(site, 'compose.yaml'), blocksOf(PAGE, 'yaml compose.yaml')[0]!);
  writeFileSync(join(site, 'proxy.conf'), proxyConfig);
  await type(`netreel image load '${testImageFolders('nginx')[0]}' --tag nginx:1.27`);
});

it('has no further commands', () => expect(untyped).toEqual([]));

// test/release/package packs and installs that file.
it('installs the file that npm pack writes, as the README does', () => {
  const { name, version } = JSON.parse(pageText('package.json')) as Record<string, string>;
  const commands = ['npm pack', `npm install --global ./${name}-${version}.tgz`];
  expect(install).toBe(`${commands.join('\n')}\n`);
  expect(pageText('README.md')).toContain(commands.join(' && '));
});

it('checks the machine and writes the scenario', async () => {
  expect(await type(doctor!)).toMatch(/real images run on this machine\n$/);
  expectShown(await type(init!), services!);
});

it('finds that the proxy keeps an old address', async () => {
  const output = await type(`${drill!.trim()} 2>progress.log || echo "exit status $?"`);
  expectShown(output, finding!);
  expect(output).toMatch(/exit status 1\n$/);
  expect(existsSync(join(site, '.netreel/drills/site/index.html'))).toBe(true);
});

it('confirms the fix', async () => {
  writeFileSync(join(site, 'proxy.conf'), patched(proxyConfig, blocksOf(PAGE, 'diff')[0]!));
  expectShown(await type(drillAgain!), success!);
});

it('stages a workflow with all that it needs', async () => {
  await type(addToCi!);
  expect((await type('git ls-files')).trim().split('\n'))
    .toEqual(['.github/netreel.tgz', '.github/workflows/netreel.yml', 'compose.yaml', 'netreel.yaml', 'proxy.conf']);
  expect(readFileSync(join(site, '.github/workflows/netreel.yml'), 'utf8')).toContain('run: netreel drill');
});
