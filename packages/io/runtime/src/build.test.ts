import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { hashSources } from './build.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-build-'));
afterAll(() => rmSync(folder, { recursive: true }));

function nameWith(files: Record<string, string>) {
  const root = mkdtempSync(join(folder, 'checkout-'));
  const base = {
    'packages/base/sim/src/a.ts': 'a',
    'services/overlay/src/main.ts': 'b',
    'deploy/bootstrap/bundle.mjs': 'c',
    'pnpm-lock.yaml': 'd',
  };
  for (const [file, text] of Object.entries({ ...base, ...files })) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return hashSources(root);
}

it.each([
  'packages/base/sim/src/a.ts',
  'packages/base/new/src/deep/code.ts',
  'packages/base/sim/src/table.json',
  'services/overlay/src/main.ts',
  'deploy/bootstrap/bundle.mjs',
  'pnpm-lock.yaml',
])('%s is in the name', (file) => {
  expect(nameWith({ [file]: 'changed' })).not.toBe(nameWith({}));
});

it.each([
  'packages/base/sim/src/a.test.ts',
  'packages/interfaces/testkit/src/lab.ts',
  'packages/base/sim/dist/a.js',
  'docs/start/first-scenario.md',
  'packages/base/sim/src/.a.ts.swp',
  'packages/.DS_Store',
])('%s is not in the name', (file) => {
  expect(nameWith({ [file]: 'changed' })).toBe(nameWith({}));
});
