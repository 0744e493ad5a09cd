// Looks up the workloads, steps, phases, faults and other measures that a measure names.

import type { UserError } from '@netreel/errors';
import { choices, didYouMean } from '@netreel/text';
import type { SourceOf } from '@netreel/views';
import type { Marker, Measure, Scenario, Step, StepChoice } from '@netreel/world';
import type { Path } from '../source/checked.js';
import type { MeasureShape } from './shape.js';

export type MeasuredScenario = Pick<Scenario, 'lab' | 'steps' | 'meanwhile'>;

type Sourced = Pick<Measure, 'source' | 'unit' | 'everyNs'>;

/** The names that a step has, by what is looked for. */
const NAMES_OF = {
  step: (step: Step) => [String(step.title), step.kind === 'command' ? step.save : ''],
  phase: (step: Step) => [step.kind === 'phase' ? step.name : ''],
  workload: (step: Step) => [step.kind === 'command' ? step.workload?.name : ''],
  fault: (step: Step) => (step.kind === 'fault' ? step.rules.flatMap(({ id }) => [id.split('/')[0], id]) : []),
} as const;

export class MeasureNames {
  readonly steps: readonly Step[];

  /** `mistake` takes a path below the measure. A recorded run may have faults that no step names. */
  constructor(
    readonly scenario: MeasuredScenario,
    readonly mistake: (path: Path, problem: string) => UserError,
    private readonly isRecorded: boolean,
    readonly earlier: readonly Measure[],
  ) {
    this.steps = [...scenario.steps, ...(scenario.meanwhile ?? [])];
  }

  find(kind: keyof typeof NAMES_OF, name: string, path: Path): StepChoice {
    const names = this.steps.map<readonly (string | undefined)[]>(NAMES_OF[kind]);
    const indexes = names.flatMap((each, index) => (each.includes(name) ? [index] : []));
    if (indexes.length > 0) return { name, indexes };
    if (kind === 'step' && this.steps[Number(name) - 1] !== undefined) return { name, indexes: [Number(name) - 1] };
    const known = [...new Set(names.flatMap((each) => each.find(Boolean) ?? []))];
    const what = { step: 'step with the title', fault: 'fault with the id', phase: kind, workload: kind }[kind];
    const problem = `no ${what} ${JSON.stringify(name)}; there are ${choices(known) || 'none'}`;
    throw this.mistake(path, problem + didYouMean(name, known));
  }

  measure(name: string, path: Path): Measure {
    const found = this.earlier.find((each) => each.name === name);
    if (found !== undefined) return found;
    const known = this.earlier.map((each) => each.name);
    throw this.mistake(path, `no measure ${JSON.stringify(name)} stands above this one${didYouMean(name, known)}`);
  }

  /** The measure and all from which it is computed. */
  originsOf(measure: Sourced): Sourced[] {
    const origins = new Set([measure]);
    for (const each of origins) {
      const source = each.source as SourceOf;
      if (source.kind !== 'computed') continue;
      for (const name of source.of) if (typeof name === 'string') origins.add(this.measure(name, []));
    }
    return [...origins];
  }

  /** Whether only an output will tell the measure's unit. */
  isUnitOpen(measure: Sourced): boolean {
    return this.originsOf(measure).some((each) => {
      const source = each.source as SourceOf;
      return source.kind === 'output' && each.unit === '' && source.take !== 'count';
    });
  }

  marker(key: 'from' | 'until', given: MeasureShape['from']): Marker | undefined {
    if (typeof given !== 'object') return given === undefined ? undefined : { kind: 'time', at: given };
    const { of, by, ...events } = given;
    const [kind, second] = Object.keys(events) as (keyof typeof events)[];
    if (kind === undefined || second !== undefined) {
      throw this.mistake([key], 'expected one event, such as { fault: cut } or { log: ready }');
    }
    if (kind === 'log') {
      if (by && !of)
        throw this.mistake([key, 'by'], 'by needs the containers that count, such as of: [a, b] or of: node*');
      return { kind, text: given.log!, containers: of, by };
    }
    const stray = (of && 'of') ?? (by && 'by');
    if (stray !== undefined) throw this.mistake([key, stray], `${stray} belongs to log, not to ${kind}`);
    const name = given[kind]!;
    if (kind === 'step' || kind === 'ended' || kind === 'phase') {
      return { kind, ...this.find(kind === 'ended' ? 'step' : kind, name, [key, kind]) };
    }
    if (kind === 'success' || kind === 'failure') this.find('workload', name, [key, kind]);
    if ((kind === 'fault' || kind === 'lifted') && !this.isRecorded) this.find('fault', name, [key, kind]);
    return { kind, name };
  }
}
