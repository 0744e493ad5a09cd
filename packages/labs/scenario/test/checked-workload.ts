// Reads a workload with operations that no scenario holds.

import { StepReader } from '../src/steps/read-step.js';
import { knownOf } from '../src/read.js';
import { ScenarioData } from '../src/source/scenario-data.js';

export function readCheckedWorkload(keys: object) {
  const reader = new StepReader(new ScenarioData({}), knownOf(['host1']));
  const { step, plan } = reader.readWorkload({ calibrate: false, ...keys, from: 'host1' });
  return { plan: plan!, check: step.workload!.check!, command: step.command };
}
