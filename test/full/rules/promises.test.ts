// Runs the linter's rule against floating promises over the packages with I/O.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { PURE_ROOMS } from '../../quick/tidy/purity.js';

const ROOT = join(__dirname, '../../..');

it('every promise is awaited, handled or marked by void', () => {
  const folders = ['packages', 'services']
    .flatMap((top) =>
      readdirSync(join(ROOT, top))
        .filter((name) => !PURE_ROOMS.includes(name))
        .map((name) => join(ROOT, top, name, 'src')),
    )
    .filter((folder) => existsSync(folder));
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--max-semi-space-size=64', 'test/lint/floating-promises.js', ...folders],
    { encoding: 'utf8', cwd: ROOT },
  );
  expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: '' });
});
