// The results of test files, kept from run to run. Each is appended as a line of JSON when its file has ended.
'use strict';

const { appendFileSync, existsSync, mkdirSync, readFileSync } = require('node:fs');
const { dirname, join, resolve } = require('node:path');

const resultsFile = (root) => resolve(root, process.env.TEST_RESULTS || '.netreel/test-results.jsonl');

/** The version in package.json, which is that of the last release. */
const lastRelease = (root) => JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;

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

const resultsOfRun = (root, run) => readResults(root).filter((result) => result.run === run);

const latestByFile = (results) => new Map(results.map((result) => [result.file, result]));

const isWholePass = ({ isWhole, failed }) => isWhole && failed === 0;

/** By file, its latest pass with all cases, unless `test:release` has seen it fail since. */
function releasePasses(results) {
  const decisive = results.filter(({ isExhaustive, isWhole, failed }) => isExhaustive && (isWhole || failed > 0));
  return new Map([...latestByFile(decisive)].filter(([, result]) => isWholePass(result)));
}

/** Those of the files that `test:release` has not passed since the last release. */
function withoutReleasePass(root, files) {
  const passes = releasePasses(readResults(root));
  const version = lastRelease(root);
  return files.filter((file) => passes.get(file)?.version !== version);
}

const sumOf = (results, field) => results.reduce((sum, result) => sum + result[field], 0);

/** A bad exit status, or a run without tests, counts as one failure where no test has failed. */
function totalsOf(results, status) {
  const passed = sumOf(results, 'passed');
  return { passed, failed: Math.max(sumOf(results, 'failed'), status !== 0 || passed === 0 ? 1 : 0) };
}

module.exports = {
  appendResult,
  isWholePass,
  lastRelease,
  latestByFile,
  readResults,
  releasePasses,
  resultsOfRun,
  sumOf,
  totalsOf,
  withoutReleasePass,
};
