// The order of `test:release`: files without a pass, then those that passed longest ago. With TEST_LIMIT_SECONDS it
// leaves out each file that is not expected to end in time (list scheduling on jest's workers).
'use strict';

const { relative } = require('node:path');
const LongestFirst = require('./longest-first.cjs');
const { readPasses } = require('./passes.cjs');

/** An estimate for files that never passed: they run more cases than are listed, on cores that workers share. */
const WALL_SECONDS_PER_LISTED = 3;

module.exports = class ReleaseSequencer extends LongestFirst {
  constructor(options) {
    super(options);
    this.root = options.globalConfig.rootDir;
    this.workers = options.globalConfig.maxWorkers;
    this.passes = readPasses(this.root);
  }

  sort(tests) {
    const passedMs = ({ path }) => Date.parse(this.passes.get(relative(this.root, path))?.time) || 0;
    const ordered = super.sort(tests).sort((one, other) => passedMs(one) - passedMs(other));
    return this.fitting(ordered, Number(process.env.TEST_LIMIT_SECONDS ?? Infinity));
  }

  fitting(tests, limitSeconds) {
    const busySeconds = Array.from({ length: this.workers }, () => 0);
    const chosen = [];
    for (const test of tests) {
      const file = relative(this.root, test.path);
      const seconds = Number(this.passes.get(file)?.seconds ?? WALL_SECONDS_PER_LISTED * this.listedSecondsOf(test));
      if (seconds > limitSeconds) process.stderr.write(`${file} needs --minutes ${Math.ceil(seconds / 60)} or more\n`);
      const worker = busySeconds.indexOf(Math.min(...busySeconds));
      if (busySeconds[worker] + seconds > limitSeconds) continue;
      busySeconds[worker] += seconds;
      chosen.push(test);
    }
    return chosen;
  }
};
