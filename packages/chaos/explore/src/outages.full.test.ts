// The first runs of a search, which take each server away from its clients.

import { ScenarioText, scenarioOf } from '@netreel/scenario';
import { outagePlans } from '@netreel/schedules';
import { localPool } from '@netreel/trials';
import { findingLines, scheduleLines } from './finding-lines.js';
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

it('stops each service that another one uses, then kills one of its containers, and silently loses it', async () => {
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
    'restart: web1, restart: web2',
    'restart: db',
    'kill: web1',
    'kill: db',
    'isolate: web1, kill: web1',
    'isolate: db, kill: db',
  ]);
});

describe('a subscriber', () => {
  async function findingsOf(givesUpAfterMs: number, keepAlive: boolean, count: number) {
    const program = `
      let [last, lostAt] = [''];
      (function subscribe() {
        const socket = net.connect({ host: 'db', port: 6379, keepAlive: ${keepAlive}, keepAliveInitialDelay: 1000 });
        socket.on('connect', () => ((lostAt = undefined), socket.write('SUBSCRIBE news\\r\\n')));
        socket.on('data', (data) => (last = data)).on('error', () => {});
        const isPatient = () => Date.now() - (lostAt ??= Date.now()) < ${givesUpAfterMs};
        socket.on('close', () => isPatient() && setTimeout(subscribe, 500));
      })();
      http.createServer((_, response) => response.end(last)).listen(80);`;
    const { search, budget } = await prepared({
      files: { 'app.js': `const [net, http] = [require('net'), require('http')];${program}` },
      steps: [
        NETWORK,
        run('db', '-p 6379:6379 redis:7'),
        run('app', '-p 80:80 -v /app.js:/app.js node:26 node /app.js'),
        { wait: '9s' },
        { router: 'echo PUBLISH news hello | nc -w 1 host1 6379; curl -s host1', expect: { stdout: 'hello' } },
      ],
      explore: { targets: ['db'], quiet: '3s' },
    });
    await search.run(budget, { from: 1, count }, () => undefined);
    return search.findings;
  }

  it('has two findings behind one step if it gives up, and also trusts a silent connection', async () => {
    const findings = await findingsOf(3000, false, 3);
    expect(findings).toMatchObject([
      { run: 1, cause: { faults: ['fault-1'], or: [], bugs: [] }, failure: { mechanism: { kind: 'not-reconnected' } } },
      { run: 3, cause: { faults: ['fault-1', 'fault-2'] }, failure: { mechanism: { kind: 'half-open' } } },
    ]);
    expect(findingLines(findings[1]!).at(-1)).toMatch(/^ {2}because app still waited for db/);
  });

  it('has one if it only gives up', async () => {
    expect((await findingsOf(3000, true, 3)).map(({ run }) => run)).toEqual([1]);
  });
});
