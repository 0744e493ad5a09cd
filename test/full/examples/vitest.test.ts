// The command that a failing call prints in Vitest finds its test again, and no other.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const vitest = join(__dirname, 'node_modules/vitest/vitest.mjs');
const library = join(__dirname, '../../../packages/interfaces/library/dist/test-runner.js');

const SUITE = `
import { createRequire } from 'node:module';
const { runningTest } = createRequire(import.meta.url)(${JSON.stringify(library)});
const tell = () => console.log('again: ' + runningTest().command);
test('from a > b', tell);
describe('a shop > its stock', () => {
  test('is there', tell);
  test('goes a > b', tell);
});
`;

it('finds tests with > in their names', () => {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-vitest-'));
  const run = (words: string): string =>
    spawnSync(`"${process.execPath}" "${vitest}" run --globals ${words}`, {
      encoding: 'utf8',
      cwd: folder,
      shell: true,
      env: { ...process.env, NO_COLOR: '1' },
    }).stdout;
  try {
    writeFileSync(join(folder, 'names.test.js'), SUITE);
    const commands = [...run('').matchAll(/^again: npx vitest run (.*)$/gm)].map(([, words]) => words!);
    expect(new Set(commands).size).toBe(3);
    for (const command of commands) {
      const output = run(command);
      expect(output).toMatch(/Tests +1 passed \| 2 skipped/);
      expect(output).toContain(`again: npx vitest run ${command}\n`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});
