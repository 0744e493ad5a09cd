// What a step can do other than run a command, each with the shape of its value.

import { upgradeShape } from '../lab/engine-shape.js';
import { faultShape } from '../faults/shape.js';
import { checkList, lines, reachShape, stepOptions } from '../shape.js';
import { visitShape, workloadShape } from '../workloads/shape.js';

export const STEP_ACTIONS = {
  fault: { shape: faultShape, description: 'Injects a fault' },
  lift: { shape: lines.names, description: 'Names of faults to end, or all' },
  seed: { shape: lines.seed, description: 'A new seed for all random numbers from here on' },
  wait: { shape: lines.duration, description: 'Virtual time to wait' },
  await: { shape: lines.awaited, description: 'Waits until a container reports that, for within (default: 5m)' },
  phase: { shape: lines.word, description: 'Starts a named part of the scenario' },
  check: { shape: checkList, description: 'Checks that must pass after waiting for within' },
  together: { shape: lines.steps, description: 'Steps that run concurrently; the next one waits for all' },
  upgrade: { shape: upgradeShape, description: 'Hosts, and the engine version that each gets in place' },
  workload: {
    shape: workloadShape,
    description: 'Requests, clients with a checked history, or test commands; it runs in the background',
  },
  visit: { shape: visitShape, description: "Requests that are sent once, such as an installer's" },
  reachable: { shape: reachShape, description: 'Containers that reach each other' },
  unreachable: { shape: reachShape, description: 'Containers that must not reach each other' },
} as const;

export type StepAction = keyof typeof STEP_ACTIONS;

/** A host may have been called so before there was such a step. */
export const ACTIONS_OR_HOSTS: readonly string[] = ['seed', 'upgrade', 'visit', 'await'] satisfies StepAction[];

/** Whether this key of a step can be the host of a command. */
export const mayNameHost = (key: string): boolean =>
  ACTIONS_OR_HOSTS.includes(key) || !(Object.hasOwn(stepOptions.shape, key) || Object.hasOwn(STEP_ACTIONS, key));
