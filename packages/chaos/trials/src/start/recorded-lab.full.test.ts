import { deepStrictEqual } from 'node:assert';
import { readScenario } from '@netreel/scenario';
import { BufferedHistory, runEmbedded } from '@netreel/lab';
import { NEVER, SECOND } from '@netreel/sim';
import { beginningKeysOf } from './beginning.js';
import { bareResultOf, recordedLab } from './recorded-lab.js';
import { startedLab } from './started-lab.js';

const STEPS = [
  { host1: 'docker run -d -p 80:80 nginx' },
  { workload: { name: 'web', from: 'router', to: 'http://host1/', rate: '5/s', for: '4s' } },
  { fault: { loss: '10%' } },
  { wait: '1s' },
  { host2: 'ping -c 2 host1', background: true, expect: { exit: 0 } },
  { host2: 'false', within: '2s' },
  { wait: '1s' },
];

const OTHER_STEPS = [
  { at: '1m', host1: 'true' },
  { workload: { name: 'other', from: 'router', to: 'http://host1/', for: '1s' } },
];

function sourceOf(content: object) {
  const text = JSON.stringify({ hosts: 2, ...content });
  const scenario = readScenario('a', text);
  return { name: 'a', lab: scenario.lab, text, scenario };
}

it.each([
  ['steps', {}, NEVER],
  ['no think time', { 'think-time': '0s' }, NEVER],
  ['a fault meanwhile', { meanwhile: [{ at: '2s', fault: { loss: '50%' } }] }, 2 * SECOND],
])('a start that another scenario has made before any step gives the cold history: %s', async (_name, keys, until) => {
  const wanted = sourceOf({ ...keys, steps: STEPS });
  const history = new BufferedHistory(wanted.lab);
  const cold = await runEmbedded(wanted.scenario, 'cold', undefined, () => undefined, { committed: history.sink });
  const batches = history.take();
  for (const step of STEPS.keys()) {
    const other = sourceOf({ ...keys, meanwhile: [], steps: [...STEPS.slice(0, step), ...OTHER_STEPS] });
    expect(beginningKeysOf(other.scenario)[step]).toBe(beginningKeysOf(wanted.scenario)[step]);
    const lab = recordedLab();
    lab.runTo(other, step, until);
    expect(lab.record(wanted)).toMatchObject({ windows: cold.windows, results: cold.results.map(bareResultOf) });
    deepStrictEqual([...batches.map(() => lab.nextBatch()), lab.nextBatch()], [...batches, 'end']);
  }
});

it('a start watches its links, so that its runs need no re-execution', () => {
  const underlay = { links: [{ between: ['host1', 'router'], latency: '2ms' }] };
  const source = sourceOf({ underlay, steps: STEPS.slice(0, 2), measure: { p50: { workload: 'web', take: 'p50' } } });
  const lab = recordedLab();
  lab.runTo(source, 1, NEVER);
  expect(lab.record(source)?.measured?.figures).toMatchObject({ measures: [{ name: 'p50' }], ways: [{}, {}] });
});

it('the final reads of a started lab wait for a fault that comes after the last step', () => {
  const operations = { increment: 'redis-cli -h db incr n', read: 'redis-cli -h db incrby n 0' };
  const steps = [
    { host1: 'docker network create net && docker run -d --name db --network net redis:7 redis-server --save ""' },
    { host1: 'docker run -d --name client --network net redis:7 sleep 3600' },
    { workload: { name: 'w', from: 'client', for: '1s', settle: '1s', ...operations } },
    { wait: '2s' },
  ];
  const meanwhile = [{ at: '20s', host1: 'docker restart db' }];
  const job = { scenario: { name: 'a', hosts: 1, steps, meanwhile }, files: {} };
  const lab = startedLab();
  const setup = lab.setUp(job, false);
  expect('at' in setup ? lab.runInPlace(job) : setup).toMatchObject({
    failures: [{ subject: { rule: 'no-lost-writes', workload: 'w' } }],
  });
});
