// The order of `test:release`: files without a pass, then those that passed longest ago. With TEST_LIMIT_SECONDS it
// leaves out each file that is not expected to end in time (list scheduling on jest's workers).
'use strict';

const { relative } = require('node:path');
const { LISTED_SECONDS } = require('./cpu-budget.cjs');
const LongestFirst = require('./longest-first.cjs');
const { isWholePass, latestByFile, readResults, releasePasses } = require('./results.cjs');

/** An estimate for files that never passed: they run more cases than are listed, on cores that workers share. */
const WALL_SECONDS_PER_LISTED = 3;

module.exports = class ReleaseSequencer extends LongestFirst {
  constructor(options) {
    super(options);
    this.root = options.globalConfig.rootDir;
    this.workers = options.globalConfig.maxWorkers;
    this.results = readResults(this.root);
  }

  sort(tests) {
    const passes = releasePasses(this.results);
    const passedMs = ({ path }) => passes.get(relative(this.root, path))?.endedMs ?? 0;
    const ordered = super.sort(tests).sort((one, other) => passedMs(one) - passedMs(other));
    return this.fitting(ordered, Number(process.env.TEST_LIMIT_SECONDS ?? Infinity));
  }

  fitting(tests, limitSeconds) {
    const measured = latestByFile(this.results.filter((result) => result.isExhaustive && isWholePass(result)));
    const busySeconds = Array.from({ length: this.workers }, () => 0);
    const chosen = [];
    for (const test of tests) {
      const file = relative(this.root, test.path);
      const seconds = measured.get(file)?.wallSeconds ?? WALL_SECONDS_PER_LISTED * (LISTED_SECONDS[file] ?? 0);
      if (seconds > limitSeconds) process.stderr.write(`${file} needs --minutes ${Math.ceil(seconds / 60)} or more\n`);
      const worker = busySeconds.indexOf(Math.min(...busySeconds));
      if (busySeconds[worker] + seconds > limitSeconds) continue;
      busySeconds[worker] += seconds;
      chosen.push(test);
    }
    return chosen;
  }
};
