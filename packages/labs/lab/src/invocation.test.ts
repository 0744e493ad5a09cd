import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellWord } from '@netreel/text';
import { callOf, fileWord, hidePasswords, noteReference, runWords } from './invocation.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-called-'));
const checkout = join(folder, 'check out');
const programs = join(folder, 'bin');
const packaged = join(folder, 'project', 'node_modules', '.bin');
const script = join(checkout, 'netreel');

beforeAll(() => {
  for (const each of [checkout, programs, packaged]) mkdirSync(each, { recursive: true });
  writeFileSync(script, '');
  chmodSync(script, 0o755);
  for (const each of [programs, packaged]) symlinkSync(script, join(each, 'netreel'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.each([
  ['in its own folder', { typed: './netreel', script, cwd: checkout }, './netreel'],
  ['from a folder beside it', { typed: '../check out/netreel', script, cwd: programs }, "'../check out/netreel'"],
  ['by its whole path', { typed: script, script, cwd: folder }, `'${script}'`],
  [
    'by a name on the path',
    { typed: join(programs, 'netreel'), script: join(programs, 'netreel'), cwd: folder },
    'netreel',
  ],
  [
    'by npx',
    { typed: join(packaged, 'netreel'), script: join(packaged, 'netreel'), cwd: join(folder, 'project') },
    'npx --no netreel',
  ],
  [
    'by pnpm',
    {
      typed: join(packaged, 'netreel'),
      script: join(packaged, 'netreel'),
      cwd: folder,
      npm_config_user_agent: 'pnpm/10.34.9 npm/? node/v20',
    },
    'pnpm exec netreel',
  ],
  ['by node, from inside', { typed: undefined, script, cwd: checkout }, './netreel'],
  ['by node, from elsewhere', { typed: undefined, script, cwd: programs }, `'${script}'`],
  [
    'by a process that another call of netreel started',
    { typed: join(programs, 'other'), script, cwd: checkout },
    './netreel',
  ],
])('is known when it was called %s', (_how, { typed, script: path, cwd, ...environment }, called) => {
  expect(
    callOf({
      script: path,
      cwd,
      environment: {
        PATH: `/usr/bin:${programs}`,
        ...environment,
        ...(typed === undefined ? {} : { NETREEL_CALLED: typed }),
      },
    }),
  ).toBe(called);
});

it('words come through a shell as they are', () => {
  const words = [
    'plain',
    'a b',
    "it's",
    '$HOME',
    '`id`',
    'für',
    '"x"',
    '',
    '=cat',
    'a=b',
    '*',
    '~',
    '#',
    'back\\slash',
    'two\nlines',
    '!!',
    ';',
    '{a,b}',
  ];
  const said = execFileSync('sh', ['-c', `printf '%s\\0' ${words.map(shellWord).join(' ')}`], { encoding: 'utf8' });
  expect(said.split('\0').slice(0, -1)).toEqual(words);
});

it('a file is never taken for an option', () => {
  expect(['-x.yaml', 'x.yaml', '/-x.yaml'].map(fileWord)).toEqual(['./-x.yaml', 'x.yaml', '/-x.yaml']);
});

it.each([
  ['redis://me:p@ss:w$&rd@db:6379/1', 'redis://me:***@db:6379/1'],
  ['redis://db:6379?password=a@b&c&db=1', 'redis://db:6379?password=***&db=1'],
  ['redis+sentinel://a:1/main?sentinelPassword=x@y', 'redis+sentinel://a:1/main?sentinelPassword=***'],
  ['rediss://:secret@db', 'rediss://:***@db'],
  ['--onn=redis://secret@db', '--onn=redis://***@db'],
  ['redis:/me:secret@db', 'redis:/me:***@db'],
  [
    'redis+sentinel://me:one@a,b/main?sentinelPassword=two&sentinelUsername=you',
    'redis+sentinel://me:***@a,b/main?sentinelPassword=***&sentinelUsername=you',
  ],
  ['redis://db:6379', 'redis://db:6379'],
  ['image@sha256:12', 'image@sha256:12'],
])('hints and errors show %s as %s', (typed, shown) => {
  expect(hidePasswords(`no file '${typed}'`, ['run', typed])).toBe(`no file '${shown}'`);
  noteReference('run-1', ['run-1', '--redis', typed]);
  expect(runWords('run-1')).toEqual(['run-1', '--redis', shown]);
});
