// Searches over applications: what they spare, what they undo, and what they find.

import { ScenarioText, scenarioOf } from '@netreel/scenario';
import { drawSchedule, endOf, isFault, sweepPlan, writtenSchedule } from '@netreel/schedules';
import { SECOND } from '@netreel/sim';
import { type WorkerPool, executeBatch, localPool, poolOf } from '@netreel/trials';
import { scheduleLines } from './finding-lines.js';
import { futuresBudget } from './likelihood.js';
import type { SearchOptions } from './search-options.js';
import { Search } from './search.js';
import { SearchedScenario } from './searched-scenario.js';

async function prepared(text: string, options: SearchOptions = {}, pool: WorkerPool = localPool()) {
  const source = new ScenarioText('app.yaml', `behaviour: fixed\n${text}`);
  const written = new SearchedScenario(source, scenarioOf(source).lab);
  written.ensureChecks();
  const search = new Search(
    written,
    {
      pool,
      cache: undefined,
      isOver: () => false,
      isInterrupted: () => false,
      ran: () => undefined,
      shrinking: () => undefined,
    },
    options,
  );
  const notes: string[] = [];
  return { search, notes, budget: await search.prepare(source, (note) => notes.push(note)) };
}

async function searched(text: string, count: number, options: SearchOptions = {}, pool?: WorkerPool): Promise<Search> {
  const { search, budget } = await prepared(text, options, pool);
  await search.run(budget, { from: 1, count }, () => undefined);
  return search;
}

const schedules = ({ findings }: Search): string[][] => findings.map(({ trial }) => scheduleLines(trial));

/** Nothing has a restart policy, and the client knows the server only by an alias. */
const WEB = `
hosts: 2
steps:
  - host1: docker network create -d overlay --attachable net
  - host2: docker run -d --name web --label tier=web --network net --network-alias www nginx
  - host1: docker run -dit --name box --network net busybox
  - wait: 30s
  - host1: docker exec box wget -T 5 -qO- http://www
    expect: { stdout: Welcome to nginx }
`;

describe('a correct service is not blamed', () => {
  it.each([
    ['by default', '{}'],
    ['under faults for programs', '{ targets: [web, box] }'],
    ['when it is replaced or moved', '{ kinds: [], operations: [replace, move, come-and-go, rename] }'],
  ])('%s', async (_name, explore) => {
    expect(schedules(await searched(`${WEB}explore: ${explore}`, 15, { asFound: true }))).toEqual([]);
  });

  it('when its replicas and its mode are changed', async () => {
    const search = await searched(
      `
hosts: 2
steps:
  - host1: docker service create -d --no-resolve-image --name web --replicas 2 nginx
  - wait: 40s
  - host1: docker service inspect web --format '{{.Spec.Mode.Replicated.Replicas}} {{.Spec.EndpointSpec.Mode}}'
    expect: { stdout: 2 vip }
  - host1: docker service ls -q | wc -l
    expect: { stdout: /^\\s*1$/m }
explore: { kinds: [], operations: [scale, endpoint-mode, another-service, remove-service] }`,
      8,
      { asFound: true },
    );
    expect(schedules(search)).toEqual([]);
  });
});

