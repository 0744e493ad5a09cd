// Runs the cases of the corpus. The recorder and the test share this, so that both read a result in the same way.

const { spawnSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const { cpSync, mkdirSync, readFileSync, readdirSync, symlinkSync } = require('node:fs');
const { join } = require('node:path');

const CASES = join(__dirname, 'cases');
const RESULTS = join(__dirname, 'results');
const WRONG_INPUT = 2;
const MISSING_IN_LIBRARY = /Cannot find module 'netreel'|[\w.]+ is not a function/;

const textOf = (name) => readFileSync(join(CASES, name), 'utf8');
const caseNames = () =>
  readdirSync(CASES)
    .filter((name) => /\.(yaml|cjs)$/.test(name))
    .sort();

/** The hash of a case and of the files in `parts` that it names. */
function digestOf(name) {
  const files = [name, ...(textOf(name).match(/parts\/[\w.-]+/g) ?? [])];
  return createHash('sha256').update(files.map(textOf).join('\0')).digest('hex').slice(0, 12);
}

/** Makes `folder` a user's project, with the cases and with the package at `root` as its dependency. */
function createProject(folder, root) {
  cpSync(CASES, folder, { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(root, join(folder, 'node_modules/netreel'));
}

/** Runs a case in a project. `netreel` runs the command there. */
async function runCase(name, folder, netreel) {
  if (name.endsWith('.cjs')) return libraryResult(runNode(['--test-reporter=tap', name], folder));
  const options = /^# netreel run (.+)/.exec(textOf(name))?.[1].split(' ') ?? [];
  return scenarioResult(await netreel(['run', name, '--json', ...options]));
}

function runNode(words, folder) {
  const env = {
    ...process.env,
    NETREEL_HOME: join(folder, 'home'),
    NETREEL_REGISTRIES: 'none',
    NETREEL_FROM_ENGINE: 'none',
    NETREEL_IN_DOCKER: 'off',
    DOCKER_HOST: `unix://${folder}/none.sock`,
  };
  return spawnSync(process.execPath, words, { cwd: folder, env, encoding: 'utf8' });
}

function scenarioResult({ status, stdout, stderr }) {
  if (status === WRONG_INPUT) return { refused: stderr.trim().split('\n')[0].slice(0, 120) };
  if (stdout === '') throw new Error(`exit status ${status} without a result: ${stderr}`);
  const { checks } = JSON.parse(stdout.trimEnd().split('\n').pop());
  // A step is known by its number.
  return resultOf(
    status,
    checks.map(({ name, held }) => ({ name: /^step \d+/.exec(name)?.[0] ?? name, held })),
  );
}

function libraryResult({ status, stdout, stderr }) {
  const missing = MISSING_IN_LIBRARY.exec(stdout + stderr);
  if (missing !== null) return { refused: missing[0] };
  const tests = [...stdout.matchAll(/^(ok|not ok) \d+ - (.+)/gm)];
  if (tests.length === 0) throw new Error(`exit status ${status} without a test: ${stderr}`);
  return resultOf(
    status,
    tests.map(([, word, name]) => ({ name, held: word === 'ok' })),
  );
}

/** Checks with the same name are numbered from the second on. */
function resultOf(status, checks) {
  const verdicts = checks.map(({ name, held }, place) => {
    const earlier = checks.slice(0, place).filter((check) => check.name === name).length;
    return [earlier === 0 ? name : `${name} (${earlier + 1})`, held ? 'held' : 'failed'];
  });
  return { status, verdicts: Object.fromEntries(verdicts) };
}

function readResults(release) {
  const lines = readFileSync(join(RESULTS, `${release}.jsonl`), 'utf8').split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line));
}

module.exports = { RESULTS, caseNames, createProject, digestOf, readResults, runCase, runNode };
