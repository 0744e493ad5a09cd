// Runs a job in this thread.

import { UserError } from '@netreel/errors';
import { ScenarioData, scenarioOf } from '@netreel/scenario';
import { threadCpuMs, withCpuTime } from './cpu-time.js';
import type { Job, Report } from './job.js';
import { runTrial } from './trial.js';

export function runJob(job: Job): Report {
  const sinceMs = threadCpuMs();
  const report = orRefused(() => runTrial(scenarioOf(new ScenarioData(job.scenario, job.files)), job));
  return withCpuTime(job, report, threadCpuMs() - sinceMs);
}

export function orRefused<T>(work: () => T): T | { readonly refused: string } {
  try {
    return work();
  } catch (error) {
    if (error instanceof UserError) return { refused: error.message };
    throw error;
  }
}
