// Long test files start first, so that all cores end together. Jest knows no durations in a fresh checkout.
'use strict';

const { relative } = require('node:path');
const { default: Sequencer } = require('@jest/test-sequencer');
const { LISTED_SECONDS } = require('./cpu-budget.cjs');

const secondsOf = ({ path, context }) => LISTED_SECONDS[relative(context.config.rootDir, path)] ?? 0;

module.exports = class extends Sequencer {
  sort(tests) {
    return [...super.sort(tests)].sort((one, other) => secondsOf(other) - secondsOf(one));
  }
};
