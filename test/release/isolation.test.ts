// Test files share their modules (`kept-modules.cjs`), and none may depend on what another has left behind.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { JEST, ROOT } from '../support/command.js';
import { turnOf } from '../support/extent.js';
import { V8_FLAGS } from '../support/jest/v8-flags.cjs';

/** Stock jest takes three times as long, so it gets one of so many files. */
const SAMPLED_ONE_IN = 30;

function runJest(words: readonly string[], environment = {}) {
  return new Promise<{ status: unknown; stdout: string; stderr: string }>((resolve) => {
    execFile(
      process.execPath,
      [...V8_FLAGS, JEST, ...words],
      { cwd: ROOT, env: { ...process.env, TEST_EXHAUSTIVE: '', ...environment }, maxBuffer: 2 ** 26 },
      (error, stdout, stderr) => resolve({ status: error?.code ?? 0, stdout, stderr }),
    );
  });
}

async function expectToPass(words: readonly string[], environment = {}): Promise<void> {
  const { status, stderr } = await runJest(['--reporters=summary', '--runInBand', ...words], environment);
  expect(stderr).toMatch(/^Test Suites: (\d+) passed, \1 total$/m);
  expect(status).toBe(0);
}

it('the unit tests pass in reverse order, in one process', () =>
  expectToPass([`--testSequencer=${join(ROOT, 'test/support/jest/shortest-first.cjs')}`, '--selectProjects', 'unit']));

it('a sample of them passes under stock jest', async () => {
  const { stdout } = await runJest(['--listTests', '--selectProjects', 'unit']);
  const files = stdout.split('\n').filter((line) => line.startsWith(ROOT));
  const sampled = files.filter((path) => turnOf(path.slice(ROOT.length), SAMPLED_ONE_IN) === 0);
  expect(sampled).not.toEqual([]);
  await expectToPass(['--runTestsByPath', ...sampled], { NETREEL_STOCK_JEST: '1' });
});
