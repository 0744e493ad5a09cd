import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

test('the watchdog interrupts a regular expression without harm', () => {
  // With this threshold glibc unmaps a freed backtrack stack, so a use after that is a fault and not silent damage.
  const { signal, stdout } = spawnSync(process.execPath, [join(__dirname, 'interrupt.mjs')],
    { encoding: 'utf8', env: { ...process.env, MALLOC_MMAP_THRESHOLD_: '16384' } });
  expect({ signal, stdout }).toEqual({ signal: null, stdout: 'interrupted\n' });
});
