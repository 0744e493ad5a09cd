// The results of test files, kept from run to run. Each is appended as a line of JSON when its file has ended.
'use strict';

const { appendFileSync, existsSync, mkdirSync, readFileSync, statSync } = require('node:fs');
const { dirname, join, resolve } = require('node:path');

const resultsFile = (root) => resolve(root, process.env.TEST_RESULTS || '.netreel/test-results.jsonl');

/** `results-reporter.cjs` has the fields. */
function appendResult(root, result) {
  mkdirSync(dirname(resultsFile(root)), { recursive: true });
  // The line break comes first, so that a line which a kill cut short does not spoil the next.
  appendFileSync(resultsFile(root), `\n${JSON.stringify(result)}`);
}

/** All complete results, the oldest first. */
function readResults(root) {
  if (!existsSync(resultsFile(root))) return [];
  return readFileSync(resultsFile(root), 'utf8')
    .split('\n')
    .flatMap((line) => {
      try {
        return [JSON.parse(line)];
      } catch {
        return [];
      }
    });
}

const latestByFile = (results) => new Map(results.map((result) => [result.file, result]));

/** A file whose worker was killed counts as failed until it has a later result. */
function resultsOfRun(root, run) {
  const results = readResults(root).filter((result) => result.run === run);
  const latest = latestByFile(results);
  return results.filter((result) => !result.isWorkerKilled || latest.get(result.file) === result);
}

/**
 * Those of the test files that have failed, or have changed since they last ran. One that never ran counts as changed
 * if it is newer than all results.
 */
function failedOrChanged(root, files) {
  const results = readResults(root).filter(({ isWhole, failed }) => isWhole || failed > 0);
  const latest = latestByFile(results);
  return files.filter((file) => {
    const { failed, endedMs, wallSeconds } = latest.get(file) ?? { ...results.at(-1), failed: 0 };
    return failed > 0 || statSync(join(root, file)).mtimeMs > endedMs - 1000 * wallSeconds;
  });
}

const sumOf = (results, field) => results.reduce((sum, result) => sum + result[field], 0);

/** A bad exit status, or a run without tests, counts as one failure where no test has failed. */
function totalsOf(results, status) {
  const passed = sumOf(results, 'passed');
  return { passed, failed: Math.max(sumOf(results, 'failed'), status !== 0 || passed === 0 ? 1 : 0) };
}

module.exports = { appendResult, failedOrChanged, latestByFile, readResults, resultsOfRun, sumOf, totalsOf };
