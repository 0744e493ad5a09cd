// Which jest project a test file belongs to, and so which command runs it.
'use strict';

/** A file belongs to the first project with a pattern that matches it. */
const PROJECTS = {
  release: ['test/release/**/*.test.ts'],
  full: ['test/full/**/*.test.ts', 'packages/**/*.full.test.ts'],
  quick: ['test/quick/**/*.test.ts'],
  unit: ['packages/**/*.test.ts', 'services/**/*.test.ts'],
};

/** Those of `npm test`. CI adds `full`. */
const QUICK_PROJECTS = ['unit', 'quick'];

const asRegExp = (pattern) => pattern.replaceAll('.', '\\.').replace('**/*', '.*');

/** `file` counts from the repository's root. Undefined for a file that is no test. */
const projectOf = (file) =>
  Object.keys(PROJECTS).find((name) => PROJECTS[name].some((each) => new RegExp(`^${asRegExp(each)}$`).test(file)));

module.exports = { PROJECTS, QUICK_PROJECTS, asRegExp, projectOf };
