// Runs the linter over the repository. A complaint names its file, line and rule.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const ROOT = join(__dirname, '../../..');

function lint(args: readonly string[], input = ''): { readonly status: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath,
    ['--max-semi-space-size=64', join(__dirname, '../../lint/node_modules/eslint/bin/eslint.js'), '--config',
      join(__dirname, '../../lint/eslint.config.js'), '--max-warnings', '0', ...args],
    { encoding: 'utf8', cwd: ROOT, input });
  return { status, output: stdout + stderr };
}

it('every file that is not exempt passes the linter', () => {
  // No rule looks beyond its file, so one that passed with the same text and rules is not read again.
  expect(lint(['--cache', '--cache-strategy', 'content', '--cache-location', '.netreel/eslint-cache', '.']))
    .toEqual({ status: 0, output: '' });
});

it('the linter complains of a new file that breaks a rule', () => {
  const { status, output } =
    lint(['--stdin', '--stdin-filename', 'packages/sim/src/never-written.ts'], 'let unchanged = 1;\n');
  expect(output).toContain('prefer-const');
  expect(status).toBe(1);
});
