// What the command prints to be pasted is pasted, in the folder where it was printed: every name in it is one that a
// shell would take apart.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT, temporaryFolder } from '../../support/command.js';

const base = temporaryFolder();
const folder = join(base, 'it\'s $HOME, für "alle"');
/** Short enough for sockets to lie in it. */
const home = join(tmpdir(), `it's $HOME ü ${process.pid}`);
afterAll(() => rmSync(home, { recursive: true, force: true }));
const FILE = "-a b's $1 ü.yaml";
const FAILS = 'name: fails\nhosts: 1\nsteps:\n  - host1: docker network rm none\n';

/** As typed at a prompt in `folder`. */
function type(line: string): { readonly status: number | null; readonly stdout: string; readonly stderr: string } {
  const env = { ...process.env, NETREEL_HOME: home };
  return spawnSync('bash', ['-c', line], { cwd: folder, encoding: 'utf8', env });
}

/** The command lines between backticks, or behind a word. */
const hinted = (text: string): string => /`([^`]+)`/.exec(text)![1]!;

beforeAll(() => {
  mkdirSync(folder, { recursive: true });
  symlinkSync(join(ROOT, 'netreel'), join(folder, 'net reel'));
  writeFileSync(join(folder, FILE), FAILS);
});

it('again: the run, from the terminal, from JUnit and from the page', () => {
  const first = type(`./net\\ reel run --junit j.xml --html p.html -- '${FILE.replace(/'/g, "'\\''")}'`);
  expect(first.status).toBe(1);
  const again = /^again +(.*)$/m.exec(first.stdout)![1]!;
  expect(again).toMatch(/^'\.\/net reel' run /);
  const second = type(again);
  expect([second.status, second.stderr]).toEqual([1, '']);
  expect(second.stdout).toContain(/^history .*$/m.exec(first.stdout)![0]);
  const unescaped = (file: string): string =>
    readFileSync(join(folder, file), 'utf8')
      .replace(/&quot;/g, '"')
      .replace(/&lt;/g, '<')
      .replace(/&gt;/g, '>')
      .replace(/&amp;/g, '&');
  for (const file of ['j.xml', 'p.html']) expect(unescaped(file)).toContain(again);
});

it('hints in messages', () => {
  const wrong = type("'./net reel' events nosuch");
  expect(wrong.status).toBe(3);
  expect(type(hinted(wrong.stderr)).stdout).toMatch(/^RUN .*\nfails-/);
});

it('env, and what up and serve print for eval', () => {
  const up = type('./net\\ reel up --detach');
  try {
    expect(up.stderr).toBe('');
    const evaluated = /eval .*(?= && docker ps)/.exec(up.stdout)![0];
    const host = type(`${evaluated} && printf %s "$DOCKER_HOST"`);
    expect(host.stdout).toBe(`unix://${home}/live/host1.sock`);
    expect(type(`${evaluated} && test -S "\${DOCKER_HOST#unix://}"`).status).toBe(0);
  } finally {
    expect(type('./net\\ reel down').status).toBe(0);
  }
  const served = type('eval "$(./net\\ reel serve last --at end --detach)" && test -S "${DOCKER_HOST#unix://}"');
  expect([served.status, served.stderr]).toEqual([0, '']);
  expect(type('./net\\ reel serve --end').status).toBe(0);
});
