// The CPU time that each test file usually takes, and the budget that follows from it.
'use strict';

const { existsSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const USUAL_SECONDS = require('./cpu-seconds.json');

const ROOT = join(__dirname, '../../..');
/** Cheaper files of the packages are not listed. */
const LISTED_SECONDS_MIN = 3;
/** Machines differ by this factor. */
const TOLERANCE = 2;
/** A worker's first file also loads the product. */
const SLACK_SECONDS = 15;

/** Such a file may run whole scenarios and start processes. Paths count from the repository's root. */
const mayBeDear = (file) => file.startsWith('test/');

/** For the order of files. One that may be dear and was never measured counts as the longest. */
const expectedSecondsOf = (file) => USUAL_SECONDS[file] ?? (mayBeDear(file) ? Number.MAX_VALUE : 0);

/** A line for each measurement that exceeds its file's budget. */
function overBudget(measurements) {
  return measurements.flatMap(({ file, seconds }) => {
    const budget = TOLERANCE * (USUAL_SECONDS[file] ?? 0) + SLACK_SECONDS;
    return seconds > budget ? [`${file} took ${Math.ceil(seconds)} s; its budget is ${budget} s`] : [];
  });
}

/** Files that were not measured keep their figures. */
function saveAsUsual(measurements) {
  const measured = measurements.map(({ file, seconds }) => [file, Math.round(seconds)]);
  const rows = [...new Map([...Object.entries(USUAL_SECONDS), ...measured])]
    .filter(([file, seconds]) => mayBeDear(file) || seconds >= LISTED_SECONDS_MIN)
    .filter(([file]) => existsSync(join(ROOT, file)))
    .sort();
  const text = JSON.stringify(Object.fromEntries(rows), undefined, 2);
  writeFileSync(join(__dirname, 'cpu-seconds.json'), `${text}\n`);
}

module.exports = { expectedSecondsOf, overBudget, saveAsUsual };
