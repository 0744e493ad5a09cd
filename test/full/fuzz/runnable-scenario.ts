// Generated scenarios as this machine can run them.

import type { ProcessorName } from '@netreel/sim';
import { machineFacts } from '@netreel/supervisor';
import { type WrittenScenario, generateScenario } from '../../../packages/labs/scenario/test/generate.js';

/** A lab is refused on a machine that cannot show its `processor`, so that becomes `native` there. */
export function runnableScenario(seed: number): WrittenScenario {
  const scenario = generateScenario(seed);
  const wanted = scenario['processor'] as ProcessorName | undefined;
  return wanted === undefined ? scenario : { ...scenario, processor: machineFacts(wanted).guestProcessor };
}
