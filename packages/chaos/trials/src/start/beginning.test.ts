import { readScenario } from '@netreel/scenario';
import type { Scenario } from '@netreel/world';
import { beginningKeysOf, beginsWith } from './beginning.js';
import { StartPlan } from './start-plan.js';

/** A step for each letter. */
const scenarioWith = (letters: string, keys = {}): Scenario =>
  readScenario(
    'a',
    JSON.stringify({ hosts: 1, steps: [...letters].map((each) => ({ host1: `echo ${each}` })), ...keys }),
  );

it.each([
  ['name', { name: 'other' }, true],
  ['measure', { measures: scenarioWith('ab', { measure: { took: { from: '0s', until: '1s' } } }).measures }, true],
  ['final check', { eventually: [{ name: 'converged' }] }, true],
  ['think time', { thinkTimeNs: 1 }, false],
  ['field that is new', { added: new Map([[1, 2]]) }, false],
])('a beginning with another %s', (_name, change, isSame) => {
  const past = { ...scenarioWith('ab'), added: new Map() };
  const other = { ...past, ...change } as Scenario;
  expect(beginsWith(other, past, 1)).toBe(isSame);
  expect(beginningKeysOf(other)[1] === beginningKeysOf(past)[1]).toBe(isSame);
});

it('shares a start whose network is watched only among equal measures', () => {
  const keyOf = (take: string) => beginningKeysOf(scenarioWith('ab', { measure: { calls: { calls: {}, take } } }))[1];
  expect(keyOf('p50')).toBe(keyOf('p50'));
  expect(keyOf('p50')).not.toBe(keyOf('p90'));
});

it('does not pause before a step that waits for background commands', () => {
  const scenario = scenarioWith('a');
  const steps = [...scenario.steps, { kind: 'gather', line: 0, title: '' } as const];
  expect(beginningKeysOf({ ...scenario, steps })).toEqual([expect.any(String), undefined]);
});

describe('the plan of a sweep', () => {
  /** A run is its seed and its steps. */
  const planOf = (...runs: string[]) =>
    new StartPlan(runs, (run) => (run ? scenarioWith(run.slice(1), { seed: Number(run[0]) }) : undefined));

  it('puts the nearest runs together, and gives no hint to one that shares nothing', () => {
    const plan = planOf('1abx', '1acx', '2abx', '', '1aby', '1acy');
    const taken = Array.from({ length: 7 }, () => plan.next(0));
    expect(taken.map((each) => each && [each.item, ...(each.hint?.steps ?? [])].join())).toEqual([
      ...['1abx,1,2', '1aby,1,2', '1acx,1,2', '1acy,1,2'],
      ...['2abx', '', undefined],
    ]);
  });

  it.each([
    [10, '1az'],
    [9000, undefined],
  ])('gives each process a seed, and weighs helping another against a start of %d ms', (startMs, helped) => {
    const plan = planOf('1ax', '1ay', '1az', '2ax');
    expect([plan.next(0)?.item, plan.next(1)?.item]).toEqual(['1ax', '2ax']);
    plan.next(0, { startMs, restMs: 100 });
    expect(plan.next(1)?.item).toBe(helped);
  });
});
