// A jest reporter that lets no file start after TEST_LIMIT_SECONDS. Files that have started run to their end, so
// that they stop their servers and their work counts.
'use strict';

const { childIds } = require('./cpu-time.cjs');

module.exports = class DeadlineReporter {
  deadlineMs = Date.now() + 1000 * Number(process.env.TEST_LIMIT_SECONDS ?? Infinity);
  running = 0;
  isHolding = false;
  hasFailures = false;

  /** Jest starts a file when this has resolved. */
  async onTestFileStart() {
    if (Date.now() < this.deadlineMs) {
      this.running++;
      return;
    }
    this.isHolding = true;
    this.exitIfIdle();
    await new Promise(() => {});
  }

  onTestFileResult(_test, _result, { numFailedTestSuites }) {
    this.running--;
    this.hasFailures = numFailedTestSuites > 0;
    this.exitIfIdle();
  }

  exitIfIdle() {
    if (!this.isHolding || this.running > 0) return;
    // The other reporters get the last result first.
    setImmediate(() => {
      // An idle worker would outlive jest if a test has left a handle open.
      for (const id of childIds()) process.kill(id);
      process.exit(this.hasFailures ? 1 : 0);
    });
  }
};
