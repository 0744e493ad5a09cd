// A crash of the bundled command names the TypeScript file and line. The bugs are planted in Node's own functions.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreel, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();

async function withPreload(name: string, code: string) {
  writeFileSync(join(folder, name), code);
  return netreel(['ls'], {
    home: join(folder, 'home'),
    environment: { NODE_OPTIONS: `--require ${join(folder, name)}` },
  });
}

/** The source text at the topmost frame in a TypeScript file. */
function blamed(trace: string): string {
  const [, file, line, column] = /\(?(\/\S+\.ts):(\d+):(\d+)/.exec(trace) ?? [];
  if (file === undefined) return trace;
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines[Number(line) - 1]!.slice(Number(column) - 1);
}

it('in the report of a bug', async () => {
  const { status, stderr } = await withPreload(
    'caught.cjs',
    'process.stdout.write = () => { throw new TypeError("planted"); };',
  );
  expect(status).toBe(70);
  expect(blamed(stderr)).toMatch(/^write\(text\)/);
  expect(stderr).not.toMatch(/dist\/(chunk|code)-/);
});

it('in an exception that nothing catches', async () => {
  const { status, stderr } = await withPreload(
    'uncaught.cjs',
    `const { on } = process.stderr;
    process.stderr.on = function (...args) { const error = new TypeError('planted');
      setImmediate(() => { throw error; }); return on.apply(this, args); };`,
  );
  expect([status, stderr.split('\n')[0]]).toEqual([1, 'TypeError: planted']);
  expect(blamed(stderr)).toMatch(/^on\('error'/);
});
