// Generated scenarios and tests with harmful and harmless faults: the cause has exactly the harmful ones.
// test/soak/README.md has the figures of all cases.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  CheckFailed,
  type Fault,
  ScenarioFailed,
  type ScenarioOutcome,
  runScenario,
  startLab,
} from '../../../packages/interfaces/library/src/index.js';
import { temporaryFolder } from '../../support/command.js';
import { describeInRelease, sample } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { type Planted, WORK_MS, planted } from './planted.js';

type Explained = Pick<ScenarioOutcome['checks'][number], 'cause' | 'mechanism'>;

const folder = temporaryFolder();
const seeds = (first: number, count: number): number[] => Array.from({ length: count }, (_, place) => first + place);

beforeEach(() => {
  process.env['NETREEL_HOME'] = join(folder, 'home');
  process.env['NETREEL_CAUSE'] = 'always';
  jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
});

function expectPlanted({ cause, mechanism }: Explained, plan: Planted): void {
  const sorted = (sets: Planted['sets']): string[] => sets.map((set) => String(set.toSorted())).sort();
  expect(cause).toMatchObject({ bugs: [] });
  expect([sorted([cause!.faults, ...cause!.or]), cause!.isUndecided]).toEqual([sorted(plan.sets), undefined]);
  if (mechanism !== undefined) expect(plan.mechanisms).toContain(mechanism.kind);
}

/** The faults stand under `meanwhile` or among the steps, in turn. */
async function failedInScenario({ lab, setUp, workload, check, faults }: Planted): Promise<Explained> {
  const startMs = 10_000;
  const timed = faults.map(({ atMs, fault }) => ({ at: `${startMs + atMs}ms`, fault }));
  const isBeside = lab.seed! % 2 === 0;
  const scenario = {
    ...lab,
    steps: [
      ...setUp.map(([host, line]) => ({ [host]: line })),
      { at: `${startMs}ms`, workload },
      ...(isBeside ? [] : timed),
      { at: `${startMs + WORK_MS}ms`, wait: '1s' },
    ],
    ...(isBeside && { meanwhile: timed }),
    ...(check === 'availability' && { availability: [{ of: 'users', atLeast: '99%' }] }),
    ...(check === 'measure' && { measure: { good: { 'workload': 'users', 'within': '450ms', 'at-least': '99%' } } }),
  };
  const file = join(folder, `${lab.seed}.yaml`);
  writeFileSync(file, JSON.stringify(scenario));
  const error: unknown = await runScenario(file).catch((thrown: unknown) => thrown);
  if (!(error instanceof ScenarioFailed)) throw new Error('no check has failed', { cause: error });
  const failed = error.outcome.checks.filter(({ held }) => !held);
  expect(failed).toHaveLength(1);
  return failed[0]!;
}

async function failedInTest({ lab: options, setUp, workload, check, faults }: Planted): Promise<Explained> {
  await using lab = await startLab(options);
  for (const [host, line] of setUp) await lab.host(host).run(line);
  const inject = async (atMs: number, fault: Fault): Promise<void> => {
    await lab.wait(atMs);
    await lab.fault(fault);
  };
  const demands = check !== 'writes' && { availability: { atLeast: '99%' } };
  const [error] = await Promise.all([
    lab.workload({ ...workload, ...demands } as typeof workload).catch((thrown: unknown) => thrown),
    ...faults.map(({ atMs, fault }) => inject(atMs, fault)),
  ]);
  if (!(error instanceof CheckFailed)) throw new Error('no check has failed', { cause: error });
  return error;
}

it.each(sample(seeds(1, 24), [3]))('a scenario with seed %i', async (seed) => {
  expectPlanted(await failedInScenario(planted(seed)), planted(seed));
});

it.each(sample(seeds(101, 10), [104]))('a test with seed %i', async (seed) => {
  expectPlanted(await failedInTest(planted(seed)), planted(seed));
});

describeInRelease('with a real server', () => {
  it.each(seeds(201, 6))('a scenario with seed %i', async (seed) => {
    process.env['NETREEL_IMAGE_STORE'] = await testImageStore('busybox');
    const plan = planted(seed, 'test/busybox');
    expectPlanted(await failedInScenario(plan), plan);
  });
});