describe('the budget', () => {
  const JUDGED = `
hosts: 3
steps:
  - host1: docker run -d --name db --label role=data nginx sh -c 'sleep 4; nginx -g "daemon off;"'
  - host2: docker run -d --name api nginx
  - host3: docker run -d --name client busybox sleep 3600
  - host3: docker run -d --name judge busybox sleep 40
  - host3: docker run -d --name job busybox true
  - workload: { name: visitors, from: client, to: http://192.168.65.12/, rate: 1/s, for: 30s }
  - wait: 30s
  - host3: docker wait judge
`;
  const drawn = async (explore: string) => {
    const { budget, notes } = await prepared(`${JUDGED}explore: ${explore}`);
    return { notes, steps: Array.from({ length: 60 }, (_, seed) => drawSchedule(budget, seed)).flat() };
  };

  it('spares clients, judges, their host, the start of servers and the end of the wait', async () => {
    const { notes, steps } = await drawn('{ kinds: [kill, power-loss, blackout, freeze], operations: [stop] }');
    expect(notes[1]).toMatch(/^spared: client \(runs a workload.*judge \(a step waits.*job \(ends by itself\)$/);
    expect(JSON.stringify(steps)).not.toMatch(/client|judge|job|host3/);
    expect(Math.min(...steps.map(({ at }) => at))).toBeGreaterThan(4 * SECOND);
    expect(Math.max(...steps.map(endOf))).toBeLessThan(23 * SECOND);
  });

  it('keeps to targets that a label names, and to the bounds of clocks', async () => {
    const { steps } = await drawn(
      '{ targets: role=data, clocks: { step: 1m }, operations: [restart, restart-engine] }',
    );
    const faults = steps.map((step) => (isFault(step) ? step.keys : {}));
    expect(JSON.stringify(steps.filter((_, place) => !('partition' in faults[place]!)))).not.toMatch(/api|host[23]/);
    expect(new Set(faults.flatMap(({ date }) => date ?? []).map((date) => String(date).replace('-', '')))).toEqual(
      new Set(['1m', '15s', '3.75s']),
    );
  });

  it('lengthens the wait for faults that would outlast it', async () => {
    expect((await drawn('{ between: [1s, 25s], lasting: 10s, quiet: 5s }')).notes.at(-1)).toMatch(/wait is 8s longer/);
  });

  it('says which operations it leaves out, and when it draws nothing', async () => {
    expect((await prepared(WEB)).notes).toContainEqual(expect.stringMatching(/^not drawn: operations.*replace, move/));
    expect((await drawn('{ kinds: [], operations: [] }')).notes).toEqual([expect.stringMatching(/^nothing is drawn/)]);
  });

  it('has operations for a program that is to get no faults', async () => {
    const { steps } = await drawn('{ kinds: [], targets: [api] }');
    expect(JSON.stringify(steps)).toMatch(/docker stop -t 1 api/);
  });

  it('is that for programs also if a server makes only a few calls', async () => {
    const { budget } = await prepared(`
hosts: 1
steps:
  - host1: docker run -d --name app node:26 node -e "require('net').createServer().listen(80)"
  - wait: 30s`);
    expect(budget.application).toMatchObject({ hasPrograms: true, targets: [{ name: 'app' }] });
  });

  it('is also that of the futures of a finding', async () => {
    const source = new ScenarioText(
      'found.yaml',
      `${WEB}meanwhile: [{ at: 5s, host2: docker rm -f web }]\nexplore: { targets: [web] }`,
    );
    const budget = await futuresBudget(source, scenarioOf(source).lab, localPool(), 30 * SECOND);
    expect(budget?.application?.targets).toMatchObject([{ name: 'web', host: 'host2' }]);
  });

  it('refuses a target that does not exist, and a kind that cannot be drawn', async () => {
    await expect(drawn('{ targets: [apii] }')).rejects.toThrow(/app\.yaml:\d+:\d+: no container.*"apii".*api/);
    await expect(drawn('{ kinds: [date] }')).rejects.toThrow(/date needs explore\.clocks\.step/);
  });
});

describe('a server that needs a minute to come back', () => {
  const text = (explore: string): string => `
hosts: 1
steps:
  - host1: docker run -d --name web -p 80:80 nginx sh -c 'test -e /ran && sleep 60; touch /ran; nginx -g "daemon off;"'
  - wait: 15s
  - host1: wget -T 1 -qO- http://127.0.0.1
explore: { kinds: [kill], ${explore} }`;

  it('is late, and no finding', async () => {
    const search = await searched(text(''), 2);
    expect(search.findings).toEqual([]);
    expect(search.lateLines()).toEqual([expect.stringMatching(/in 2 runs it passed only after 2m more/)]);
  });

  it('is late also if the wait runs beside another step', async () => {
    const search = await searched(text('').replace('- wait: 15s', '- together: [host1: echo, wait: 15s]'), 2);
    expect([search.findings, search.lateLines()]).toEqual([[], [expect.stringMatching(/passed only after 2m more/)]]);
  });

  it.each([
    ['never comes back', 'test -e /ran && sleep 6000'],
    ['comes back without its page', 'test -e /ran && sleep 60 && rm /usr/share/nginx/html/*'],
  ])('is a finding if it %s', async (_, start) => {
    const nested = text('').replace('- wait: 15s', '- together: [host1: echo, wait: 15s]');
    const search = await searched(nested.replace('test -e /ran && sleep 60', start), 2);
    expect([schedules(search), search.lateLines()]).toEqual([[[expect.stringMatching(/kill: web/)]], []]);
  });

  it('is a finding where the quiet time is stated', async () => {
    expect(schedules(await searched(text('quiet: 5s'), 2))).toEqual([[expect.stringMatching(/kill: web/)]]);
  });
});

describe('the sweep', () => {
  const swept = async (explore: string) => {
    const { budget } = await prepared(`${WEB}explore: { targets: [web, box], ${explore} }`);
    const plans = Array.from({ length: 10 }, (_, place) => sweepPlan(budget, place, place) ?? []);
    return {
      budget,
      schedules: plans
        .filter(({ length }) => length > 0)
        .map((plan) => plan.flatMap((action) => ('step' in action ? [action.step] : []))),
    };
  };

  it('has each kind on each target, alone and until the quiet phase', async () => {
    const { budget, schedules: all } = await swept('kinds: [freeze, kill]');
    expect(all).toMatchObject(
      [{ kill: 'box', restore: true }, { kill: 'web' }, { freeze: 'box' }, { freeze: 'web' }].map((keys) => [{ keys }]),
    );
    expect(new Set(all.flat().map(endOf))).toEqual(new Set([budget.application?.healedAt]));
  });

  it('sets back the date of a target that hears nobody, within the stated bound', async () => {
    expect((await swept('kinds: [cut-from-peers, date], clocks: { step: 1m }')).schedules[1]).toMatchObject([
      { keys: { isolate: 'web', from: ['box'] } },
      { keys: { date: '-1m', from: ['host2'] } },
    ]);
  });

  it('keeps to the stated number of faults', async () => {
    expect((await swept('kinds: [kill], faults: [2, 3]')).schedules).toEqual([]);
    expect((await swept('kinds: [freeze, date], clocks: { step: 1m }, faults: [1, 1]')).schedules.flat()).toHaveLength(
      4,
    );
  });

  it('finds a failure that needs one fault to last', async () => {
    const text = `
hosts: 1
steps:
  - host1: docker run -d --name job busybox sh -c 'while sleep 1; do echo tick; done'
  - wait: 60s
  - host1: test $(docker logs job | wc -l) -gt 12
explore: { targets: [job], kinds: [freeze], faults: [1, 1], between: [2s, 3s], lasting: [1s, 50s], quiet: 5s }`;
    expect((await searched(text, 4)).findings).toMatchObject([{ run: 2 }]);
    expect((await searched(text, 4, { strategies: ['random'] })).findings).toEqual([]);
  });
});

it('two causes of one symptom are two findings', async () => {
  const once = "busybox sh -c 'echo started >> /starts; exec sleep 3600'";
  const search = await searched(
    `
hosts: 1
steps:
  - host1: docker run -d --name api ${once}
  - host1: docker run -d --name db ${once}
  - wait: 10s
  - host1: test "$(docker exec api cat /starts; docker exec db cat /starts)" = "$(echo started; echo started)"
explore: { kinds: [kill, freeze], quiet: 2s }`,
    12,
  );
  expect(
    schedules(search)
      .map((lines) => lines.map((line) => /kill: \w+/.exec(line)?.[0]))
      .sort(),
  ).toEqual([['kill: api'], ['kill: db']]);
});

it('an own operation is undone by its line', async () => {
  const search = await searched(
    `
hosts: 1
steps:
  - host1: docker run -d --name db redis:7
  - wait: 20s
  - host1: docker exec db redis-cli set a 1
    expect: { stdout: OK }
explore:
  kinds: []
  operations: []
  steps:
    - host1: docker exec db redis-cli replicaof 127.0.0.1 1
      undo: docker exec db redis-cli replicaof no one`,
    4,
  );
  expect(search.findings).toEqual([]);
});

describe('a file that is emptied before it is written', () => {
  const TEXT = `
hosts: 1
files:
  app/main.js: |
    const fs = require('fs');
    if (fs.existsSync('/state') && fs.readFileSync('/state', 'utf8') === '') throw new Error('the state is lost');
    setInterval(() => fs.writeFileSync('/state', 'x'), 1000);
steps:
  - host1: docker create --name app node:26 node /app/main.js && docker cp app app:/app && docker start app
  - wait: 9s
  - host1: docker exec app cat /state
explore: { kinds: [kill], faults: [1, 2] }`;

  it('is found by a kill between the two calls, the same on one worker and on many', async () => {
    const search = await searched(TEXT, 20, { stopAtFirst: true });
    expect(schedules(search)).toEqual([
      [expect.stringMatching(/after-file-calls: 1.*# just after app called .*\/state/)],
    ]);
    const many = poolOf({
      concurrency: 4,
      batchSize: 1,
      close: async () => {},
      execute: async (batch) => JSON.parse(JSON.stringify(executeBatch(batch))),
    });
    const again = await searched(TEXT, 20, { stopAtFirst: true }, many);
    expect([again.runs, schedules(again)]).toEqual([search.runs, schedules(search)]);
  });
});

it('an assertion that fails without any fault is a finding', async () => {
  const line = JSON.stringify({ antithesis_assert: { assert_type: 'always', message: 'kept', condition: false } });
  const search = await searched(
    `
hosts: 1
files:
  app/main.js: require('fs').appendFileSync(process.env.ANTITHESIS_SDK_LOCAL_OUTPUT, '${line}\\n');
    setInterval(() => {}, 1e6);
steps:
  - host1: docker create --name app node:26 node /app/main.js && docker cp app app:/app && docker start app
  - wait: 5s`,
    1,
    { stopAtFirst: true },
  );
  const subject = { rule: 'always', message: 'kept' };
  expect(search.findings).toMatchObject([{ failure: { subject }, trial: { meanwhile: [] } }]);
});

it('a service that is bound to one host comes back after that host has lost power', async () => {
  const search = await searched(
    `
hosts: 2
steps:
  - host1: docker service create -d --no-resolve-image --name web --constraint node.hostname==host2 nginx
  - wait: 60s
  - host1: docker service ls --format '{{.Replicas}}'; docker service ps web --format '{{.Error}}' | grep -c Conflict
    expect: { stdout: "/^1\\\\/1\\\\n0\\\\n$/", exit: 1 }
explore: { kinds: [power-loss], targets: [web] }`,
    4,
    { asFound: true },
  );
  expect([schedules(search), search.lateLines()]).toEqual([[], []]);
});

describe('a replicated server', () => {
  const GROUP = `
hosts: 5
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: docker run -d --name db1 --network net redis:7
  - each: { n: 2 to 4 }
    do:
      - host\${n}: docker run -d --name db\${n} --network net redis:7 redis-server --replicaof db1 6379
  - host5: docker run -d --name client --network net redis:7 sleep 1d
  - workload:
      name: writes
      group: { name: db, members: [db1, db2] }
      from: client
      to: [db1, db2]
      rate: 1/s
      for: 6s
      read: redis-cli -h $target smembers s
      add: redis-cli -h $target sadd s $value
  - wait: 6s
`;

  it('gets faults of its leader, the ring and the strobe, and damage to files only on request', async () => {
    const { budget } = await prepared(`${GROUP}explore: { clocks: { step: 1s } }`);
    const names = budget.kinds.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['kill-leader', 'power-loss-leader', 'ring', 'strobe']));
    expect(names.filter((name) => name === 'bitflip' || name === 'truncate')).toEqual([]);
    const meanwhile = writtenSchedule(Array.from({ length: 60 }, (_, seed) => drawSchedule(budget, seed)).flat());
    expect(JSON.stringify(meanwhile)).toMatch(/"ring":.*"db:leader"/);
    expect(JSON.stringify(meanwhile)).not.toMatch(/"ring":[^\]]*host5/);
    scenarioOf(new ScenarioText('a.yaml', `${GROUP}meanwhile: ${JSON.stringify(meanwhile)}`));
  });
});

it.each([
  ['always', false],
  ['everysec', true],
])('the imitated Redis with appendfsync %s is crashed at its syncs; a loss is found: %s', async (policy, isLost) => {
  const search = await searched(
    `hosts: 2
steps:
  - host1: docker run -d --name db -p 6379:6379 -v data:/data redis:7 --appendonly yes --appendfsync ${policy}
  - host2: docker run -d --name client redis:7 sleep 3600
  - workload:
      { name: visits, from: client, for: 4s, increment: redis-cli -h host1 incr n, read: redis-cli -h host1 incrby n 0 }
  - wait: 4s`,
    2,
    { asFound: true, strategies: ['crash-points'] },
  );
  expect(search.tried.crashPoints?.crashes).toBeGreaterThan(0);
  expect(schedules(search).flat().join('\n').includes('just before db called fsync')).toBe(isLost);
  expect(search.findings.length > 0).toBe(isLost);
});
