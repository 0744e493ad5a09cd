// No generated scenario passes once one of its faults is misspelt, or moved past its end.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '@netreel/errors';
import { pathsOf, runAndRecord } from '@netreel/lab';
import { hasCommands, hasOperations, readScenario, withOptionalFaults } from '@netreel/scenario';
import { conclusionOf } from '@netreel/views';
import type { WrittenScenario } from '../../../packages/labs/scenario/test/generate.js';
import { temporaryFolder } from '../../support/command.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';
import { runnableScenario } from './runnable-scenario.js';

type Keys = Readonly<Record<string, unknown>>;

/** The first seed sends tens of thousands of requests. */
const FIRST_SEED = Number(process.env['NETREEL_FUZZ_SEED'] ?? (IS_EXHAUSTIVE ? 1 : 2));
const COUNT = Number(process.env['NETREEL_FUZZ_INPUTS'] ?? (IS_EXHAUSTIVE ? 300 : 10));
const SEEDS = Array.from({ length: COUNT }, (_, index) => FIRST_SEED + index);
/** What only a run can look up. The reader refuses a misspelt host. */
const NAMES: readonly unknown[] = ['web', 'box', 'db', 'ov', 'load0'];

const folder = temporaryFolder();
const paths = pathsOf(folder, { NETREEL_HOME: join(folder, 'home') });
const ignore = () => undefined;

afterEach(() => rmSync(paths.runs, { recursive: true, force: true }));

/** With a slip in its first name. A fault without a name gets a selector with one. */
function misspelt(fault: Keys): Keys[] {
  const key = Object.keys(fault).find((each) => NAMES.includes([fault[each]].flat()[0]));
  if (key === undefined) return [{ container: 'wbe' }, { port: 8008 }].map((selector) => ({ ...fault, ...selector }));
  const value = fault[key];
  return [{ ...fault, [key]: Array.isArray(value) ? value.with(0, `${value[0]}x`) : `${value as string}x` }];
}

/** Final reads and final commands wait for all of `meanwhile`, so no time is past the end of a scenario with them. */
function withPlainWorkloads(scenario: WrittenScenario): WrittenScenario {
  const plain = (key: string, value: Keys): unknown =>
    key === 'workload' && typeof value === 'object' && (hasOperations(value) || hasCommands(value))
      ? { name: value['name'], from: 'box', to: 'http://web/', for: value['for'] }
      : value;
  return JSON.parse(JSON.stringify(scenario, plain)) as WrittenScenario;
}

/** By slip: the forms of the scenario that have it. All its other faults are optional, so a doubt is about this one. */
function slipsOf(seed: number): Record<string, WrittenScenario[]> {
  const { meanwhile: _meanwhile, ...scenario } = runnableScenario(seed);
  const places = scenario.steps.flatMap((step, place) => ('fault' in step ? place : []));
  const place = places[seed % places.length]!;
  const steps = scenario.steps.map(withOptionalFaults);
  const { optional: _optional, ...fault } = scenario.steps[place]!['fault'] as Keys;
  return {
    misspelt: misspelt(fault).map((each) => ({
      ...scenario,
      steps: steps.with(place, { ...steps[place], fault: each }),
    })),
    late: [withPlainWorkloads({ ...scenario, steps, meanwhile: [{ at: '2h', fault }] })],
  };
}

function isValid(text: string): boolean {
  try {
    return readScenario('case.yaml', text) !== undefined;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

/** `refused` and `failed` say nothing about the fault's evidence. */
async function endOf(forms: readonly WrittenScenario[]): Promise<string> {
  const text = forms.map((each) => JSON.stringify(each)).find(isValid);
  if (text === undefined) return 'refused';
  const observer = { result: ignore, notice: ignore };
  const { checks } = await runAndRecord({ paths, notice: ignore }, readScenario('case.yaml', text), text, observer);
  const { failed, undecided } = conclusionOf(checks);
  if (failed.length > 0) return 'failed';
  const isNamed = undecided.some((check) => check.undecided!.remedy.includes('optional: true'));
  return isNamed ? 'undecided' : `no doubt about the fault of ${text}`;
}

it.each(['misspelt', 'late'])(
  'no scenario passes with a %s fault',
  async (slip) => {
    const ends: string[] = [];
    for (const seed of SEEDS) ends.push(await endOf(slipsOf(seed)[slip]!));
    expect(ends.filter((end) => !['refused', 'failed', 'undecided'].includes(end))).toEqual([]);
    expect(ends.filter((end) => end === 'undecided').length).toBeGreaterThanOrEqual(COUNT / 8);
  },
  COUNT * 20_000,
);
