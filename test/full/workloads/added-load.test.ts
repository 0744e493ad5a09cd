// Maintenance, and the faults that add load to a checked workload.

import { runEmbedded } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';
import { readClientHistory } from '@netreel/views';
import { PASSES, setUp, verdictOfScenario, verdictOfTest } from './both-ways.js';

const CLIENT = { client: 'redis://db' };
const SET = { name: 'items', for: '3s', settle: '0s', clients: 2, keys: 4, add: CLIENT, read: CLIENT };
const COUNT_RUNS = { client: 'redis://db/0', run: 'incr "maintenance runs"' };

const scenarioOf = (keys: object, ...later: object[]) =>
  readScenario(
    'lab.yaml',
    JSON.stringify({ hosts: 1, steps: [...setUp(true), { workload: { ...SET, from: 'box', ...keys } }, ...later] }),
  );

async function ran(keys: object, ...later: object[]) {
  const count = { host1: 'docker exec box redis-cli -h db get "maintenance runs"' };
  const scenario = scenarioOf(keys, ...later, { wait: '4s' }, count);
  const { results, caveats } = await runEmbedded(scenario, 'run', undefined, () => undefined);
  const outputOf = (place: number) => results.find(({ index }) => index === place)!.stdout;
  return {
    added: readClientHistory(outputOf(3))!.operations.filter(({ client }) => client > 2),
    maintained: Number(outputOf(scenario.steps.length - 1)),
    warnings: caveats
      .filter(({ kind }) => kind === 'no-effect' || kind === 'approximation')
      .map(({ detail }) => detail),
  };
}

describe('a surge', () => {
  it('adds its clients and operations to the history, on the hot keys', async () => {
    const { added, warnings } = await ran({}, { fault: { surge: 'items', clients: 3, operations: 60, keys: 2 } });
    expect([added.length, warnings]).toEqual([60, []]);
    expect(new Set(added.map(({ client }) => client))).toEqual(new Set([3, 4, 5]));
    expect(new Set(added.map(({ key }) => key))).toEqual(new Set(['1', '2']));
  });

  it('ends with its fault, and slows down while the server is away', async () => {
    const surge = { surge: 'items', clients: 1, every: '1ms', for: '1s' };
    const { added } = await ran({}, { fault: { restart: 'db', for: '2s' } }, { fault: surge });
    expect(added.length).toBeGreaterThan(0);
    expect(added.length).toBeLessThan(6);
  });

  it('leaves a read with a limit undecided', async () => {
    const list = { append: 'redis-cli -h db rpush l $value', read: 'redis-cli -h db lrange l 0 39' };
    const steps = [...setUp(true), { workload: { name: 'items', for: '2s', settle: '0s', recover: '1s', ...list } }];
    expect(await verdictOfScenario(steps)).toBe(PASSES);
    expect(await verdictOfScenario([...steps, { fault: { surge: 'items', operations: 100 } }])).toMatch(
      /^\? undecided: after a surge, no read returned more than 40 values/,
    );
  });
});

describe('maintenance', () => {
  it('runs once a second, and more often under maintain', async () => {
    expect(await ran({ maintenance: COUNT_RUNS })).toEqual({ added: [], maintained: 2, warnings: [] });
    const { maintained } = await ran({ maintenance: [COUNT_RUNS] }, { fault: { maintain: 'items', operations: 30 } });
    expect(maintained).toBe(32);
  });

  it.each([verdictOfScenario, verdictOfTest])('excuses no loss: %p', async (verdictOf) => {
    const workload = { ...SET, recover: '1s', maintenance: ['redis-cli -h db flushall'] };
    expect(await verdictOf([...setUp(true), { workload }])).toMatch(/^lost write/);
  });

  it.each([
    [{ client: 'redis://db' }, 'client needs a command under run'],
    ['redis-cli del $key', 'maintenance has no $key'],
    [{ run: 'true', weight: 2 }, 'maintenance has no weight'],
    [{ client: 'nats://db', run: 'x' }, 'expected a URL of postgres or mysql'],
  ])('refuses %j', (operation, message) => {
    expect(() => scenarioOf({ maintenance: [operation] })).toThrow(message);
  });
});

it.each([
  [{ maintenance: { ...CLIENT, run: 'vacuum' } }, [], /^maintenance 1 of workload items never succeeded: ERR unknown/],
  [{}, [{ fault: { maintain: 'items' } }], /^workload items lists no maintenance/],
  [{}, [{ fault: { surge: 'item' } }], /^a fault had no effect, as nothing had this name/],
  [{}, [{ fault: { stall: 'db' } }], /^the programs of an imitated image do not stall/],
])('%j with %j says that it has no effect', async (keys, later, warning) => {
  expect((await ran(keys, ...later)).warnings).toEqual([expect.stringMatching(warning)]);
});
