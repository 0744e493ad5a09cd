// The property tests of what people type, with one seed after the other until it is stopped or a test fails.
// Usage: node test/soak/inputs.mjs [FIRST-SEED] [INPUTS]

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const inputs = process.argv[3] ?? '20000';
const tests = ['programs', 'requests', 'scenarios'].map((name) => `test/full/fuzz/${name}.test.ts`);

for (let seed = Number(process.argv[2] ?? 1000); ; seed++) {
  const { status, stderr } = spawnSync(process.execPath, [join(root, 'node_modules/jest/bin/jest.js'), ...tests], {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, NETREEL_FUZZ_SEED: `${seed}`, NETREEL_FUZZ_INPUTS: inputs },
  });
  if (status !== 0) {
    console.error(`${stderr}\nseed ${seed} failed`);
    process.exit(1);
  }
  console.log(`✓ ${inputs} inputs of seed ${seed} for each of ${tests.length} tests`);
}
