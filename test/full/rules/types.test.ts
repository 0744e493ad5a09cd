// The build leaves tests out, and they run without a look at their types. So this one looks: a test that asks for what
// is no longer there under that name would pass with `undefined`. Sources are not checked again: the compiler
// reads the declarations that the build has written.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const ROOT = join(__dirname, '../../..');

/** Tests need no annotations. The build checks the sources for these. */
const IMPLICIT_ANY = /^.*error TS70(06|19|31):.*\n/gm;

it('all tests fit the types of what they test', () => {
  const { signal, stdout, stderr } = spawnSync(process.execPath,
    [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', join(ROOT, 'test/tsconfig.json'), '--pretty', 'false',
      '--checkers', '1'], { encoding: 'utf8', cwd: ROOT, env: { GOGC: '400', ...process.env } });
  expect([signal, stdout.replace(IMPLICIT_ANY, '') + stderr]).toEqual([null, '']);
});
