// The rewrites of the bundler, on what the installed esbuild really prints.

import { isAscii } from 'node:buffer';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const ROOT = join(__dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'netreel-bundler-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs `code` with the exports of one file of the bundler as `it`, and returns what it prints. */
function run(file, code) {
  const program = `import * as it from './deploy/bootstrap/${file}';
    import { Rewrite, checkRewrites } from './deploy/bootstrap/rewrites.mjs';
    try { ${code} } catch (error) { console.log(error.message); }`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  return (stdout + stderr).trim();
}

it('split modules run as scripts, and load a module of Node.js only when they use it', () => {
  const sources = {
    'shared.js': 'export const shared = 1;',
    'effect.js': 'globalThis.effect = 2;',
    'other.js': "import './effect.js'; export const other = 3;",
    'late.js': "import { shared } from './shared.js'; const own = shared + 3; export { own as late };",
    'main.js': `import { deflateSync } from 'node:zlib'; import './effect.js'; import { shared } from './shared.js';
      const isLoaded = () => process.moduleLoadList.includes('NativeModule zlib');
      const { other } = $atOnce(import('./other.js'));
      import('./late.js').then(({ late }) =>
        console.log(shared, effect, other, late, isLoaded(), deflateSync('').length, isLoaded()));`,
  };
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(folder, name), text);
  expect(
    run(
      'scripts.mjs',
      `const { buildSync, transformSync } = await import('esbuild');
    const { writeFileSync } = await import('node:fs');
    const { outputFiles } = buildSync({ absWorkingDir: ${JSON.stringify(folder)}, entryPoints: { start: 'main.js' },
      outdir: '.', bundle: true, splitting: true, format: 'esm', platform: 'node', write: false });
    for (const { path, text } of outputFiles) {
      const { code } = transformSync(it.toScript(text), { format: 'cjs', platform: 'node', minifyWhitespace: true });
      writeFileSync(path, it.withLateBuiltins(code));
    }
    checkRewrites();`,
    ),
  ).toBe('');
  expect(spawnSync(process.execPath, [join(folder, 'start.js')], { encoding: 'utf8', env: {} }).stdout).toBe(
    '1 2 3 4 false 8 true\n',
  );
});

it('an import from a package names the files behind its index, and keeps the line numbers', () => {
  const text =
    "import { type Mac, read16,\n  Frame as F } from '@netreel/wire';\n"
    + "import { EXIT } from '@netreel/errors';\nimport { unknown } from '@netreel/errors';";
  expect(run('origins.mjs', `console.log(it.withoutIndexes(${JSON.stringify(text)}));`).split('\n')).toEqual([
    "import { read16 } from '@netreel/wire/bytes'; import { Frame as F } from '@netreel/wire/frame';",
    '',
    "import { EXIT } from '@netreel/errors/user-error';",
    "import { unknown } from '@netreel/errors/index';",
  ]);
});

it('the build fails if a rewrite matches nothing, and names it', () => {
  expect(
    run(
      'rewrites.mjs',
      `new Rewrite('cat').replace('dog', /cat/, ''); new Rewrite('dog').replace('dog', /o/, '');
    checkRewrites();`,
    ),
  ).toMatch(/^the bundler found no cat;/);
});

it.each(['import * as all from "./chunk-A1.js";', '$atOnce(Promise.resolve())'])('the build fails on %s', (text) => {
  expect(run('scripts.mjs', `it.toScript(${JSON.stringify(text)});`)).toMatch(/^the bundler cannot rewrite/);
});

it('regular expressions keep their meaning in Latin-1, and a tagged template is refused', () => {
  const asLoaded = (text: string) =>
    run(
      'scripts.mjs',
      `const { transform } = await import('esbuild');
    const script = await it.toAscii(${JSON.stringify(text)}, transform);
    console.log(eval(Buffer.from(script).latin1Slice()).every((each) => each.test('µ😀')));`,
    );
  expect(asLoaded('[/^µ/, /^\\µ/, /^[\\\\µ]/, /^.[😀]$/u]')).toBe('true');
  expect(asLoaded('String.raw`µ`')).toMatch(/^a tagged template must be ASCII/);
});

it('the scripts of the bundle are ASCII', () => {
  const scripts = readdirSync(join(ROOT, 'dist')).filter((name) => name.endsWith('.js'));
  expect(scripts.filter((name) => !isAscii(readFileSync(join(ROOT, 'dist', name))))).toEqual([]);
});
