import { ScenarioData, ScenarioText, readBudget, scenarioOf } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import { localPool, runTrial } from '@netreel/trials';
import { Search } from './search.js';
import { SearchedScenario } from './searched-scenario.js';

const SERVER = [{ host1: 'docker network create net' }, { host1: 'docker run -d --name web --network net nginx' }];
const CUT = { fault: { cut: 1, container: 'web', for: '3s' } };
/** It asks once a second, and at once after a failure. */
const LOOP = 'while :; do wget -qO- web && sleep 1; done >/dev/null 2>&1';
const CLIENT = { host1: `docker run -d --name app --network net busybox sh -c '${LOOP}'` };

it('a storm ends its run, is reported once, and the search goes on', async () => {
  const load = { workload: { name: 'w', from: 'host1', to: 'http://172.18.0.2/', for: '30s', rate: '1/s' } };
  const file = {
    hosts: 1,
    steps: [...SERVER, CLIENT, load, { wait: '30s' }],
    eventually: ['unique-names'],
    availability: [{ of: 'w' }],
    explore: { faults: 1, between: ['5s', '6s'], kinds: [], operations: [], steps: [CUT] },
  };
  const source = new ScenarioText('a.yaml', JSON.stringify(file));
  const written = new SearchedScenario(source, scenarioOf(source).lab);
  written.ensureChecks();
  const host = { isOver: () => false, isInterrupted: () => false, ran: () => undefined, shrinking: () => undefined };
  const search = new Search(written, { pool: localPool(), cache: undefined, ...host }, {});
  await search.run(readBudget(source, [0, 0]), { from: 1, count: 2 }, () => undefined);
  const detail =
    /^reconnect storm of app: in \S+ it opened 1020 connections .* port 80 of web \(.* of web cut after 1 byte/;
  const failure = { subject: { rule: 'no-reconnect-storms' }, detail: expect.stringMatching(detail) };
  expect([search.runs, search.findings]).toMatchObject([2, [{ failure, unfinished: 'storm', shrinkRuns: 0 }]]);

  const again = runTrial(scenarioOf(new ScenarioData(written.contentOf(search.findings[0]!.trial, written.seed))));
  expect(again.failures).toMatchObject([failure]);
  expect(again.virtualNs).toBeLessThan(10 * SECOND);
});

it('heavy load is no storm, also while a fault resets each of its connections', () => {
  const steps = [
    ...SERVER,
    { host1: 'docker run -dit --name app --network net busybox' },
    { workload: { name: 'w', from: 'app', to: 'http://web/', for: '1s', rate: '1500/s' } },
    CUT,
  ];
  const scenario = scenarioOf(new ScenarioData({ name: 'load', hosts: 1, steps, always: ['no-reconnect-storms'] }));
  expect(runTrial(scenario).failures).toEqual([]);
  const unscaled = runTrial({
    ...scenario,
    lab: { ...scenario.lab, stormLimit: { connections: 1000, withinNs: SECOND } },
  });
  expect(unscaled.failures).toMatchObject([{ subject: { rule: 'no-reconnect-storms' } }]);
});

describe('failed lookups', () => {
  const failuresOf = (options: string, loop: string, fault: object) => {
    const client = { host1: `docker run -d --name app --network net ${options} busybox sh -c '${loop}'` };
    const steps = [...SERVER, client, { fault: { ...fault, for: '1s', optional: true } }, { wait: '1s' }];
    const scenario = scenarioOf(new ScenarioData({ name: 'names', hosts: 1, steps, always: ['no-reconnect-storms'] }));
    const stormLimit = { connections: 10, withinNs: SECOND };
    return runTrial({ ...scenario, lab: { ...scenario.lab, stormLimit } }).failures.map(({ detail }) => String(detail));
  };
  const OFTEN = 'while sleep 0.05; do wget -qO- web; done';
  const SEARCHING = '--dns-search a.test --dns-search b.test --dns-option ndots:2';

  it('are a storm', () => {
    expect(failuresOf('', OFTEN, { kill: 'web' })).toEqual([
      expect.stringMatching(/^reconnect storm of app: in \S+ 10 of its lookups of web failed, under the fault/),
    ]);
  });

  it('are none if the resolver then finds the name', () => {
    expect(failuresOf(SEARCHING, OFTEN, { delay: '1ms' })).toEqual([]);
  });

  it('count once for all search domains', () => {
    expect(failuresOf(SEARCHING, OFTEN.replace('0.05', '0.25'), { kill: 'web' })).toEqual([]);
  });
});
