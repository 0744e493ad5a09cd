// CPU time per test file. Wall time says little while files share cores.
'use strict';

const { appendFileSync, existsSync, readFileSync } = require('node:fs');

const TICKS_PER_SECOND = 100;
const LOG = process.env.TEST_CPU_LOG;
// A jest that a test starts is counted as part of that test.
delete process.env.TEST_CPU_LOG;

/**
 * The CPU time of this process and, on Linux, of the descendants that it has waited for (cutime and
 * cstime of proc_pid_stat(5)). A detached process is not counted.
 */
function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  const ownSeconds = (user + system) / 1e6;
  if (process.platform !== 'linux') return ownSeconds;
  const fields = readFileSync('/proc/self/stat', 'latin1')
    .replace(/^.*\) /s, '')
    .split(' ');
  const [cutime, cstime] = fields.slice(13, 15).map(Number);
  return ownSeconds + (cutime + cstime) / TICKS_PER_SECOND;
}

/** Returns the function that ends the measurement and appends it to the file TEST_CPU_LOG. */
function startMeasurement(testPath) {
  const start = cpuSeconds();
  return () => {
    if (LOG) appendFileSync(LOG, `${JSON.stringify({ testPath, seconds: cpuSeconds() - start })}\n`);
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

module.exports = { cpuSeconds, readMeasurements, startMeasurement };
