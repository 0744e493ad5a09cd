// Simpler forms of one step: shorter, rounder, of fewer hosts. Which of them still are steps is for the reader of
// scenarios to say.

import { type Json, MILLISECOND, SECOND, parseDuration, writeDuration } from '@netreel/sim';
import type { FaultStep, ScheduleStep } from './step.js';

/** Grains that people think in, coarse ones first. */
const ROUND_NS = [60 * SECOND, 30 * SECOND, 10 * SECOND, 5 * SECOND, SECOND, 500 * MILLISECOND, 100 * MILLISECOND];
const SHARES = ['100%', '50%', '10%'];

/** Simplest first. A command line stays as it is. */
export function simplerForms(step: ScheduleStep): ScheduleStep[] {
  if (step.type === 'seed') return [];
  if (step.type !== 'fault') return rounder(step.at).map((at) => ({ ...step, at }));
  // Any change to a variation draws another run altogether.
  if (step.variation !== undefined) return [];
  // A window of a history has been cut for its moment.
  if (step.excerpt !== undefined) return [];
  // At a round time a step is no longer aimed, and a count of file calls would end at another call.
  const { aim, ...unaimed } = step;
  return [
    ...(aim?.calls === undefined ? rounder(step.at).map((at) => ({ ...unaimed, at })) : []),
    ...Object.keys(step.keys).flatMap((key) =>
      simplerUnder(key, step).map((form) => ({ ...step, keys: { ...step.keys, [key]: form } })),
    ),
    ...shorter(step.forNs ?? 0).map((forNs) => ({ ...step, forNs })),
  ];
}

function simplerUnder(key: string, { kinds, keys }: FaultStep): readonly Json[] {
  const value = keys[key]!;
  const listed = kinds.find(({ simpler }) => simpler?.[key] !== undefined)?.simpler?.[key];
  if (listed !== undefined) return before(value, listed);
  if (Array.isArray(value)) return fewer(value as readonly Json[]);
  if (typeof value !== 'string') return [];
  if (/^\d+(\.\d+)?%$/.test(value)) return before(value, SHARES);
  return rounder(parseDuration(value) ?? 0).map(writeDuration);
}

/** All of `listed` if the value is not among them. */
const before = (value: Json, listed: readonly Json[]): readonly Json[] =>
  listed.includes(value) ? listed.slice(0, listed.indexOf(value)) : listed;

/** A list without one of its members, or with a simpler one. */
function fewer(list: readonly Json[]): Json[] {
  const without = list.length < 2 ? [] : list.map((_, place) => list.filter((__, each) => each !== place));
  const inside = list.flatMap((member, place) =>
    (Array.isArray(member) ? fewer(member as readonly Json[]) : []).map((form) =>
      list.map((each, at) => (at === place ? form : each)),
    ),
  );
  return [...without, ...inside];
}

/** The nearest round durations, before and behind. */
function rounder(ns: number): number[] {
  const forms = new Set<number>();
  for (const grain of ROUND_NS) {
    if (ns % grain === 0) break;
    if (grain > ns) continue;
    const below = Math.floor(ns / grain) * grain;
    forms.add(below).add(below + grain);
  }
  return [...forms];
}

/** A tenth, a half, or rounded: never longer, so that there is an end to it. */
function shorter(ns: number): number[] {
  const parts = [10, 2].map((part) => Math.ceil(ns / part / SECOND) * SECOND);
  return [...new Set([...parts, ...rounder(ns)])].filter((form) => form < ns);
}
