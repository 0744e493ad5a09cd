// The first runs of a search, which take each server away from its clients.

import { ScenarioText, scenarioOf } from '@netreel/scenario';
import { outagePlans } from '@netreel/schedules';
import { localPool } from '@netreel/trials';
import { scheduleLines } from './finding-lines.js';
import { Search } from './search.js';
import { SearchedScenario } from './searched-scenario.js';

async function prepared(file: object) {
  const source = new ScenarioText('app.yaml', JSON.stringify({ behaviour: 'fixed', hosts: 1, ...file }));
  const written = new SearchedScenario(source, scenarioOf(source).lab);
  const host = { isOver: () => false, isInterrupted: () => false, ran: () => undefined, shrinking: () => undefined };
  const search = new Search(written, { pool: localPool(), cache: undefined, ...host });
  return { search, budget: await search.prepare(source, () => undefined) };
}

const NETWORK = { host1: 'docker network create net' };
const run = (name: string, rest: string) => ({ host1: `docker run -d --name ${name} --network net ${rest}` });

it('stops, kills and silently loses one container of each service that another one uses', async () => {
  const { budget } = await prepared({
    steps: [
      NETWORK,
      ...['web1', 'web2', 'unused', 'tested'].map((name) => run(name, 'nginx')),
      run('db', '-p 6379:6379 redis:7'),
      run('app', `busybox sh -c 'while sleep 1; do wget -qO- web1; wget -qO- web2; done'`),
      run('listener', 'redis:7 redis-cli -h 192.168.65.11 subscribe news'),
      run('visitor', 'busybox sleep 1d'),
      { workload: { name: 'visits', from: 'visitor', to: 'http://tested/', rate: '1/s', for: '12s' } },
      { wait: '12s' },
    ],
    explore: { kinds: ['restart', 'kill', 'isolate'] },
  });
  const faults = outagePlans(budget).map((plan) =>
    scheduleLines({
      bugs: [],
      hosts: [],
      steps: [],
      meanwhile: plan.flatMap((each) => ('step' in each ? each.step : [])),
    })
      .map((line) => /{ (\w+: \w+)/.exec(line)![1])
      .join(', '),
  );
  expect(faults).toEqual([
    'restart: web1',
    'restart: db',
    'kill: web1',
    'kill: db',
    'isolate: web1, kill: web1',
    'isolate: db, kill: db',
  ]);
});
