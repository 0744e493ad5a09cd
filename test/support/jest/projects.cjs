// Which jest project a test file belongs to, and so which command runs it.
'use strict';

/** CI has another test of their mechanism. They lie beside the fixtures that they share with such tests. */
const FULL_IN_RELEASE = [
  'clients/memory',
  'clone/observed-story',
  'images/interleaving',
  'project/failover',
  'project/files',
  'project/harm',
  'project/one-start',
  'project/read-back',
  'project/rollout',
  'project/rules',
  'project/servers',
  'project/verdicts',
  'workloads/sessions',
];

/** A file belongs to the first project with a pattern that matches it. */
const PROJECTS = {
  release: ['test/release/**/*.test.ts', ...FULL_IN_RELEASE.map((name) => `test/full/${name}.test.ts`)],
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
