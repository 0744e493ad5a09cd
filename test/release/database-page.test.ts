// Types docs/chaos/README.md, docs/chaos/races.md and README's anomaly, with the test images as the official ones.

import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectShown } from '../full/docs/shown.js';
import { ROOT } from '../support/command.js';
import { testImageFolders } from '../support/images/store.js';
import { blocksOf, transcriptOf } from '../support/markdown.js';
import { terminal } from '../support/terminal.js';

const PAGE = 'docs/chaos/README.md';
const reader = terminal();
const { folder } = reader;
/** With a command outside `node_modules` on the path, hints say `netreel`, as after a global installation. */
const type = (block: string) => reader.type(`PATH="$PWD:$PATH"\n${block}`);
const load = (image: string, tag: string) => type(`netreel image load '${testImageFolders(image)[0]}' --tag ${tag}`);

beforeAll(() => symlinkSync(join(ROOT, 'examples'), join(folder, 'examples')));

it('docs/chaos/README.md leads from a cluster to a shrunk anomaly, and to the safe setting', async () => {
  writeFileSync(join(folder, 'etcd.yaml'), blocksOf(PAGE, 'yaml etcd.yaml')[0]!);
  await load('etcd', 'quay.io/coreos/etcd:v3.4.23');
  for (const [command, shown] of transcriptOf(PAGE)) {
    expectShown(await type(shown.includes('✗') ? `! ${command}` : command), shown);
  }
  const [examine, safe] = blocksOf(PAGE, 'sh');
  expect(await type(examine!)).toMatch(/← impossible[^]*still fails[^]*raft/);
  expect(await type(safe!)).toMatch(/✓ .*5 runs/);
});

it('docs/chaos/races.md leads from a released server to its line', async () => {
  await load('etcd-3.4.16', 'quay.io/coreos/etcd:v3.4.16');
  const [command, shown] = transcriptOf('docs/chaos/races.md')[0]!;
  const output = await type(`! ${command}`);
  expectShown(output, shown);
  expect(await type(blocksOf('docs/chaos/races.md', 'sh')[0]!)).toMatch(/raft.go:249[^]*gdb -ix[^]*dlv core/);
}, 900_000);
