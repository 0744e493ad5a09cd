// When the launcher of a checkout compiles before it starts: tried in a folder that has nothing but what it looks at.

import { cpSync, mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { netreel, ROOT, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();
const root = join(folder, 'checkout');

function put(path: string, text = ''): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/** `seconds` after the last compilation. */
function changed(path: string, seconds: number): void {
  const at = new Date(1_700_000_000_000 + 1_000 * seconds);
  utimesSync(join(root, path), at, at);
}

beforeEach(() => {
  rmSync(root, { recursive: true, force: true });
  put('node_modules/.keep');
  put('packages/one.ts');
  put('packages/two.ts');
  put('dist/main.js', 'exports.main = (words) => process.stdout.write(`started ${words}\\n`);');
  put('dist/sources/all', 'packages/one.ts\npackages/two.ts');
  put('dist/sources/ls', 'packages/one.ts');
  put('dist/sources/--help', 'packages/one.ts');
  put('.netreel/compiled.stamp');
  put(
    'deploy/bootstrap/packages.mjs',
    'export const checkNode = () => undefined;\n'
      + 'export const preparePackages = async ({ compiles }) => '
      + "{ process.stdout.write(compiles ? 'compiled by tsc\\n' : 'compiled\\n'); };",
  );
  cpSync(join(ROOT, 'netreel'), join(root, 'netreel'));
  for (const path of ['packages/one.ts', 'packages/two.ts']) changed(path, -10);
  changed('.netreel/compiled.stamp', 0);
});

const start = async (...words: string[]): Promise<readonly [string, string]> => {
  const { stdout, stderr } = await netreel(words, { home: folder, root });
  return [stdout, stderr];
};

it('starts at once when no source is newer', async () => {
  expect(await start('run', 'tour.yaml')).toEqual(['started run,tour.yaml\n', '']);
});

it.each(['ls', 'run', '--help'])(
  'compiles before %s when one of its sources is newer, and says so beside the answer',
  async (word) => {
    changed('packages/one.ts', 5);
    expect(await start(word)).toEqual([`started ${word}\n`, 'compiled\n']);
  },
);

it('starts a short command at once when only sources of others are newer', async () => {
  changed('packages/two.ts', 5);
  expect(await start('ls')).toEqual(['started ls\n', '']);
  expect(await start()).toEqual(['started \n', '']);
  expect(await start('../all')).toEqual(['started ../all\n', 'compiled\n']);
});

it('has tsc compile for NETREEL_UNBUNDLED, and goes by a stamp of its own', async () => {
  put('packages/interfaces/cli/dist/main.js', 'exports.main = () => process.stdout.write("unbundled");');
  const unbundled = () => netreel(['ls'], { home: folder, root, environment: { NETREEL_UNBUNDLED: '1' } });
  const compiled = { stdout: 'unbundled', stderr: 'compiled by tsc\n' };
  expect(await unbundled()).toMatchObject(compiled);
  put('.netreel/unbundled.stamp');
  changed('.netreel/unbundled.stamp', -20);
  expect(await unbundled()).toMatchObject(compiled);
  expect(await start('ls')).toEqual(['started ls\n', '']);
  changed('.netreel/unbundled.stamp', 0);
  changed('.netreel/compiled.stamp', -20);
  expect(await unbundled()).toMatchObject({ stdout: 'unbundled', stderr: '' });
});

it.each(['packages/one.ts', '.netreel/compiled.stamp', 'dist/main.js', 'dist/sources', 'node_modules'])(
  'compiles when %s is gone',
  async (path) => {
    const main = join(root, 'dist', 'main.js');
    rmSync(join(root, path), { recursive: true });
    put(
      'deploy/bootstrap/packages.mjs',
      "import { writeFileSync } from 'node:fs';\n"
        + 'export const checkNode = () => undefined;\n'
        + `export const preparePackages = async () => writeFileSync(${JSON.stringify(main)}, 'exports.main = () => '
        + 'process.stdout.write("anew")');`,
    );
    expect(await start('ls')).toEqual(['anew', '']);
  },
);
