// The CPU time that each test file usually takes. A house rule holds the sums below their ceilings.
'use strict';

const { existsSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const LISTED_SECONDS = require('./cpu-seconds.json');
const { projectOf } = require('./projects.cjs');

const ROOT = join(__dirname, '../../..');
/** Machines differ by this factor. */
const TOLERANCE = 2;
/** A worker's first file also loads the product. */
const SLACK_SECONDS = 15;

/** The number of the listed files of these projects, and their CPU time. */
function listedCostOf(projects, listed = LISTED_SECONDS) {
  const rows = Object.entries(listed).filter(([file]) => projects.includes(projectOf(file)));
  return { files: rows.length, seconds: rows.reduce((sum, [, seconds]) => sum + seconds, 0) };
}

/** A line for each measurement that is far above its file's listed time. */
function overBudget(measurements) {
  return measurements.flatMap(({ file, seconds }) => {
    const listed = LISTED_SECONDS[file] ?? 0;
    return seconds > TOLERANCE * listed + SLACK_SECONDS
      ? [`${file} took ${Math.ceil(seconds)} s; ${listed} s are listed`]
      : [];
  });
}

/** Writes pairs of a file and its seconds, and returns the new list. Other files that exist keep their figures. */
function saveAsListed(figures) {
  const measured = figures.map(([file, seconds]) => [file, Math.max(0.1, Number(seconds.toFixed(1)))]);
  const rows = [...new Map([...Object.entries(LISTED_SECONDS), ...measured])]
    .filter(([file]) => existsSync(join(ROOT, file)))
    .sort();
  const listed = Object.fromEntries(rows);
  writeFileSync(join(__dirname, 'cpu-seconds.json'), `${JSON.stringify(listed, undefined, 2)}\n`);
  return listed;
}

module.exports = { LISTED_SECONDS, listedCostOf, overBudget, saveAsListed };
