// Long test files start first, so that all cores end together. Jest knows no durations in a fresh checkout.
'use strict';

const { relative } = require('node:path');
const { default: Sequencer } = require('@jest/test-sequencer');
const LISTED_SECONDS = require('./cpu-seconds.json');

/** A file that is newer than the list starts before the many short ones. */
const UNLISTED_SECONDS = 10;

module.exports = class LongestFirst extends Sequencer {
  listedSecondsOf({ path, context }) {
    return LISTED_SECONDS[relative(context.config.rootDir, path)] ?? UNLISTED_SECONDS;
  }

  sort(tests) {
    return [...super.sort(tests)].sort((one, other) => this.listedSecondsOf(other) - this.listedSecondsOf(one));
  }
};
