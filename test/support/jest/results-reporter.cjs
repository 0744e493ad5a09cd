// A jest reporter that keeps each file's result and cost as soon as the file has ended.
'use strict';

const { relative } = require('node:path');
const { measurementOf } = require('./cpu-time.cjs');
const { appendResult, lastRelease } = require('./results.cjs');
const { countReleaseOnly, isRefused, skipsOf } = require('./skips.cjs');

module.exports = class ResultsReporter {
  cpuLog = process.env.TEST_CPU_LOG;

  constructor({ rootDir, testNamePattern }) {
    this.root = rootDir;
    this.version = lastRelease(rootDir);
    this.hasNamePattern = Boolean(testNamePattern);
  }

  onTestFileResult({ path }, { testResults, numPassingTests, numFailingTests, testExecError, perfStats }) {
    const file = relative(this.root, path);
    // A name pattern skips all other tests.
    const skips = this.hasNamePattern ? [] : skipsOf(file, testResults);
    appendResult(this.root, {
      file,
      run: process.env.TEST_RUN,
      endedMs: Date.now(),
      version: this.version,
      nodeMajor: parseInt(process.versions.node),
      isExhaustive: process.env.TEST_EXHAUSTIVE === '1',
      isWhole: !this.hasNamePattern && skips.every(({ reason }) => reason !== undefined),
      passed: numPassingTests,
      // An error outside the tests, as when the file cannot be loaded, counts as one failure.
      failed: numFailingTests + (testExecError ? 1 : 0) + skips.filter(isRefused).length,
      skips,
      releaseOnly: countReleaseOnly(testResults),
      wallSeconds: perfStats.runtime / 1000,
      cpuSeconds: measurementOf(this.cpuLog, path)?.seconds,
    });
  }
};
