// A valid step of `meanwhile` or `explore.steps` as a step of a search's schedule.

import { type ScheduleStep, type WrittenFault, type WrittenStep, commandOf, faultStep } from '@netreel/schedules';
import type { Json, SimTime } from '@netreel/sim';
import { FAULT_TRAITS } from '../faults/kinds.js';
import { duration } from '../values.js';

/** An `undo` is a line, which gets the step's own time, or a list with one step. */
export function scheduleStepOf(written: WrittenStep, hosts: readonly string[], at?: SimTime): ScheduleStep {
  const { at: writtenAt, undo, ...step } = written;
  const timed = (ownKey: string) => {
    const options = Object.entries(step).filter(([key]) => key !== ownKey);
    return { at: at ?? duration.parse(writtenAt), ...(options.length > 0 && { options: Object.fromEntries(options) }) };
  };
  const command = commandOf(step, hosts);
  if (command !== undefined) {
    const base = { type: 'command', ...command, ...timed(command.host) } as const;
    if (typeof undo === 'string') return { ...base, undo: { at: base.at, line: undo } };
    const [later] = (undo ?? []) as readonly WrittenStep[];
    return later ? { ...base, undo: { at: duration.parse(later['at']), line: later[base.host] as string } } : base;
  }
  if ('seed' in step) return { type: 'seed', seed: Number(step['seed']), ...timed('seed') };
  if (!isMapping(step['fault'])) return { type: 'other', ...timed('') };
  const { for: length, ...keys } = step['fault'];
  return { ...faultStep(FAULT_TRAITS, 0, keys, duration.optional().parse(length)), ...timed('fault') };
}

const isMapping = (value: Json | undefined): value is WrittenFault => typeof value === 'object' && value !== null;
