import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { programsNamed } from './allowed-programs.js';

const top = mkdtempSync(join(tmpdir(), 'netreel-programs-'));
const at = (path: string): string => join(top, path);
afterAll(() => rmSync(top, { recursive: true }));

beforeAll(() => {
  for (const name of ['bin', 'other', 'empty']) mkdirSync(at(name));
  for (const path of ['bin/api', 'bin/worker', 'other/api']) writeFileSync(at(path), '', { mode: 0o755 });
  writeFileSync(at('bin/notes.txt'), '');
});

it('a folder stands for its programs, and each is allowed once', () => {
  expect(programsNamed([at('bin'), at('bin/api')])).toEqual([at('bin/api'), at('bin/worker')]);
});

it.each([
  [[at('bin'), at('other')], 'have the same name'],
  [[at('bin/notes.txt')], 'not an executable'],
  [[at('missing')], 'no such file or folder'],
  [[at('empty')], 'there is no program in that folder'],
  [['netreel-no-such-program'], 'no program of that name is in PATH'],
])('refuses what is no one program: %#', (words, message) => {
  expect(() => programsNamed(words)).toThrow(message);
});
