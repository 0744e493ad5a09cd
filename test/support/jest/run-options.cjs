// The options with which `npm test` and its variants call jest. They are not in jest's configuration, because a jest
// that a test starts must keep no results.
'use strict';

const { join } = require('node:path');

/** They go last: jest would take a path behind them for a further reporter. */
exports.runOptions = (isRelease) => [
  `--filter=${join(__dirname, 'run-once-filter.cjs')}`,
  ...(isRelease
    ? [
        `--testSequencer=${join(__dirname, 'release-sequencer.cjs')}`,
        `--reporters=${join(__dirname, 'deadline-reporter.cjs')}`,
      ]
    : []),
  `--reporters=${join(__dirname, 'results-reporter.cjs')}`,
  '--reporters=default',
];
