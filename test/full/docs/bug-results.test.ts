// The table that `pnpm bench:bugs` writes into its README.

import { execFile } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT, temporaryFolder } from '../../support/command.js';

const BUGS = join(ROOT, 'test/bench/bugs');
const page = join(temporaryFolder(), 'README.md');

/** Each call is a process of its own. `cells` is an expression for the new cells by a case's name. */
function write(cells: string, build: string) {
  const script = `import { CASES } from './cases.mjs';
    import { cellsOfBuggy, cellsOfFixed, writeResults } from './results.mjs';
    await writeResults(process.argv[1], CASES, new Map(Object.entries(${cells})), '${build}');`;
  return promisify(execFile)(process.execPath, ['--input-type=module', '-e', script, page], { cwd: BUGS });
}

const rowOf = (name: string) => new RegExp(`^\\| \`${name}\` .*`, 'm').exec(readFileSync(page, 'utf8'))![0];

beforeEach(() => copyFileSync(join(BUGS, 'README.md'), page));

it('has a row for each case', async () => {
  await write('{}', 'a');
  expect(readFileSync(page, 'utf8')).toBe(readFileSync(join(BUGS, 'README.md'), 'utf8'));
});

it('keeps the cells of other searches, also of those that write at the same time', async () => {
  const buggy = "cellsOfBuggy([{ findings: [{}], cpu: 7, foundBy: 'aimed' }, { findings: [], cpu: 90 }])";
  const fixed = 'cellsOfFixed([{ runs: 50, findings: [], others: [] }])';
  await Promise.all([
    write(`{ 'no-fsync': ${buggy}, 'no-fence': ${buggy} }`, 'a'),
    write(`{ 'no-fsync': ${fixed} }`, 'a'),
    write(`{ 'no-fence': ${fixed} }`, 'b'),
  ]);
  expect(rowOf('no-fsync')).toBe('| `no-fsync` | planted | yes | 1 of 2 | 7, none in 90 | aimed | 50 | a |  |');
  expect(rowOf('no-fence')).toBe(
    '| `no-fence` | planted | yes | 1 of 2 | 7, none in 90 | aimed | 50 | a; fixed: b |  |',
  );
});
