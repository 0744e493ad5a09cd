import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// In Node.js 20 a regular expression can free the backtrack stack of an interrupted one, and the lab dies of SIGSEGV.
test("the watchdog's interrupt runs no regular expression", () => {
  const home = mkdtempSync(join(tmpdir(), 'netreel-interrupt-'));
  const { stdout, stderr } = spawnSync(process.execPath, [join(__dirname, 'interrupt.mjs')], {
    encoding: 'utf8',
    cwd: home,
    env: { ...process.env, NETREEL_HOME: home },
  });
  rmSync(home, { recursive: true });
  expect(stdout || stderr).toBe(JSON.stringify({ expressions: 0, statuses: [137, 134] }));
});
