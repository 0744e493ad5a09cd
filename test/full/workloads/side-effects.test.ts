// What the history records of each kind of command and fault, and which operations it shows to have failed.

import { decodeHistory } from '@netreel/checkers';
import { runEmbedded } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';

const HEALTH = "--health-cmd 'redis-cli ping' --health-interval 100ms";
const SET = { add: 'redis-cli -h db sadd s $value', read: 'redis-cli -h db smembers s' };

async function workloadAfter(steps, keys = {}, before: object[] = []) {
  const text = JSON.stringify({
    hosts: 4,
    files: { '/conf/a': 'text' },
    steps: [
      { host1: 'docker network create -d overlay --attachable net' },
      { host1: 'docker run -d --name db --network net -v data:/data -v /conf:/conf redis:7' },
      { host2: 'docker run -dit --name box --network net redis:7 sh' },
      { host3: 'docker run -d --name other redis:7' },
      ...before,
      { workload: { name: 'w', from: 'box', for: '1s', settle: '0s', recover: '1s', ...SET, ...keys } },
      ...steps,
    ],
  });
  const { results } = await runEmbedded(readScenario('lab.yaml', text), 'run', undefined, () => undefined);
  expect(results.flatMap(({ complaints }) => complaints)).toEqual([]);
  return results.find(({ index }) => index === 4 + before.length)!;
}

it.each([
  [{ host1: 'docker logs db' }, []],
  [{ host1: 'docker exec db ls / && echo note >/tmp/note' }, []],
  [{ host1: 'docker run --rm -v scratch:/data redis:7 touch /data/a && docker volume rm scratch' }, []],
  [{ host1: `docker run -d --network net ${HEALTH} redis:7 && sleep 1` }, []],
  [{ host2: 'docker exec box redis-cli -h nowhere ping; true' }, []],
  [{ host3: 'docker exec other redis-cli flushall && docker rm -f other' }, []],
  [{ host1: 'docker exec db redis-cli ping' }, ['reached by step 7']],
  [{ host2: 'sleep 1; docker exec box redis-cli -h db ping' }, ['reached by step 7']],
  [{ host2: 'docker run --rm --network net redis:7 redis-cli -h db ping' }, ['reached by step 7']],
  [{ host1: 'docker run --rm -v data:/data redis:7 touch /data/a' }, ['reached by step 7']],
  [{ host1: 'rm /conf/a' }, ['reached by step 7']],
  [{ host1: 'docker cp /conf/a db:/data/a' }, ['reached by step 7']],
  [{ host1: 'docker exec db redis-cli ping', resets: [] }, ['disturbed']],
  [{ host1: 'docker restart db' }, ['disturbed by step 7', 'disturbed']],
  [{ host1: "docker exec db sh -c 'kill -USR1 1'" }, ['disturbed by step 7']],
  [{ host1: 'iptables -A INPUT -p tcp --dport 9 -j DROP' }, ['disturbed by step 7']],
  [
    { host1: 'docker rm -f db && docker volume rm data' },
    ['disturbed by step 7', 'removed by step 7', 'erased by step 7'],
  ],
  [{ fault: { delay: '1ms' } }, []],
  [{ fault: { kill: 'other' } }, []],
  [{ fault: { 'power-loss': 'host4', 'for': '1s' } }, []],
  [
    {
      fault: {
        partition: [
          ['host1', 'host2', 'router'],
          ['host3', 'host4'],
        ],
      },
    },
    [],
  ],
  [{ fault: { kill: 'db' } }, ['disturbed']],
  [{ fault: { partition: [['host1'], ['host2']] } }, ['disturbed', 'blocked']],
])('%j has the side effects %j', async (step, expected) => {
  const { sideEffects } = await workloadAfter([{ wait: '2s' }, step]);
  const described = sideEffects!.map(({ kind, step: by }) => (by === undefined ? kind : `${kind} by ${by}`));
  expect([...new Set(described)]).toEqual(expected);
});

it('a fault that is in force on another host disturbs no later workload', async () => {
  const { sideEffects } = await workloadAfter([], {}, [{ fault: { freeze: 'other' } }]);
  expect(sideEffects).toEqual([]);
});

it("a step reaches the host's files that the clients have written", async () => {
  const keys = { from: 'host2', add: 'echo $value >>/s', read: 'touch /s; cat /s' };
  const { sideEffects } = await workloadAfter([{ wait: '2s' }, { host2: 'touch /other' }, { host2: 'rm /s' }], keys);
  expect(sideEffects).toMatchObject([{ kind: 'reached', step: 'step 8' }]);
});

it('a cut spares the targets on other hosts', async () => {
  const replica = { host2: 'docker run -d --name near --network net redis:7' };
  const cut = { fault: { partition: [['host1'], ['host2']] } };
  const keys = { to: ['db', 'host3:6379'], read: 'redis-cli -h $target smembers s' };
  const { sideEffects } = await workloadAfter([replica, cut], keys);
  expect(sideEffects!.find(({ kind }) => kind === 'blocked')).toMatchObject({ spares: ['host3:6379'] });
});

describe('while the server is down, an operation', () => {
  const DOWN = [{ wait: '300ms' }, { fault: { kill: 'db', for: '6s', restore: true } }];

  it.each([
    ['has failed if its name is unknown', SET, 'failed'],
    ['has failed whatever it prints', { add: `${SET.add} 2>/dev/null; true` }, 'failed'],
    [
      'has failed in a session',
      { session: 'sh', add: `${SET.add} 2>&1 | sed 's/^C/ERROR &/'`, read: `${SET.read} | xargs` },
      'failed',
    ],
    ['is unknown if it has written a file', { add: `echo $value >>/spool; ${SET.add}` }, 'unknown'],
  ])('%s', async (_, keys, outcome) => {
    const { stdout, startedAt } = await workloadAfter(DOWN, { ...keys, for: '4s' });
    const late = decodeHistory(stdout).operations.filter(
      ({ type, start }) => type === 'add' && start > startedAt + 700e6,
    );
    expect([...new Set(late.map((each) => each.outcome))]).toEqual([outcome]);
  });
});

it.each([
  ['steps', { resets: 'ww' }, /no checked workload "ww" before this step; there are w/],
  ['steps', { resets: true }, /expected the name of a checked workload, or a list/],
  ['meanwhile', { resets: 'w', at: '1s' }, /a command under meanwhile must keep the data/],
])('refuses under %s: %j', (place, options, message) => {
  const workload = { workload: { name: 'w', from: 'host1', for: '1s', ...SET } };
  const step = { host1: 'true', ...options };
  const file = place === 'steps' ? { steps: [workload, step] } : { steps: [workload], meanwhile: [step] };
  expect(() => readScenario('lab.yaml', JSON.stringify({ hosts: 1, ...file }))).toThrow(message);
});
