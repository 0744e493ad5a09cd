// The order, passes and limit of `test:release`, and the choice of `test:again`, on a jest project of three files.

import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { JEST, temporaryFolder } from '../../support/command.js';

const { runOptions } = jest.requireActual<{ runOptions(isRelease: boolean): string[] }>(
  '../../support/jest/run-options.cjs',
);
const { appendResult, failedOrChanged, readResults, totalsOf } = jest.requireActual<{
  appendResult(root: string, result: object): void;
  readResults(root: string): object[];
  totalsOf(results: object[], status: number): object;
  failedOrChanged(root: string, files: string[]): string[];
}>('../../support/jest/results.cjs');
const { setPass, withoutReleasePass } = jest.requireActual<{
  setPass(root: string, file: string, pass: object): void;
  withoutReleasePass(root: string, files: string[]): string[];
}>('../../support/jest/passes.cjs');

const FILES = ['a.js', 'b.js', 'c.js'];
/** Jest's clock advances by a minute with each file that starts. */
const CONFIG = `Date.now = () => 1e6 + 60_000 * require('fs').statSync('started').size;
module.exports = { testMatch: ['**/?.js'], transform: {}, cacheDirectory: '<rootDir>/cache', watchman: false };`;

const folder = temporaryFolder();
let root: string;

const write = (file: string, text: string) => writeFileSync(join(root, file), text);
const writeTest = (file: string, rest = '') =>
  write(file, `require('fs').appendFileSync('started', '${file[0]}'); it('passes', () => {}); ${rest}`);
const left = () => withoutReleasePass(root, FILES);

function keepPass(file: string, endedMs: number, fields = {}): void {
  setPass(root, file, {
    commit: 'abc',
    time: new Date(endedMs).toISOString(),
    release: '1.0.0',
    seconds: 1,
    ...fields,
  });
}

/** `started` has the first letters of the files, in the order in which they ran. */
function run(environment = {}, words = ['--runInBand']) {
  write('started', '');
  const env = { PATH: process.env['PATH'], TEST_EXHAUSTIVE: '1', TEST_RUN: randomUUID(), ...environment };
  const args = [JEST, ...words, ...runOptions(env.TEST_EXHAUSTIVE === '1')];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' });
  return { status, stderr, started: readFileSync(join(root, 'started'), 'utf8') };
}

beforeEach(() => {
  delete process.env['TEST_RESULTS'];
  root = mkdtempSync(join(folder, 'project-'));
  for (const part of ['.netreel', 'test/release']) mkdirSync(join(root, part), { recursive: true });
  write('package.json', '{ "version": "1.0.0" }');
  write('jest.config.cjs', CONFIG);
  for (const file of FILES) writeTest(file);
});

it('begins with what never passed, then with the oldest pass, and starts no file after its limit', () => {
  keepPass('b.js', 1, { release: '0.9.0' });
  keepPass('a.js', 2, { release: '0.9.0' });
  expect(run({ TEST_LIMIT_SECONDS: '90' })).toMatchObject({ status: 0, started: 'cb' });
  expect(left()).toEqual(['a.js']);
});

it('lets the files of all workers end after its limit, and a failure cancels a pass', () => {
  FILES.forEach((file, place) => keepPass(file, place));
  for (const file of FILES) writeTest(file, 'throw new Error();');
  expect(run({ TEST_LIMIT_SECONDS: '30' }, ['--maxWorkers=2']).status).toBe(1);
  expect(left()).toEqual(['a.js', 'b.js']);
});

it('goes on after a kill, and leaves out a file that would not end in time', () => {
  keepPass('b.js', 1, { release: '0.9.0' });
  keepPass('c.js', 2, { seconds: 900 });
  writeTest('b.js', "process.kill(process.pid, 'SIGKILL');");
  expect(run()).toMatchObject({ status: null, started: 'ab' });
  expect(left()).toEqual(['b.js']);
  appendFileSync(join(root, '.netreel/test-results.jsonl'), '\n{"file":"b');
  writeTest('b.js');
  expect(run({ TEST_LIMIT_SECONDS: '600' })).toMatchObject({
    started: 'ba',
    stderr: expect.stringContaining('c.js needs --minutes 15'),
  });
  expect(left()).toEqual([]);
});

it('keeps a pass as one line with its commit, which outlives the results', () => {
  const git = (...words: string[]) => execFileSync('git', words, { cwd: root, encoding: 'utf8' }).trim();
  const lines = () => readFileSync(join(root, 'test/release/passes.tsv'), 'utf8').trim().split('\n').slice(1);
  write('.gitignore', '.netreel\ncache\nstarted\n');
  git('init', '--quiet');
  git('add', '.');
  git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message=Begin');
  const commit = git('rev-parse', '--short=9', 'HEAD');
  run();
  run({}, ['--runInBand', 'b.js']);
  writeTest('c.js', '// changed');
  run({}, ['--runInBand', 'c.js']);
  rmSync(join(root, '.netreel'), { recursive: true });
  expect(lines().map((line) => line.split('\t', 2).join(' '))).toEqual([
    `a.js ${commit}`,
    `b.js ${commit}`,
    `c.js ${commit}-dirty`,
  ]);
  expect(left()).toEqual([]);
});

it('test:again takes the files that failed, and those that are newer than their result', () => {
  const setTime = (file: string, seconds: number) => utimesSync(join(root, file), seconds, seconds);
  const again = () => failedOrChanged(root, [...FILES, 'new.js']);
  writeTest('new.js');
  writeTest('b.js', "it('fails', () => expect(1).toBe(2));");
  for (const file of [...FILES, 'new.js']) setTime(file, 1);
  expect(again()).toEqual([]);
  run({ TEST_EXHAUSTIVE: '' });
  run({ TEST_EXHAUSTIVE: '' }, ['--runInBand', '-t', 'passes']);
  expect(again()).toEqual(['b.js']);
  for (const file of ['c.js', 'new.js']) setTime(file, 1e6);
  expect(again()).toEqual(['b.js', 'c.js', 'new.js']);
  writeTest('b.js');
  setTime('b.js', 1);
  run({ TEST_EXHAUSTIVE: '' }, ['--runInBand', 'b.js']);
  expect(again()).toEqual(['c.js', 'new.js']);
});

it('a run with a name pattern is no pass', () => {
  expect(run({}, ['--runInBand', '-t', 'passes']).status).toBe(0);
  expect(left()).toEqual(FILES);
});

it('a file with a skipped or a failed test has no pass', () => {
  writeTest('a.js', "it.skip('lacks a program', () => {});");
  writeTest('b.js', "it('fails', () => expect(1).toBe(2));");
  run();
  expect(left()).toEqual(['a.js', 'b.js']);
});

it('a stage of CI repeats no file, counts a skip as a failure, and gives no pass', () => {
  appendResult(root, { file: 'a.js', run: 'ci', passed: 1, failed: 0 });
  writeTest('b.js', "it.skip('lacks a program', () => {});");
  expect(run({ TEST_EXHAUSTIVE: '', TEST_RUN: 'ci', CI: 'true' }).started).not.toContain('a');
  expect(totalsOf(readResults(root), 0)).toEqual({ passed: 3, failed: 1 });
  expect(left()).toEqual(FILES);
});
