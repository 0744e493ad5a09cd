// The unit tests without the shared modules of `kept-modules.cjs`: none may depend on what another file left behind.

import { execFile } from 'node:child_process';
import { JEST, ROOT } from '../support/command.js';
import { V8_FLAGS } from '../support/jest/v8-flags.cjs';

const TESTS = '^(packages|services)/(?!io/runtime/test/)';

it('the unit tests pass under stock jest', async () => {
  const { status, report } = await new Promise<{ status: unknown; report: string }>((resolve) => {
    execFile(
      process.execPath,
      [...V8_FLAGS, JEST, TESTS, '--maxWorkers=2', '--workerIdleMemoryLimit=2GB', '--reporters=summary'],
      { cwd: ROOT, env: { ...process.env, NETREEL_STOCK_JEST: '1' }, maxBuffer: 2 ** 26 },
      (error, _stdout, stderr) => resolve({ status: error?.code ?? 0, report: stderr }),
    );
  });
  expect(report).toMatch(/^Test Suites: (\d+) passed, \1 total$/m);
  expect(status).toBe(0);
}, 3_600_000);
