// A jest reporter that keeps each file's result and cost as soon as the file has ended, and the passes of
// `test:release`.
'use strict';

const { relative } = require('node:path');
const { measurementOf } = require('./cpu-time.cjs');
const { currentCommit, lastRelease, setPass } = require('./passes.cjs');
const { appendResult } = require('./results.cjs');
const { areSkipsRefused, countReleaseOnly, skipsOf } = require('./skips.cjs');

/** Jest has no code for this error. */
const WORKER_KILLED = /^A jest worker process .* was terminated by another process/;

module.exports = class ResultsReporter {
  cpuLog = process.env.TEST_CPU_LOG;
  isExhaustive = process.env.TEST_EXHAUSTIVE === '1';

  constructor({ rootDir, testNamePattern }) {
    this.root = rootDir;
    this.commit = this.isExhaustive ? currentCommit(rootDir) : undefined;
    this.hasNamePattern = Boolean(testNamePattern);
  }

  onTestFileResult({ path }, { testResults, numPassingTests, numFailingTests, testExecError, perfStats }) {
    const file = relative(this.root, path);
    // A name pattern skips all other tests.
    const skips = this.hasNamePattern ? [] : skipsOf(file, testResults);
    const result = {
      file,
      run: process.env.TEST_RUN,
      endedMs: Date.now(),
      isExhaustive: this.isExhaustive,
      isWhole: !this.hasNamePattern && skips.length === 0,
      passed: numPassingTests,
      // An error outside the tests, as when the file cannot be loaded, counts as one failure.
      failed: numFailingTests + (testExecError ? 1 : 0) + (areSkipsRefused() ? skips.length : 0),
      ...(WORKER_KILLED.test(testExecError?.message) && { isWorkerKilled: true }),
      skips,
      releaseOnly: countReleaseOnly(testResults),
      wallSeconds: perfStats.runtime / 1000,
      cpuSeconds: measurementOf(this.cpuLog, path)?.seconds,
    };
    appendResult(this.root, result);
    if (this.isExhaustive) this.keepPass(result);
  }

  keepPass({ file, failed, isWhole, endedMs, wallSeconds }) {
    const { root, commit } = this;
    const time = new Date(endedMs).toISOString();
    if (failed > 0) setPass(root, file, undefined);
    else if (isWhole)
      setPass(root, file, { commit, time, release: lastRelease(root), seconds: Math.ceil(wallSeconds) });
  }
};
