// The library's examples in docs/labs/library.md compile against its public types, and run.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript-syntax';
import { blocksOf } from '../../support/markdown.js';
import { terminal } from '../../support/terminal.js';

const root = join(__dirname, '../../..');
const BLOCKS = blocksOf('docs/labs/library.md', 'ts');

/** What the compiler says of blocks, each a file of its own. */
function complaintsAbout(blocks: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-documented-'));
  try {
    blocks.forEach((block, place) => writeFileSync(join(folder, `block-${place + 1}.ts`), block));
    writeFileSync(
      join(folder, 'tsconfig.json'),
      JSON.stringify({
        compilerOptions: {
          noEmit: true,
          strict: true,
          target: 'es2022',
          lib: ['es2022', 'esnext.disposable'],
          module: 'node16',
          moduleResolution: 'node16',
          skipLibCheck: true,
          types: ['node', 'jest'],
          typeRoots: [join(root, 'node_modules/@types')],
          paths: { netreel: [join(root, 'packages/interfaces/library/dist/index.d.ts')] },
        },
      }),
    );
    return spawnSync(
      process.execPath,
      [join(root, 'node_modules/typescript/bin/tsc'), '-p', folder, '--pretty', 'false'],
      { encoding: 'utf8', cwd: folder },
    ).stdout;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const WRONG = "import { startLab } from 'netreel';\nvoid startLab().then((lab) => lab.fault({ los: '10%' }));\n";

it('they compile, and a wrong block beside them does not', () => {
  expect(BLOCKS.length).toBeGreaterThan(3);
  expect(
    complaintsAbout([WRONG, ...BLOCKS])
      .trim()
      .split(/\n(?=\S)/),
  ).toEqual([expect.stringMatching(/^block-1\.ts\(2,[^]*'los' does not exist in type 'Fault'/)]);
});

const DRILLED = `hosts: 1
steps:
  - host1: docker run -d --name db --restart always -p 6379:6379 redis
  - workload: { name: pings, from: router, to: 'tcp://host1:6379', send: PING, rate: 2/s, for: 10s }
`;

describe('in a project', () => {
  const { folder, type } = terminal();

  beforeAll(() => {
    for (const name of ['node_modules', 'shop']) mkdirSync(join(folder, 'project', name), { recursive: true });
    symlinkSync(join(root, 'tour.yaml'), join(folder, 'project/tour.yaml'));
    writeFileSync(join(folder, 'project/netreel.yaml'), DRILLED);
    writeFileSync(
      join(folder, 'project/shop/server.js'),
      'require("http").createServer((_, response) => response.end("open")).listen(process.env.PORT);',
    );
  });

  it('they pass in Jest', async () => {
    symlinkSync(root, join(folder, 'project/node_modules/netreel'));
    const compilerOptions = { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.CommonJS };
    writeFileSync(
      join(folder, 'project/blocks.test.js'),
      BLOCKS.map((block) => `(() => {\n${ts.transpileModule(block, { compilerOptions }).outputText}})();\n`).join(''),
    );
    const config = JSON.stringify({ transform: {}, testTimeout: 200_000, watchman: false, cacheDirectory: 'cache' });
    expect(await type(`cd project; node "${root}/node_modules/jest/bin/jest.js" --config '${config}'`)).toContain(
      `${BLOCKS.length} passed, ${BLOCKS.length} total`,
    );
  });
});
