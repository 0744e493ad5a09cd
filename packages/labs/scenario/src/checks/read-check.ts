// Checks of the whole lab as a scenario names them.

import { didYouMean } from '@netreel/text';
import { HISTORY_CHECKS } from '@netreel/views';
import type { AlwaysCheck, Availability, Happening, NamedCheck, Step } from '@netreel/world';
import { EXIT } from '@netreel/errors';
import { importsOf } from './check-imports.js';
import { type Path, checked } from '../source/checked.js';
import { UnknownName } from '../source/mistakes.js';
import { isCheckFile } from './own-check.js';
import type { ScenarioSource } from '../source/position.js';
import { type ScenarioShape, alwaysShape, happeningShape } from '../shape.js';
import { availabilityOf } from '../workloads/shape.js';

/** How long a check may be untrue after the last change, where the scenario does not say. */
const AGREEMENT_NS = 10_000_000_000;

/** Checks by name, and those of the user's own by `FILE.ts#NAME`. */
export function readChecks(source: ScenarioSource, path: Path, names: readonly string[]): NamedCheck[] {
  const historical = names.find((name) => Object.hasOwn(HISTORY_CHECKS, name));
  if (historical !== undefined) throw source.error(path, `${historical} covers a whole run: list it under always`);
  return names.map((name, place) => readNamed(source, [...path, place], name));
}

export function readAlways(source: ScenarioSource, path: Path, value: unknown): AlwaysCheck {
  const { name, within } = checked(source, path, alwaysShape, value);
  const check = readNamed(source, path, name);
  // What users mean by always is every moment; our own checks are of things that take their time.
  return { ...check, withinNs: within ?? (check.source === undefined ? AGREEMENT_NS : 0) };
}

export function readHappening(source: ScenarioSource, path: Path, value: unknown): Happening {
  const { event, on = [], about = '', times = 1 } = checked(source, path, happeningShape, value);
  return { record: event, nodes: on, about, times };
}

export function readAvailability(source: ScenarioSource, given: ScenarioShape['availability'], steps: readonly Step[],
  workloads: ReadonlySet<string>): Availability[] {
  const phases = steps.flatMap((step) => (step.kind === 'phase' ? [step.name] : []));
  return given.map((each, place) => {
    const path = Array.isArray((source.value as { availability: unknown }).availability) ? ['availability', place]
      : ['availability'];
    const unknown = (key: string, kind: string, name: string, known: readonly string[]): UnknownName =>
      new UnknownName(EXIT.wrong, source.error([...path, key], `no ${kind} ${JSON.stringify(name)}; there are ${
        known.join(', ') || 'none'}${didYouMean(name, known)}`).message);
    if (!workloads.has(each.of)) throw unknown('of', 'workload', each.of, [...workloads]);
    if (steps.some((step) => step.kind === 'command' && step.workload?.commands && step.workload.name === each.of)) {
      throw source.error([...path, 'of'], `the workload ${each.of} has commands, and no requests`);
    }
    if (each.during !== undefined && !phases.includes(each.during)) throw unknown('during', 'phase', each.during,
      phases);
    return availabilityOf(each);
  });
}

function readNamed(source: ScenarioSource, path: Path, name: string): NamedCheck {
  const file = name.replace(/#\w+$/, '');
  if (!isCheckFile(file)) return { name };
  const text = source.textOf(file);
  if (text === undefined) throw source.error(path, `no file ${JSON.stringify(file)} with checks`);
  return { name, source: text, ...importsOf(file, (each) => source.textOf(each)) };
}
