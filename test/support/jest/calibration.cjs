// Converts measured CPU times to those of the list's machine. The factor is the median ratio of measured to listed
// time, which files that have changed hardly move. A change that speeds up most files looks like a faster machine.
'use strict';

const { projectOf } = require('./projects.cjs');
const { isWholePass, latestByFile } = require('./results.cjs');

/** Shorter times are mostly rounding and the loading of modules. */
const REFERENCE_SECONDS_MIN = 1;
const REFERENCE_FILES_MIN = 20;

/** `seconds` by file, and `factors` by major of Node.js. A major with too few results has no factor and no files. */
function calibrate(results, listedSeconds) {
  const usable = results.filter(hasListedExtent);
  const majors = [...new Set(usable.map(({ nodeMajor }) => nodeMajor))];
  const resultsOn = (major) => usable.filter(({ nodeMajor }) => nodeMajor === major);
  const factors = new Map(majors.map((major) => [major, factorOf(resultsOn(major), listedSeconds)]));
  const rows = [...latestByFile(usable).values()]
    .filter(({ nodeMajor }) => factors.get(nodeMajor) !== undefined)
    .map(({ file, cpuSeconds, nodeMajor }) => [file, cpuSeconds / factors.get(nodeMajor)]);
  return { factors, seconds: new Map(rows) };
}

/** A file that CI runs is listed with CI's sample of its cases. */
function hasListedExtent(result) {
  const { file, cpuSeconds, isExhaustive } = result;
  return isWholePass(result) && cpuSeconds !== undefined && isExhaustive === (projectOf(file) === 'release');
}

function factorOf(results, listedSeconds) {
  const ratios = [...latestByFile(results).values()]
    .filter(({ file }) => listedSeconds[file] >= REFERENCE_SECONDS_MIN)
    .map(({ file, cpuSeconds }) => cpuSeconds / listedSeconds[file])
    .sort((one, other) => one - other);
  return ratios.length < REFERENCE_FILES_MIN ? undefined : ratios[Math.floor(ratios.length / 2)];
}

module.exports = { calibrate };
