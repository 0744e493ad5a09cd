// Runs the linter and the formatter over the repository. Both leave out the files of `exempt-files.txt`.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const ROOT = join(__dirname, '../../..');

function run(tool: string, args: readonly string[], input = '') {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--max-semi-space-size=64', `test/lint/node_modules/${tool}`, ...args],
    { encoding: 'utf8', cwd: ROOT, input },
  );
  return { status, output: stdout + stderr };
}

const lint = (args: readonly string[], input?: string) =>
  run('eslint/bin/eslint.js', ['--config', 'test/lint/eslint.config.js', '--max-warnings', '0', ...args], input);
const format = (args: readonly string[], input?: string) => run('prettier/bin/prettier.cjs', args, input);

it('every file that is not exempt passes the linter', () => {
  // No rule looks beyond its file, so one that passed with the same text and rules is not read again.
  expect(lint(['--cache', '--cache-strategy', 'content', '--cache-location', '.netreel/eslint-cache', '.'])).toEqual({
    status: 0,
    output: '',
  });
});

it('the linter complains of a new file that breaks a rule', () => {
  const { status, output } = lint(
    ['--stdin', '--stdin-filename', 'packages/sim/src/never-written.ts'],
    'let unchanged = 1;\n',
  );
  expect(output).toContain('prefer-const');
  expect(status).toBe(1);
});

it('every file that is not exempt is as `pnpm format` leaves it', () => {
  expect(format(['--cache', '--list-different', '**/*.{js,cjs,mjs,ts,cts,mts,tsx}'])).toEqual({
    status: 0,
    output: '',
  });
}, 600_000);

it('the formatter changes a new file, and not an exempt one', () => {
  const formatted = (path: string) => format(['--stdin-filepath', path], 'f( "a" )\n').output;
  expect(formatted('packages/sim/src/never-written.ts')).toBe("f('a');\n");
  expect(formatted('jest.config.cjs')).toBe('f( "a" )\n');
});
