// Long test files start first, so that all cores end together. Jest knows the durations of the last run. Without
// them, the files under `test` go before those of the packages: they run whole scenarios and start processes.
'use strict';

const { relative } = require('node:path');
const { default: Sequencer } = require('@jest/test-sequencer');

function rank({ path, duration, context }) {
  const file = relative(context.config.rootDir, path);
  // Installing the package mostly waits for npm, and QEMU keeps one core busy for longer than any other test.
  if (file.startsWith('test/release/package/') || file.endsWith('/arm64.test.ts')) return 0;
  return duration === undefined && file.startsWith('test/') ? 1 : 2;
}

module.exports = class extends Sequencer {
  sort(tests) {
    return [...super.sort(tests)].sort((one, other) => rank(one) - rank(other));
  }
};
