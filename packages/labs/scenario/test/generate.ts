// A valid scenario for each seed. Its keys and values are drawn from the shapes, and kept if the reader accepts them.

import { UserError } from '@netreel/errors';
import { RandomStream } from '@netreel/sim';
import type { z } from 'zod';
import { EFFECTS } from '../src/faults/kinds.js';
import { faultShape } from '../src/faults/shape.js';
import { measureShape } from '../src/measure/shape.js';
import { migrated } from '../src/stored/migration.js';
import { scenarioOf } from '../src/read.js';
import { ScenarioData } from '../src/source/scenario-data.js';
import { alwaysShape, happeningShape, scenarioShape, stepOptions } from '../src/shape.js';
import { STEP_ACTIONS } from '../src/steps/step-actions.js';
import { scriptKeys } from '../src/workloads/script-shape.js';
import { workloadShape } from '../src/workloads/shape.js';
import { type Mapping, ShapeValues, pick } from './shape-values.js';
import {
  COMMANDS,
  HISTORIES,
  HOSTS,
  MEASURES,
  NAMES,
  QUANTITIES,
  SCRIPTS,
  SET_UP,
  SURROUNDINGS,
  SWARM,
  UNNAMED_HISTORY,
  WORKLOADS,
} from './vocabulary.js';

export type WrittenScenario = Mapping & { readonly steps: readonly Mapping[] };

/** The keys of these shapes take turns: each seed has the next key of each. */
const SHAPES = { scenario: scenarioShape, fault: faultShape, workload: workloadShape, measure: measureShape };
export type Part = keyof typeof SHAPES;

/** The keys that take no turn, each with the reason. */
const LEFT_OUT: Readonly<Record<Part, Readonly<Record<string, string>>>> = {
  scenario: {
    'compose': 'names files',
    'stack': 'names files',
    'share': 'names files',
    'shared': 'is written by Netreel',
    'programs': 'names files',
    'programs-taken': 'is written by Netreel',
    'clone': 'is written by Netreel',
    'computing': 'makes the history depend on the machine',
    'cores': 'needs computing',
    'steps': 'is drawn step by step',
    'measure': 'has turns of its own',
  },
  fault: {},
  workload: { test: 'needs compose', model: 'names a file', operations: 'needs model', secrets: 'names a variable' },
  measure: {},
};

export const PARTS = Object.keys(SHAPES) as Part[];
export const keysOf = (part: Part): string[] => Object.keys(SHAPES[part].shape).filter((key) => !LEFT_OUT[part][key]);

const ATTEMPTS = 4;
const ATTEMPTS_FOR_EXAMPLE = 5000;
const values = new ShapeValues(NAMES, QUANTITIES);
const examples = new Map<string, Mapping | undefined>();

export const generateScenario = (seed: number): WrittenScenario => new Generator(seed).generate();

/** A valid part with this key, and with the others that it needs. Undefined if the vocabulary lacks its values. */
export function exampleWith(part: Part, key: string): Mapping | undefined {
  const name = `${part}.${key}`;
  if (!examples.has(name)) examples.set(name, new Generator(1).search(part, key));
  return examples.get(name);
}

class Generator {
  private readonly random: RandomStream;
  private scenario: WrittenScenario;
  /** A workload with a script must be the last step, and the only workload. */
  private endsWithScript = false;

  constructor(private readonly seed: number) {
    this.random = new RandomStream(seed, 'scenario');
    const hosts = Object.fromEntries(HOSTS.map((name) => [name, {}]));
    const steps = [...(seed % 3 === 0 ? SWARM : []), ...SET_UP];
    this.scenario = { name: `seed-${seed}`, seed, hosts, ...SURROUNDINGS, steps };
  }

  generate(): WrittenScenario {
    this.endsWithScript = this.keyInTurn('workload') in scriptKeys;
    // A step that fails before the first workload ends the run.
    if (!this.endsWithScript) this.addInTurn('workload');
    this.times(1, 3, () => this.addStep());
    this.addInTurn('fault');
    this.times(1, 3, () => this.addStep());
    if (this.random.chance(1, 4)) this.keep(() => this.withSteps({ wait: '10s' }));
    if (this.endsWithScript) this.addInTurn('workload');
    this.addInTurn('scenario');
    this.times(0, 2, () => this.keep(() => this.with('scenario', this.redrawn('scenario', {}))));
    this.addInTurn('measure');
    return this.scenario;
  }

  search(part: Part, key: string): Mapping | undefined {
    if (part === 'scenario') this.scenario = this.with('workload', this.start('workload'));
    let example: Mapping = {};
    const candidate = (): WrittenScenario => {
      const start = this.start(part, key);
      const beside = this.random.chance(1, 2) ? {} : this.redrawn(part, {});
      example = { ...this.redrawn(part, beside, key), ...start };
      return this.with(part, example);
    };
    return this.keep(candidate, ATTEMPTS_FOR_EXAMPLE) && example[key] !== undefined ? example : undefined;
  }

  private keyInTurn(part: Part): string {
    const keys = keysOf(part);
    return keys[this.seed % keys.length]!;
  }

  private addInTurn(part: Part): void {
    const key = this.keyInTurn(part);
    const example = exampleWith(part, key) ?? {};
    const varied = (): Mapping => this.redrawn(part, example, this.random.chance(1, 2) ? key : undefined);
    if (!this.keep(() => this.with(part, varied()))) this.keep(() => this.with(part, example), 1);
  }

