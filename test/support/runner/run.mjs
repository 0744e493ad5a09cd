// npm test and its variants: sets up what is missing and runs the tests. The last line is `N passed, N failed`.

import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { passThrough } from '../../../deploy/bootstrap/command.mjs';
import { checkNode, preparePackages } from '../../../deploy/bootstrap/packages.mjs';
import { root } from '../../../deploy/bootstrap/places.mjs';
import { prepareServers } from '../../../deploy/bootstrap/servers.mjs';
import { installPackages } from '../../full/node-packages/install.mjs';
import { testsFor } from '../jest/areas.cjs';
import { cpuSeconds, readMeasurements } from '../jest/cpu-time.cjs';
import { QUICK_PROJECTS, projectOf } from '../jest/projects.cjs';
import { failedOrChanged, resultsOfRun, sumOf, totalsOf } from '../jest/results.cjs';
import { runOptions } from '../jest/run-options.cjs';
import { areSkipsRefused, skipLines } from '../jest/skips.cjs';
import { V8_FLAGS } from '../jest/v8-flags.cjs';
import { allFiles, changedFiles } from './changes.mjs';
import { printReleaseStatus } from './release-status.mjs';

const FILES_SHOWN = 20;
const WORKERS_MAX = 8;
const IS_RELEASE = process.env.TEST_EXHAUSTIVE === '1';

/** Packages of users, from the registry: undefined when they are there. */
function missingPackages() {
  try {
    installPackages(false);
    return undefined;
  } catch (error) {
    return `packages for containers could not be fetched: ${error.message.split('\n')[0]}`;
  }
}

/** Whether jest's command line chooses the files itself: by a path, by project, or with `--all`. */
function choosesFiles(args) {
  const options = { testNamePattern: { type: 'string', short: 't' }, maxWorkers: { type: 'string', short: 'w' } };
  const { values, positionals } = parseArgs({ args, options, strict: false });
  return positionals.length > 0 || ['all', 'selectProjects', 'testPathPatterns'].some((name) => name in values);
}

function printCpuTimes(measurements, setUpSeconds) {
  console.log('The test files that took the most CPU time:');
  for (const { file, seconds } of measurements.slice(0, FILES_SHOWN)) {
    console.log(`${seconds.toFixed(1).padStart(7)} s  ${file}`);
  }
  if (process.platform !== 'linux') return;
  const minutes = (seconds) => (seconds / 60).toFixed(1);
  // Warm processes end after their workers, so nobody has waited for them.
  const seconds = measurements.reduce((sum, { ofChildren }) => sum + ofChildren, cpuSeconds());
  console.log(`CPU time: ${minutes(seconds)} minutes, of which set-up took ${minutes(setUpSeconds)}`);
}

function printSkipsAndFailures(results) {
  const skips = results.flatMap((result) => result.skips);
  const refusal = ({ file, name }) => `✗ skipped, which CI=true does not allow: ${file}: ${name}`;
  for (const line of areSkipsRefused() ? skips.map(refusal) : skipLines(skips)) console.log(line);
  for (const { file, failed } of results) if (failed > 0) console.log(`✗ ${failed} failed in ${file}`);
  const leftOut = sumOf(results, 'releaseOnly');
  if (leftOut > 0) console.log(`${leftOut} further tests or groups of these files run only in npm run test:release`);
}

function printWhatIsLeft() {
  console.log('npm run test:all adds over an hour of CPU time: types, lint,');
  console.log('the manual, older engines, drills, real clients, servers and images, the browser and the package.');
}

/** Jest's words for `--changed [REVISION] [OPTION…]`. */
function changedTests(given) {
  const [revision, ...options] = given[0]?.startsWith('-') === false ? given : ['HEAD', ...given];
  return wordsFor(`The tests for the changes since ${revision}`, testsFor(changedFiles(revision)), options);
}

