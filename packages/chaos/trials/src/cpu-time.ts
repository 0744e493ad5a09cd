// The CPU time that trials take.

import { readFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import type { Job, Report } from './job.js';

/** The unit of the times in proc_pid_stat(5), and their places, counted from the state. */
const STAT = { tickMs: 10, own: 11, children: 13 } as const;

/** The sum of the user and the system time at that place. */
function statMs(path: string, place: number): number {
  const fields = readFileSync(path, 'latin1')
    .replace(/^.*\) /, '')
    .split(' ');
  return (Number(fields[place]) + Number(fields[place + 1])) * STAT.tickMs;
}

/** That of this process and, on Linux, of the children that it has waited for. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + (process.platform === 'linux' ? statMs('/proc/self/stat', STAT.children) : 0);
}

/** A worker thread shares its process with other trials. Only Linux tells its own time; elsewhere it is wall time. */
export function threadCpuMs(): number {
  if (isMainThread) return cpuMs();
  return process.platform === 'linux' ? statMs('/proc/thread-self/stat', STAT.own) : performance.now();
}

export const withCpuTime = ({ isTimed }: Job, report: Report, ms: number): Report =>
  isTimed && !('refused' in report) ? { ...report, cpuMs: ms } : report;