  private addStep(): void {
    const { steps } = this.scenario;
    const action = this.action();
    if (!this.keep(() => this.withSteps(this.step(action)))) return;
    const change = (changed: (step: Mapping) => Mapping): boolean =>
      this.keep(() => ({ ...this.scenario, steps: [...steps, changed(this.scenario.steps.at(-1)!)] }), 1);
    this.times(0, 3, () => change((step) => this.withOption(step)));
    if (action !== 'fault' && action !== 'workload') return;
    this.times(0, 5, () => change((step) => ({ ...step, [action]: this.redrawn(action, step[action] as Mapping) })));
  }

  /** Commands and faults are as likely as all other actions together. */
  private action(): string {
    const actions = Object.keys(STEP_ACTIONS).filter((action) => action !== 'workload' || !this.endsWithScript);
    return this.pick(this.random.chance(1, 2) ? ['command', 'fault'] : actions);
  }

  private step(action: string): Mapping {
    if (action === 'command') return this.pick(COMMANDS);
    if (action === 'fault' || action === 'workload') return { [action]: this.start(action) };
    if (action !== 'together') return { [action]: this.draw(STEP_ACTIONS[action as keyof typeof STEP_ACTIONS].shape) };
    const members = [this.step(this.action()), this.step(this.action())];
    return { together: members.map((step) => (this.random.chance(1, 2) ? step : this.withOption(step))) };
  }

  /** `within` changes the order of steps most, so it is drawn more often. */
  private withOption(step: Mapping): Mapping {
    const key = this.pick([...Object.keys(stepOptions.shape), 'within', 'within']) as keyof typeof stepOptions.shape;
    return { ...step, [key]: this.draw(stepOptions.shape[key]) };
  }

  /** The least that a part needs; if possible with this key. */
  private start(part: Part, key = ''): Mapping {
    if (part === 'scenario') return {};
    if (part === 'fault') {
      if (key === 'values') return { replay: UNNAMED_HISTORY, values: 'rtt-ms' };
      // Few values of `map` fit a history, so chance would not also find its kind.
      const kind = EFFECTS.find((each) => each === (key === 'map' ? 'replay' : key)) ?? this.pick(EFFECTS);
      const lasts = this.random.chance(1, 8) ? {} : { for: this.pick(['500ms', '3s', '8s']) };
      return { [kind]: kind === 'replay' ? this.pick(HISTORIES) : this.draw(faultShape.shape[kind]), ...lasts };
    }
    if (part === 'workload' && key in scriptKeys)
      return { name: 'load0', ...this.pick(SCRIPTS.filter((each) => key in each)) };
    const starts: readonly Mapping[] = part === 'measure' ? MEASURES : WORKLOADS;
    const fitting = starts.filter((each) => key in each);
    const start = this.pick(fitting.length > 0 ? fitting : starts);
    const name = `load${this.scenario.steps.filter((step) => 'workload' in step).length}`;
    return part === 'measure' ? start : { name, ...start, for: this.pick(['1s', '2s']) };
  }

  private redrawn(part: Part, mapping: Mapping, key = this.pick(keysOf(part))): Mapping {
    if (part === 'scenario') return { ...mapping, [key]: this.scenarioValue(key, mapping[key] ?? this.scenario[key]) };
    return { ...mapping, [key]: values.grow((SHAPES[part] as z.ZodObject).shape[key], mapping[key], this.random) };
  }

  /** The scenario's shape leaves the items of some lists to shapes of their own. */
  private scenarioValue(key: string, before: unknown): unknown {
    if (key === 'meanwhile') return [{ ...this.step(this.action()), at: `${this.random.below(10)}s` }];
    if (key === 'always') return [this.draw(alwaysShape)];
    if (key === 'never' || key === 'sometimes') return [this.draw(happeningShape)];
    return values.grow((scenarioShape as z.ZodObject).shape[key], before, this.random);
  }

  private with(part: Part, mapping: Mapping): WrittenScenario {
    if (part === 'scenario') return { ...this.scenario, ...mapping };
    if (part !== 'measure') return this.withSteps({ [part]: mapping });
    const measured = this.start('workload', 'operation' in mapping ? 'write' : 'to');
    const workloads = 'workload' in mapping ? [{ workload: { ...measured, name: 'measured' } }] : [];
    return {
      ...this.scenario,
      steps: [{ phase: 'all' }, ...this.scenario.steps, ...workloads],
      measure: { answers: { link: ['host2', 'host1'], take: 'packets' }, figure: mapping },
    };
  }

  private withSteps(...steps: Mapping[]): WrittenScenario {
    return { ...this.scenario, steps: [...this.scenario.steps, ...steps] };
  }

  /** Goes on with the first candidate that the reader accepts. Any error other than a refusal is a bug. */
  private keep(candidate: () => WrittenScenario, attempts = ATTEMPTS): boolean {
    for (let attempt = 0; attempt < attempts; attempt++) {
      const text = JSON.stringify(candidate());
      try {
        scenarioOf(new ScenarioData(migrated(JSON.parse(text), text)));
        this.scenario = JSON.parse(text) as WrittenScenario;
        return true;
      } catch (error) {
        if (!(error instanceof UserError)) throw new Error(`${(error as Error).stack}\n${text}`, { cause: error });
      }
    }
    return false;
  }

  private times(least: number, most: number, act: () => unknown): void {
    for (let left = least + this.random.below(most - least + 1); left > 0; left--) act();
  }

  private draw(shape: z.ZodType): unknown {
    return values.draw(shape, this.random);
  }

  private pick<T>(items: readonly T[]): T {
    return pick(this.random, items);
  }
}
