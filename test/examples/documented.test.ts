// The blocks of docs/library.md fit the types that somebody gets who installed netreel.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { blocksOf } from '../docs/markdown.js';

const root = join(__dirname, '../..');

/** What the compiler says of blocks, each a file of its own. */
function complaintsAbout(blocks: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-documented-'));
  try {
    blocks.forEach((block, place) => writeFileSync(join(folder, `block-${place + 1}.ts`), block));
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: { noEmit: true, strict: true,
      target: 'es2022', lib: ['es2022', 'esnext.disposable'], module: 'node16', moduleResolution: 'node16',
      skipLibCheck: true, types: ['node', 'jest'], typeRoots: [join(root, 'node_modules/@types')],
      paths: { netreel: [join(root, 'packages/library/dist/index.d.ts')] } } }));
    return spawnSync(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), '-p', folder, '--pretty',
      'false'], { encoding: 'utf8', cwd: folder }).stdout;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const WRONG = 'import { startLab } from \'netreel\';\nvoid startLab().then((lab) => lab.fault({ los: \'10%\' }));\n';

it('docs/library.md compiles, and a wrong block beside it does not', () => {
  const blocks = blocksOf('docs/library.md', 'ts');
  expect(blocks.length).toBeGreaterThan(3);
  expect(complaintsAbout([WRONG, ...blocks]).trim().split(/\n(?=\S)/))
    .toEqual([expect.stringMatching(/^block-1\.ts\(2,[^]*'los' does not exist in type 'Fault'/)]);
}, 240_000);
