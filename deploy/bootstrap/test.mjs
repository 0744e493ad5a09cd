// npm test and npm run test:release: sets up what is missing and runs the tests. The last line is `N passed, N failed`.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { passThrough } from './command.mjs';
import { checkNode, preparePackages } from './packages.mjs';
import { root } from './places.mjs';
import { installPackages } from '../../test/full/node-packages/install.mjs';
import { unexpectedSkips } from '../../test/support/jest/skips.mjs';
import { prepareServers } from './servers.mjs';

/** Packages of users, from the registry: undefined when they are there. */
function missingPackages() {
  try {
    installPackages(false);
    return undefined;
  } catch (error) {
    return `packages for containers could not be fetched: ${error.message.split('\n')[0]}`;
  }
}

/** Of child processes that have ended: cutime and cstime of proc_pid_stat(5). Undefined outside Linux. */
function childCpuSeconds() {
  if (process.platform !== 'linux') return undefined;
  const [user, system] = readFileSync('/proc/self/stat', 'latin1').replace(/^.*\) /s, '').split(' ').slice(13, 15);
  return (Number(user) + Number(system)) / 100;
}

const words = process.argv.slice(2);
const selection = words.some((word) => word.startsWith('--selectProjects')) ? [] : ['--ignoreProjects', 'release'];

const folder = mkdtempSync(join(tmpdir(), 'netreel-test-'));
const report = join(folder, 'report.json');
let passed = 0;
let failed = 1;
let skipped = 0;
try {
  checkNode();
  console.log('Netreel: setting up');
  const [, without] = await Promise.all([preparePackages(), prepareServers()]);
  if (without !== undefined) console.log(`  ! ${without}; tests that need the servers are skipped`);
  const lacking = missingPackages();
  if (lacking !== undefined) console.log(`  ! ${lacking}; the test that needs them is skipped`);
  const jest = join(root, 'node_modules', 'jest', 'bin', 'jest.js');
  // Some tests wait for servers and processes: one worker more than there are cores has something to do meanwhile.
  const workers = Math.min(availableParallelism() + 1, 8);
  const cpuBefore = childCpuSeconds();
  const status =
    await passThrough(process.execPath,
      [jest, '--json', `--outputFile=${report}`, `--maxWorkers=${workers}`, ...words, ...selection], { cwd: root });
  if (cpuBefore !== undefined) console.log(`CPU time: ${((childCpuSeconds() - cpuBefore) / 60).toFixed(1)} minutes`);
  const result = JSON.parse(readFileSync(report, 'utf8'));
  passed = result.numPassedTests;
  skipped = result.numPendingTests + result.numTodoTests;
  // A file that could not even be loaded counts as one failure.
  failed = result.numFailedTests + result.numRuntimeErrorTestSuites;
  // A name pattern skips all other tests.
  if (process.env.CI === 'true' && !words.some((word) => /^(-t|--testNamePattern)/.test(word))) {
    const unexpected = unexpectedSkips(result, root);
    for (const name of unexpected) console.log(`✗ skipped, which CI=true does not allow: ${name}`);
    skipped -= unexpected.length;
    failed += unexpected.length;
  }
  if (status !== 0 && failed === 0) failed = 1;
  if (passed === 0 && failed === 0) failed = 1;
} catch (error) {
  console.error(`netreel: the tests could not be run: ${error.message}`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
if (skipped > 0) console.log(`${skipped} skipped: what they need is not on this machine (see above)`);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
