// What follows a workload's clients. One table of cases runs as scenarios and through the library, with equal verdicts.

import { evaluateSteps, runEmbedded } from '@netreel/lab';
import { startLab } from '@netreel/library';
import { readScenario } from '@netreel/scenario';
import { temporaryFolder } from '../../support/command.js';

const home = temporaryFolder();
beforeAll(() => {
  process.env['NETREEL_HOME'] = home;
});

const CLI = 'redis-cli -h db';
const workload = (keys) => ({ workload: { name: 'w', for: '2s', recover: '5s', settle: '10s', ...keys } });
const set = (keys = {}) => workload({ add: `${CLI} sadd s$key $value`, read: `${CLI} smembers s$key`, ...keys });
const register = (options = '') => workload({ write: `${CLI} set s $value ${options}`, read: `${CLI} get s` });
const counter = workload({ increment: `${CLI} incr s`, read: `${CLI} get s` });
const wait = (seconds) => ({ wait: `${seconds}s` });
const redis = (words) => ({ host1: `docker exec db redis-cli ${words}` });
const CRASH = [{ fault: { kill: 'db', for: '1s', restore: true } }, wait(3)];
const HICCUP = { fault: { delay: '1ms', container: 'db', for: '1s' } };
const inBackground = (line) => ({ host1: `docker exec -d box sh -c '${line}'` });

const [PASSES, LOST] = ['passes', 'lost write'];

/** A name, the steps, and the verdicts with a durable Redis and with one that forgets at each restart. */
const CASES = [
  ['a clean-up', [set(), wait(4), redis('flushall')], PASSES],
  ['a step that adds a value', [set(), wait(4), redis('sadd s1 999')], PASSES],
  ['a step that overwrites a register', [register(), wait(4), redis('set s 1')], PASSES],
  ['a step that lowers a counter', [counter, wait(4), redis('decr s')], PASSES],
  ['a key that expires', [register('ex 5')], PASSES],
  ['a key that vanishes after a fault', [register('ex 5'), HICCUP], 'not linearizable'],
  ['a counter that falls by itself', [inBackground(`sleep 7; ${CLI} decr s`), counter], LOST],
  ['a crash', [set(), wait(20), ...CRASH], PASSES, LOST],
  ['a restart by a command', [set(), wait(20), { host1: 'docker restart db' }], PASSES, LOST],
  ['a server that ends by itself', [inBackground(`sleep 8; ${CLI} shutdown nosave`), set()], PASSES, LOST],
  ['a harmless step, then a crash', [set(), wait(4), redis('scard s1'), ...CRASH], PASSES, LOST],
  ['a crash, then a clean-up', [set(), wait(20), ...CRASH, redis('flushall')], PASSES, LOST],
  ['a clean-up, then a crash', [set(), wait(4), redis('flushall'), ...CRASH], PASSES, PASSES],
  ['a new value, then a crash', [set(), wait(4), redis('sadd s1 999'), ...CRASH], PASSES, LOST],
  ['one key deleted, then a crash', [set({ keys: 2 }), wait(4), redis('del s1'), ...CRASH], PASSES, LOST],
  ['a fault, then one value deleted', [set(), HICCUP, wait(4), redis('srem s1 1')], PASSES],
  [
    'a late rollback during a long step',
    [inBackground(`sleep 8; ${CLI} srem s1 9`), set(), HICCUP, wait(4), { host1: 'sleep 8' }],
    LOST,
  ],
  ['a crash between two workloads', [set(), wait(20), ...CRASH, set({ name: 'next' })], PASSES, LOST],
  ['a clean-up between two workloads', [set(), wait(20), redis('flushall'), set({ name: 'next' })], PASSES],
  ['clients that end while they settle', [set(), wait(4), ...CRASH, { host1: 'docker rm -f box' }], PASSES, LOST],
  ['a crash, then the removal of all', [set(), wait(20), ...CRASH, { host1: 'docker rm -f box db' }], PASSES, LOST],
  ['a fault that is lifted late', [set(), wait(1), { fault: { freeze: 'db' } }, wait(45), { lift: 'all' }], PASSES],
];

const setUp = (isDurable) =>
  [
    'docker network create net',
    'docker run -d --name db --restart always --network net -v data:/data redis:7 redis-server --save "" '
      + `--appendonly ${isDurable ? 'yes' : 'no'} --appendfsync always`,
    'docker run -dit --name box --network net redis:7 sh',
  ].map((line) => ({ host1: line }));

async function verdictOfScenario(steps) {
  const placed = steps.map((step) => (step.workload ? { workload: { ...step.workload, from: 'box' } } : step));
  const scenario = readScenario('lab.yaml', JSON.stringify({ hosts: 1, steps: placed }));
  const { results, ending } = await runEmbedded(scenario, 'run', undefined, () => undefined);
  const failure = evaluateSteps(scenario, results, ending).find(({ held }) => !held);
  return failure?.detail.split(':')[0] ?? PASSES;
}

async function verdictOfTest(steps) {
  const lab = await startLab({ hosts: 1 });
  const [workloads, faults, errors] = [[], [], []];
  const note = (error) => errors.push(error);
  for (const step of steps) {
    if (step.workload) workloads.push(lab.workload({ ...step.workload, from: 'host1/box' }).catch(note));
    else if (step.fault) faults.push(await lab.fault(step.fault));
    else if (step.lift) await faults.pop().lift();
    else await (step.wait ? lab.wait(step.wait) : lab.host('host1').run(step.host1));
  }
  await Promise.all(workloads);
  await lab.end().catch(note);
  return errors[0]?.message.split(': ')[1] ?? PASSES;
}

describe.each([
  ['a scenario', verdictOfScenario],
  ['the library', verdictOfTest],
])('%s', (_, verdictOf) => {
  it.each(CASES)('%s', async (_name, steps, ...expected) => {
    const verdicts = [];
    for (const place of expected.keys()) verdicts.push(await verdictOf([...setUp(place === 0), ...steps]));
    expect(verdicts).toEqual(expected);
  });
});

it.each([
  [true, undefined],
  [false, expect.stringMatching(/^no-lost-writes of workload: lost write/)],
])("the end of a lab calls a test's own read again; durable: %s", async (isDurable, message) => {
  const lab = await startLab({ hosts: 1 });
  const run = ({ host1 }) => lab.host('host1').run(host1);
  for (const step of setUp(isDurable)) await run(step);
  await lab.workload({
    for: '1s',
    add: ({ value }) => run(redis(`sadd s ${value}`)),
    read: () => run(redis('smembers s')),
  });
  await run({ host1: 'docker restart db' });
  expect(await lab.end().catch((error) => error.message)).toEqual(message);
});
