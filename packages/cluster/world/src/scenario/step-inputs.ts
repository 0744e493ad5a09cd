// The inputs that every node gets for a step that is no command. So a node knows even of faults that do not hit it.

import { hostInputs } from '@netreel/host/records';
import { type AnyRecord, NEVER, type SimTime, recordOf, runInputs } from '@netreel/sim';
import type { Step } from './spec.js';

export function inputsOf(step: Step, at: SimTime): AnyRecord[] {
  if (step.kind === 'seed') return [recordOf(runInputs, { type: 'SeedChanged', seed: step.seed })];
  if (step.kind === 'lift') return step.ids.map((id) => recordOf(hostInputs, { type: 'FaultLifted', id }));
  if (step.kind !== 'fault') return [];
  const until = step.forNs === undefined ? NEVER : at + step.forNs;
  return step.rules.map((rule) => recordOf(hostInputs, { type: 'FaultOrdered', rule: { ...rule, until } }));
}
