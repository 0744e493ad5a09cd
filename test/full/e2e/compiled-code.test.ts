// The bundled command keeps the code that V8 made of it beside itself. Nobody may notice but by the time it takes.

import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { itInRelease } from '../../support/extent.js';
import { netreel, ROOT, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();
/** As an installed package: nothing but the command. */
const root = join(folder, 'package');
const kept = join(root, 'dist', 'compiled');
const later = new Set(['compiled', 'last', 'sources', 'meta.json']);

beforeAll(() => {
  mkdirSync(root);
  for (const name of ['netreel', 'package.json']) cpSync(join(ROOT, name), join(root, name));
  cpSync(join(ROOT, 'dist'), join(root, 'dist'), { recursive: true, filter: (path) => !later.has(basename(path)) });
});
beforeEach(() => rmSync(kept, { recursive: true, force: true }));

async function help(nodeFlags: readonly string[] = []): Promise<void> {
  const ended = await netreel(['--help'], { home: join(folder, 'home'), root, nodeFlags });
  expect(ended).toMatchObject({ status: 0, stderr: '' });
  expect(ended.stdout).toContain('Usage: netreel');
}

/** What is kept, by path. */
function files(): ReadonlyMap<string, Buffer> {
  return new Map(
    readdirSync(kept).flatMap((flags) =>
      readdirSync(join(kept, flags)).map(
        (name) => [join(kept, flags, name), readFileSync(join(kept, flags, name))] as const,
      ),
    ),
  );
}

it('keeps it at the first start and leaves it alone from then on', async () => {
  await help();
  const first = files();
  expect(first.size).toBeGreaterThan(1);
  await help();
  expect(files()).toEqual(first);
});

it.each<[string, (bytes: Buffer) => Buffer]>([
  ['cut off', (bytes) => bytes.subarray(0, bytes.length >> 1)],
  ['empty', () => Buffer.alloc(0)],
  ['zeros from the middle on', (bytes) => Buffer.from(bytes).fill(0, bytes.length >> 1)],
  [
    'with one bit that changed',
    (bytes) => {
      const other = Buffer.from(bytes);
      other[((bytes.length * 2) / 3) | 0]! ^= 4;
      return other;
    },
  ],
])('starts with what is %s, and keeps it anew', async (_, damage) => {
  await help();
  for (const [path, bytes] of files()) writeFileSync(path, damage(bytes));
  const damaged = files();
  await help();
  for (const [path, bytes] of files()) expect(bytes.equals(damaged.get(path)!)).toBe(false);
});

it('starts where nothing can be kept', async () => {
  writeFileSync(kept, '');
  await help();
  expect(readFileSync(kept, 'utf8')).toBe('');
});

it('is compiled anew when a file has changed, also to one of the same length', async () => {
  await help();
  const changed = readdirSync(join(root, 'dist'))
    .filter((name) => name.endsWith('.js'))
    .map((name) => join(root, 'dist', name))
    .filter((path) => readFileSync(path, 'utf8').includes('Simulates Docker'));
  expect(changed.length).toBeGreaterThan(0);
  const before = changed.map((path) => readFileSync(path, 'utf8'));
  changed.forEach((path, index) => writeFileSync(path, before[index]!.replace('Simulates Docker', 'SIMULATES DOCKER')));
  const { stdout } = await netreel(['--help'], { home: join(folder, 'home'), root });
  changed.forEach((path, index) => writeFileSync(path, before[index]!));
  expect(stdout).toContain('SIMULATES DOCKER');
});

it('is kept whole by several that start at once, and for each choice of flags', async () => {
  await Promise.all([[], [], [], ['--stack-size=900'], ['--stack-size=900']].map(help));
  expect(readdirSync(kept)).toHaveLength(2);
  const first = files();
  expect([...first.keys()].filter((path) => !path.endsWith('.js'))).toEqual([]);
  await help();
  expect(files()).toEqual(first);
  expect(existsSync(join(folder, 'home'))).toBe(false);
});

it('removes the oldest code of other flags and versions that would outgrow the installation', async () => {
  const plant = (name: string, megabytes: number, writtenS: number): void => {
    mkdirSync(join(kept, name), { recursive: true });
    writeFileSync(join(kept, name, 'code-main.js'), '');
    truncateSync(join(kept, name, 'code-main.js'), megabytes * 2 ** 20);
    utimesSync(join(kept, name), writtenS, writtenS);
  };
  plant('newer', 10, 3);
  plant('large', 200, 2);
  plant('older', 10, 1);
  await help();
  expect(readdirSync(kept).sort()).toEqual(['newer', expect.stringContaining(process.version)]);
});

/** Runs a command on a short scenario, and returns the names of the files that have compiled code. */
async function keptAfter(command: string, scenario: object, ...options: string[]): Promise<string[]> {
  const file = join(folder, 'short.yaml');
  writeFileSync(file, JSON.stringify({ hosts: 1, ...scenario }));
  const ended = await netreel([command, file, ...options], { home: join(folder, 'runs-home'), root, isCold: true });
  expect(ended).toMatchObject({ status: 0 });
  return [...files().keys()].map((path) => basename(path));
}

it('the workers of a sweep, which are killed, keep their code, and share that of the command', async () => {
  const sweep = { sweep: { word: ['a', 'b'] }, steps: [{ host1: 'echo ${word}' }] };
  const names = await keptAfter('run', sweep, '--parallel', '1');
  expect(names).toContain('code-job-main.js');
  expect(names).toHaveLength(new Set(names).size);
});

itInRelease('the workers of a search keep code that their successors can use', async () => {
  const search = { hosts: 2, steps: [{ host1: 'echo a' }, { wait: '5s' }] };
  const explore = () => keptAfter('explore', search, '--runs', '8', '--parallel', '2');
  expect(await explore()).toContainEqual(expect.stringMatching(/^code-search-(process|thread)\.js$/));
  // Workers that start at once may overwrite each other's entries.
  await explore();
  const before = files();
  await explore();
  expect([...files()].filter(([path, bytes]) => !before.get(path)?.equals(bytes)).map(([path]) => path)).toEqual([]);
});
