// Runs a job in this thread.

import { UserError } from '@netreel/errors';
import { ScenarioData, scenarioOf } from '@netreel/scenario';
import type { Job, Report } from './job.js';
import { runTrial } from './trial.js';

export function runJob({ scenario, files, ...options }: Job): Report {
  return orRefused(() => runTrial(scenarioOf(new ScenarioData(scenario, files)), options));
}

export function orRefused<T>(work: () => T): T | { readonly refused: string } {
  try {
    return work();
  } catch (error) {
    if (error instanceof UserError) return { refused: error.message };
    throw error;
  }
}
