// The example of docs/labs/library.md for testcontainers, with that package from the registry.

import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocksOf } from '../support/markdown.js';
import { terminal } from '../support/terminal.js';
import { ROOT } from '../support/command.js';

const { folder, type } = terminal();

it('testcontainers gets a page from a lab', async () => {
  await type('npm install --prefix other --no-save --ignore-scripts --no-audit testcontainers@11.7.1');
  symlinkSync(ROOT, join(folder, 'other/node_modules/netreel'));
  const block = blocksOf('docs/labs/library.md', 'js')[0]!.replace('await fetch', 'const response = $&');
  writeFileSync(
    join(folder, 'other/web.mjs'),
    `const lab = await (await import('netreel')).startLab();
    ${block}console.log(await response.text());\nawait lab.end();`,
  );
  expect(await type('cd other; node web.mjs')).toContain('Welcome to nginx');
});
