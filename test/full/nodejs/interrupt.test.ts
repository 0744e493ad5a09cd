import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// A regular expression would use the backtrack stack of an interrupted one, which can end the lab with SIGSEGV.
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