/** Jest's words for `--again [OPTION…]`. */
function testsToRepeat(options) {
  const files = allFiles().filter((file) => ![undefined, 'release'].includes(projectOf(file)));
  return wordsFor('The test files that have failed or changed', failedOrChanged(root, files), options);
}

/** Ends the process if there are no paths. */
function wordsFor(heading, paths, options) {
  console.log(`${heading}: ${paths.join(' ') || 'none'}`);
  if (paths.length === 0) process.exit(0);
  return [...options, '--testPathPatterns', ...paths.map((path) => join(root, path).replace(/[^\w/-]/g, '\\$&'))];
}

/** Separates `--minutes N` from the other words. Ends the process if the option is wrong. */
function takeLimit(args) {
  const { tokens } = parseArgs({ args, options: { minutes: { type: 'string' } }, strict: false, tokens: true });
  const option = tokens.find(({ name }) => name === 'minutes');
  if (option === undefined) return { limitSeconds: Infinity, typed: args };
  const limitSeconds = 60 * Number(option.value);
  const typed = args.toSpliced(option.index, option.inlineValue ? 1 : 2);
  if (IS_RELEASE && limitSeconds > 0) return { limitSeconds, typed };
  console.error('netreel: --minutes is an option of test:release, and takes a positive number');
  process.exit(2);
}

const { limitSeconds, typed } = takeLimit(process.argv.slice(2));
const choosers = new Map([['--changed', changedTests], ['--again', testsToRepeat]]);
const words = choosers.get(typed[0])?.(typed.slice(1)) ?? typed;
const isQuick = !choosesFiles(words);
const selection = isQuick ? ['--selectProjects', ...QUICK_PROJECTS] : [];
// The quick tests seldom wait, and each further worker would load and optimise the product again.
const workers = words.length === 0 ? [`--maxWorkers=${Math.min(availableParallelism(), WORKERS_MAX)}`] : [];

const folder = mkdtempSync(join(tmpdir(), 'netreel-test-'));
const cpuLog = join(folder, 'cpu.jsonl');
let passed = 0;
let failed = 1;
try {
  checkNode();
  console.log('Netreel: setting up');
  const [, without] = await Promise.all([preparePackages({ compiles: !isQuick }), prepareServers()]);
  if (without !== undefined) console.log(`  ! ${without}; tests that need the servers are skipped`);
  const lacking = isQuick ? undefined : missingPackages();
  if (lacking !== undefined) console.log(`  ! ${lacking}; the test that needs them is skipped`);
  const jest = join(root, 'node_modules', 'jest', 'bin', 'jest.js');
  const setUpSeconds = cpuSeconds();
  const run = process.env.TEST_RUN || randomUUID();
  const ofEarlierStages = resultsOfRun(root, run).length;
  const runJest = () => passThrough(process.execPath,
    [...V8_FLAGS, jest, ...workers, ...words, ...selection, ...runOptions(IS_RELEASE)],
    { cwd: root, env: { ...process.env, TEST_CPU_LOG: cpuLog, TEST_RUN: run, TEST_LIMIT_SECONDS: limitSeconds } });
  let status = await runJest();
  const killed = resultsOfRun(root, run).slice(ofEarlierStages).filter(({ isWorkerKilled }) => isWorkerKilled);
  for (const { file } of killed) console.log(`! a signal has killed the worker of ${file}, which runs once more`);
  if (killed.length > 0) status = await runJest();
  const measurements = readMeasurements(cpuLog)
    .map((each) => ({ ...each, file: relative(root, each.testPath) }));
  printCpuTimes(measurements, setUpSeconds);
  const results = resultsOfRun(root, run).slice(ofEarlierStages);
  printSkipsAndFailures(results);
  if (isQuick) printWhatIsLeft();
  if (IS_RELEASE) await printReleaseStatus(jest);
  ({ passed, failed } = totalsOf(results, status));
} catch (error) {
  console.error(`netreel: the tests could not be run: ${error.message}`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
