// Core files and stacks of real programs, read by the real gdb.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { testImageStore } from '../../support/images/store.js';

const folder = temporaryFolder();
const home = join(folder, 'my home');
const environment = { NETREEL_IMAGE_STORE: '' };
const typed = (words: string, more = {}) =>
  netreel(words.split(' '), { home, environment: { ...environment, ...more } });
const debug = async (words: string, more = {}) => {
  const { stdout, stderr } = await typed(`debug last --program ${words}`, more);
  return stdout + stderr;
};

/** Types the printed command, for a user whose own settings trust every script. */
function gdb(printed: string, command: string): string {
  const [, words] = /gdb (-ix .*)/.exec(printed)!;
  const line = `gdb -batch -iex 'set auto-load safe-path /' ${words!} -ex '${command}' 2>&1`;
  return spawnSync('sh', ['-c', line], { cwd: ROOT, encoding: 'utf8' }).stdout;
}

function scenario(containers: Record<string, string>): string {
  const file = join(folder, 'cores.yaml');
  const starts = Object.entries(containers).map(([name, rest]) => ({
    host1: `docker run -d --name ${name} -v /app:/app ${rest}`,
  }));
  const lab = { 'hosts': 1, 'behaviour': 'fixed', 'images': 'real', 'share': ['./app'], 'instant-pulls': true };
  writeFileSync(file, JSON.stringify({ ...lab, steps: [...starts, { wait: '4s' }], explore: { kinds: [] } }));
  return file;
}

beforeAll(async () => {
  environment.NETREEL_IMAGE_STORE = await testImageStore('base', 'musl', 'go-scheduler');
  const build = `mkdir -p app/debug/.build-id/ab && gcc -g -pthread -Wl,--build-id=0xabcdef -o app/crashes "$0"
    objcopy --only-keep-debug app/crashes app/debug/.build-id/ab/cdef.debug; strip -o app/stripped app/crashes
    gcc -g -Wl,-dynamic-linker,/lib/ld-musl-x86_64.so.1 -o app/on-musl "$0"
    mkdir app/debug/app; objcopy --only-keep-debug app/on-musl app/debug/app/on-musl.debug
    objcopy --strip-all --add-gnu-debuglink=app/debug/app/on-musl.debug app/on-musl`;
  execFileSync('sh', ['-ec', build, join(__dirname, 'programs/crashes.c')], { cwd: folder });
  const file = scenario({
    glibc: 'test/base /app/crashes pointer',
    child: 'test/base sh -c "/app/crashes assert; sleep 100"',
    stripped: 'test/base /app/stripped pointer',
    packaged: '-v /app/debug:/usr/lib/debug test/base /app/stripped pointer',
    musl: '-v /app/debug:/usr/lib/debug test/musl /app/on-musl pointer',
    idle: 'test/musl',
    go: 'test/go-scheduler scheduler',
  });
  expect(await typed(`run ${file}`)).toMatchObject({ status: 0 });
}, 600_000);

it('gdb opens a past moment with all threads and variables, and runs no script of the image', async () => {
  const [early, late] = [await debug('glibc --at 1s'), await debug('glibc --at 1.5s')];
  const ticksOf = (printed: string) => Number(/\$1 = (\d+)/.exec(gdb(printed, 'print ticks'))![1]);
  expect(ticksOf(late) - ticksOf(early)).toBe(5);
  const stacks = gdb(early, 'thread apply all bt');
  expect(stacks).toMatch(/usleep[^]*in count .*crashes.c:23[^]*in main /);
  expect(stacks).not.toContain('the script has run');
});

it('gdb reads a program of musl', async () => {
  expect(gdb(await debug('idle --at end'), 'info sharedlibrary')).toMatch(/Yes .*sysroot\/lib\/ld-musl/);
});

it.each([
  ['glibc', /thread \d+ of crashes in glibc ended with SIGSEGV .*\n +fail {2}crashes.c:19\n +count {2}crashes.c:24\n/],
  ['child', /process 1: dash[^]*ended with SIGABRT[^]*__assert_fail[^]* fail {2}crashes.c:18/],
  ['stripped', /SIGSEGV .*\n +\/app\/stripped\+0x\w+\n[^]*install its debug symbols/],
  ['packaged', /fail {2}crashes.c:19/],
  ['musl', /fail {2}crashes.c:19\n +count {2}crashes.c:24\n.*musl.*\n.*install musl-dbg/],
  ['go', /ended with exit status 2[^]*runtime.gopanic[^]* main.main {2}scheduler.go:\d+/],
])('--error prints the stack of the crash in %s, without arguments', async (name, stack) => {
  const printed = await debug(`${name} --error`);
  expect(printed).toMatch(stack);
  expect(printed).not.toContain('sesame');
});

it("takes the user's separate debug files, and names the place without gdb", async () => {
  expect(await debug('stripped --error', { NETREEL_DEBUG_FILES: join(folder, 'app/debug') })).toContain('crashes.c:19');
  mkdirSync(join(folder, 'bin'));
  symlinkSync(process.execPath, join(folder, 'bin/node'));
  expect(await debug('glibc --error', { PATH: join(folder, 'bin') })).toMatch(/crashes\+0x\w+\n +\(install gdb/);
});

it.each([
  ['glibc', 'choose a moment with --at, or a crash with --error'],
  ['glibc --at 4s', 'no real program ran in glibc at 4'],
  ['idle --error', 'no program of idle crashed'],
  ['mussel --error', 'no real program ran in a container mussel; real programs ran in host1/glibc'],
  ['musl --at 1s --port 9000', '--port has no effect'],
])('--program %s says why there is no core', async (words, message) => {
  expect(await debug(words)).toContain(message);
});

it('only the owner can read the cores, and they go with their run', async () => {
  const cores = join(home, 'cores');
  const paths = readdirSync(cores, { recursive: true, encoding: 'utf8' });
  expect(paths).toContainEqual(expect.stringMatching(/core\.1$/));
  expect(paths.filter((path) => (statSync(join(cores, path)).mode & 0o077) !== 0)).toEqual([]);
  await typed(`rm ${paths[0]!}`);
  expect(existsSync(join(cores, paths[0]!))).toBe(false);
});

it("a search shows a crash's stack, and keeps no memory", async () => {
  const [file, page] = [scenario({ db: 'test/base /app/crashes pointer' }), join(folder, 'search.html')];
  const search = await typed(`explore ${file} --first --parallel 0 --json --html ${page}`);
  expect(search.stderr).toMatch(/crash: thread \d+ of crashes in db ended with SIGSEGV .*\n +fail {2}crashes.c:19/);
  expect(lastObject(search)).toMatchObject({ failures: [{ stacks: [{ cause: 'crash', container: 'db' }] }] });
  expect(readFileSync(page, 'utf8')).toContain('crashes.c:19');
  expect(readdirSync(join(home, 'cores'))).toEqual([]);
  expect((await typed(/netreel (debug .*)/.exec(search.stderr)![1]!)).stdout).toContain('crashes.c:19');
});
