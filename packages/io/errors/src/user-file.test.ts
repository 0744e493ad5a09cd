import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mustBeHome, mustBeReadable, pathError } from './user-file.js';
import { mustBeWritable, writeUserFile } from './user-output.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-files-'));
const at = (...names: string[]): string => join(folder, ...names);

beforeAll(() => {
  writeFileSync(at('file'), 'old');
  mkdirSync(at('folder'));
  symlinkSync(at('nowhere', 'file'), at('dangling'));
  symlinkSync(at('target'), at('link'));
  symlinkSync('loop', at('loop'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.each([
  ['a folder that is not there', at('no', 'such', 'x'), `there is no folder ${at('no')}`],
  ['a folder', at('folder'), 'it is a folder'],
  ['something in a file', at('file', 'x'), `${at('file')} is not a folder`],
  ['a link to nowhere', at('dangling'), 'it is a dangling symbolic link'],
  ['a link to itself', at('loop'), 'its symbolic links form a loop'],
  ['a place where the system lets nobody make a file', '/proc/x', 'no file can be created there'],
  ['a name that is too long', at('x'.repeat(300)), 'the name is too long'],
])('%s cannot be written, in one sentence with status 2', (_what, path, reason) => {
  for (const write of [() => mustBeWritable(path), () => writeUserFile(path, 'text')]) {
    const message = `${path} cannot be written: ${reason}`;
    expect(write).toThrow(expect.objectContaining({ exit: 2, message }) as Error);
  }
});

it('a plain file is no folder to list', () => {
  const error = Object.assign(new Error('ENOTDIR'), { code: 'ENOTDIR', syscall: 'scandir', path: at('file') });
  expect(pathError(error, 'read')?.message).toBe(`${at('file')} cannot be read: it is not a folder`);
});

it('a full disk is named when it shows', () => {
  mustBeWritable('/dev/full');
  expect(() => writeUserFile('/dev/full', 'text')).toThrow('/dev/full cannot be written: the disk is full');
  expect(existsSync('/dev/full')).toBe(true);
});

it('asking leaves no trace', () => {
  for (const name of ['new', 'link', 'file']) mustBeWritable(at(name));
  expect([existsSync(at('new')), existsSync(at('target')), readFileSync(at('file'), 'utf8')]).toEqual([
    false,
    false,
    'old',
  ]);
  expect(lstatSync(at('link')).isSymbolicLink()).toBe(true);
});

it('what is to be read has to be a file', () => {
  mustBeReadable(at('file'));
  expect(() => mustBeReadable(at('folder'))).toThrow(expect.objectContaining({ exit: 2 }) as Error);
  expect(() => mustBeReadable(at('no'))).toThrow(expect.objectContaining({ exit: 3 }) as Error);
});

it('a home is a folder, or a place for one', () => {
  mustBeHome(at('folder'));
  mustBeHome(at('new', 'home'));
  expect(existsSync(at('new'))).toBe(false);
  expect(() => mustBeHome(at('file'))).toThrow(`${at('file')} is not a folder for runs`);
  expect(() => mustBeHome('/proc/home')).toThrow('/proc/home cannot store runs: no file can be created there');
});

it('a bug stays a bug', () => {
  expect(pathError(new TypeError('x is undefined'))).toBeUndefined();
});
