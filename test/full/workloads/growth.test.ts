// What a run records of a checked workload, at two sizes.

import { runEmbedded } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';
import { readClientHistory } from '@netreel/views';

const CLIENT = { client: 'redis://127.0.0.1' };
const SET = { name: 'items', from: 'db', rate: '100/s', settle: '1s', add: CLIENT, read: { ...CLIENT, weight: 4 } };

async function recordedBytes(seconds: number): Promise<number> {
  const steps = [{ host1: 'docker run -d --name db redis:7' }, { workload: { ...SET, for: `${seconds}s` } }];
  const scenario = readScenario('lab.yaml', JSON.stringify({ hosts: 1, steps }));
  const texts: string[] = [];
  const { results } = await runEmbedded(scenario, 'run', undefined, () => undefined, {
    committed: ({ records }) => texts.push(...records.map(({ body }) => JSON.stringify(body))),
  });
  const { operations } = readClientHistory(results.at(-1)!.stdout)!;
  const added = operations.filter(({ type }) => type === 'add').map(({ value }) => value);
  expect(new Set(operations.at(-1)!.result as number[])).toEqual(new Set(added));
  return texts.filter((text) => text.includes('outcome')).join('').length;
}

it('records a set in proportion to its operations', async () => {
  const [small, large] = [await recordedBytes(1), await recordedBytes(3)];
  expect(large / small).toBeLessThan(3.3);
});
