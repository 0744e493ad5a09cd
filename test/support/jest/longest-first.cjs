// The order of test files, so that all cores end together. Installing the package waits for npm most of the time and
// begins first. Then as jest has it: what took long the last time. In a fresh clone nothing tells that yet; the tests
// of this folder live whole scenarios and start processes, those of the packages do not.
'use strict';

const { sep } = require('node:path');
const { default: Sequencer } = require('@jest/test-sequencer');

function rank({ path, duration }) {
  if (path.startsWith(`${__dirname}${sep}package${sep}`)) return 0;
  return duration === undefined && path.startsWith(__dirname + sep) ? 1 : 2;
}

module.exports = class extends Sequencer {
  sort(tests) {
    return [...super.sort(tests)].sort((one, other) => rank(one) - rank(other));
  }
};
