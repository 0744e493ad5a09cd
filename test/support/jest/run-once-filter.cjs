// A jest filter: calls that share a TEST_RUN, as the stages of CI do, run each file to its end once.
'use strict';

const { relative } = require('node:path');
const { latestByFile, resultsOfRun } = require('./results.cjs');

module.exports = (paths) => {
  const root = process.cwd();
  const done = latestByFile(resultsOfRun(root, process.env.TEST_RUN).filter(({ isWorkerKilled }) => !isWorkerKilled));
  return { filtered: paths.filter((path) => !done.has(relative(root, path))) };
};
