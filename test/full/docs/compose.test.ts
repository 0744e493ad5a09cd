import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestLab, labOf } from '@netreel/testkit';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled, terminal } from '../../support/terminal.js';

const PAGE = 'docs/drills/compose.md';
const { folder, type } = terminal();
const present = isInstalled('docker-compose');
if (!present) console.warn(`docker-compose is not installed: the test of ${PAGE} is skipped`);

(present ? test : test.skip)(
  `the project of ${PAGE} comes up, answers through its proxy and goes down`,
  async () => {
    mkdirSync(join(folder, 'shop'));
    for (const info of ['yaml compose.yaml', 'nginx proxy.conf', 'dockerfile Dockerfile']) {
      writeFileSync(join(folder, 'shop', info.split(' ')[1]!), blocksOf(PAGE, info)[0]!);
    }
    writeFileSync(join(folder, 'images.yaml'), blocksOf('docs/programs/README.md', 'yaml images.yaml')[0]!);
    const output = await type(`cd shop\n${blocksOf(PAGE, 'sh').at(-1)!}`, {
      '--detach': '--detach --no-ports --images ../images.yaml',
    });
    expect(output).toMatch(/"standIn":"shop.api",.*"port":3000/);
    expect(output).toContain('a stand-in listens on 3000/tcp');
    writeFileSync(join(folder, 'shop/netreel.yaml'), blocksOf(PAGE, 'yaml netreel.yaml')[0]!);
    expect(await type('cd shop; netreel run netreel.yaml')).toMatch(/"standIn":"shop.api"/);
  },
  300_000,
);

test('a container reaches the engine as docs/programs/README.md shows', () => {
  const { stdout } = new TestLab(labOf(1)).shell('host1', blocksOf('docs/programs/README.md', 'sh')[0]!);
  expect(stdout).toContain('"Names":["/proxy"]');
});

test('Traefik routes as docs/programs/imitations.md shows', () => {
  expect(new TestLab(labOf(1)).shell('host1', blocksOf('docs/programs/imitations.md', 'sh')[1]!).stdout).toContain(
    'Welcome to nginx',
  );
});
