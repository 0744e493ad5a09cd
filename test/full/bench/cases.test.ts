// Benchmarks run rarely and have no types, so a renamed export would break them unnoticed.

import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

it('every benchmark finds what it imports', () => {
  const folder = join(__dirname, '../../bench/cases');
  const imports = readdirSync(folder).map((file) => `import ${JSON.stringify(`./${file}`)};`).join('');
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', imports],
    { cwd: folder, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
