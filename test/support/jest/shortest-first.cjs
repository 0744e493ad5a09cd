// The reverse of the usual order of test files.
'use strict';

const LongestFirst = require('./longest-first.cjs');

module.exports = class ShortestFirst extends LongestFirst {
  sort(tests) {
    return super.sort(tests).reverse();
  }
};
