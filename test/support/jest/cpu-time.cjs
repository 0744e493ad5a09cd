// CPU time per test file. Wall time says little while files share cores.
'use strict';

const { appendFileSync, existsSync, readFileSync } = require('node:fs');

const TICKS_PER_SECOND = 100;

/**
 * The CPU time of this process and, on Linux, of the descendants that it has waited for (cutime and
 * cstime of proc_pid_stat(5)). A detached process is not counted.
 */
function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  const ownSeconds = (user + system) / 1e6;
  if (process.platform !== 'linux') return ownSeconds;
  const [, , cutime, cstime] = timesOf('self');
  return ownSeconds + cutime + cstime;
}

/** The same for the children that this process has not yet waited for, such as warm processes. */
function childSeconds() {
  return childIds()
    .flatMap(timesOf)
    .reduce((sum, seconds) => sum + seconds, 0);
}

/** The children of this process on Linux; none elsewhere. */
function childIds() {
  const list = `/proc/self/task/${process.pid}/children`;
  return existsSync(list) ? (readFileSync(list, 'latin1').match(/\d+/g) ?? []).map(Number) : [];
}

/** utime, stime, cutime and cstime, in seconds. */
function timesOf(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'latin1')
    .replace(/^.*\) /s, '')
    .split(' ');
  return fields.slice(11, 15).map((ticks) => ticks / TICKS_PER_SECOND);
}

/** Returns the function that ends the measurement and appends it to the log, if there is one. */
function startMeasurement(log, testPath) {
  const [start, childrenStart] = [cpuSeconds(), childSeconds()];
  return () => {
    const ofChildren = childSeconds() - childrenStart;
    const seconds = cpuSeconds() - start + ofChildren;
    if (log) appendFileSync(log, `${JSON.stringify({ testPath, seconds, ofChildren })}\n`);
  };
}

/** The measurements in a log, the longest first. */
function readMeasurements(log) {
  if (!existsSync(log)) return [];
  return readFileSync(log, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .sort((one, other) => other.seconds - one.seconds);
}

/** The measurement of a file that has ended; undefined under stock jest, or if its worker died. */
function measurementOf(log, testPath) {
  if (!log || !existsSync(log)) return undefined;
  const quotedPath = JSON.stringify(testPath);
  const line = readFileSync(log, 'utf8')
    .split('\n')
    .findLast((each) => each.includes(quotedPath));
  return line && JSON.parse(line);
}

module.exports = { childIds, cpuSeconds, measurementOf, readMeasurements, startMeasurement };
