// Searches of scenarios whose replay is longer than their work.

import { ScenarioText, scenarioOf } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import { type Job, executeBatch, poolOf } from '@netreel/trials';
import { scheduleLines } from '../finding-lines.js';
import type { SearchOptions } from '../search-options.js';
import { Search } from '../search.js';
import { SearchedScenario } from '../searched-scenario.js';
import { splitLongReplays } from './long-replays.js';

const PATH = 'time,rtt,loss\n0,20ms,0\n1000s,,100%\n1002s,,0\n2000s,,100%\n2009s,,0\n3000s,20ms,0';
const ENDS = { from: 'host1', to: 'host2' };
const WORKLOAD = {
  workload: { name: 'w', from: 'box', to: 'http://192.168.65.12/', rate: '2/s', for: '20s', timeout: '400ms' },
};

interface Case extends SearchOptions {
  readonly history?: string;
  readonly keys?: object;
  readonly work?: (replay: object) => object[];
  readonly rest?: object;
  readonly workers?: number;
}

async function searched(
  count: number,
  { history = PATH, keys = ENDS, work, rest, workers = 1, ...options }: Case = {},
) {
  const replay = { fault: { replay: 'past.csv', ...keys } };
  const steps = [
    { host2: 'docker run -d --name web -p 80:80 nginx' },
    { host1: 'docker run -dit --name box busybox' },
    ...(work?.(replay) ?? [replay, WORKLOAD, { wait: '20s' }]),
  ];
  const file = { hosts: 3, behaviour: 'fixed', included: { 'past.csv': history }, steps, ...rest };
  const source = new ScenarioText('a.yaml', JSON.stringify(file));
  const scenario = scenarioOf(source);
  const split = splitLongReplays(source, scenario);
  const jobs: Job[] = [];
  const pool = poolOf({
    concurrency: workers,
    batchSize: 1,
    close: async () => {},
    execute: async (batch) => (jobs.push(...batch.jobs), executeBatch(batch)),
  });
  const host = { isOver: () => false, isInterrupted: () => false, ran: () => undefined, shrinking: () => undefined };
  const written = new SearchedScenario(split.source, scenario.lab, split.replays);
  const search = new Search(written, { pool, cache: undefined, ...host }, options);
  await search.run(await search.prepare(source, () => undefined), { from: 1, count }, () => undefined);
  return { search, jobs, written, lines: search.findings.flatMap(({ trial }) => scheduleLines(trial)) };
}

it('cuts a failure to the seconds that it needs, on any number of workers, and no job has the file', async () => {
  const rest = { availability: [{ of: 'w', atLeast: '80%' }] };
  const [one, three] = [await searched(6, { rest }), await searched(6, { rest, workers: 3 })];
  // 5 s lose 10 of 40 requests, and 4 s only the 8 that are allowed.
  expect(one.lines).toEqual([expect.stringMatching(/replay: past.csv, .*offset: 33m2\ds, for: 5s/)]);
  expect([three.lines, three.search.tried.history]).toEqual([one.lines, one.search.tried.history]);
  expect(
    one.jobs.filter(({ files, scenario }) => 'past.csv' in files || JSON.stringify(scenario).includes('3000s')),
  ).toEqual([]);
});

it('draws other faults only if the scenario or a strategy asks for them', async () => {
  const kindsOf = async (given: Case) => Object.keys((await searched(4, given)).search.tried.faults).sort();
  const rest = { explore: { kinds: ['delay'], operations: [] } };
  expect(await kindsOf({})).toEqual(['replay']);
  expect(await kindsOf({ rest })).toEqual(['delay', 'replay']);
  expect(await kindsOf({ rest, strategies: ['random'] })).toEqual(['delay']);
});

it('leaves a replay that fits into the work as it is', async () => {
  const { written } = await searched(0, { keys: { ...ENDS, offset: '995s', for: '20s' } });
  expect([written.longReplays, Object.keys(written.files)]).toEqual([[], ['past.csv']]);
});

it('plays windows only between the step of the replay and its lift', async () => {
  const work = (replay: object) => [
    WORKLOAD,
    { wait: '1s' },
    replay,
    { wait: '12s' },
    { lift: 'past' },
    { wait: '7s' },
  ];
  const { written, search } = await searched(2, { keys: { ...ENDS, id: 'past' }, work });
  expect(written.windows!.windowNs).toBe(12 * SECOND);
  expect([search.undecided.summary, search.tried.history!.windows]).toEqual([undefined, 2]);
});

it('is undecided if no outage meets the work', async () => {
  const { search } = await searched(3, { keys: { from: 'host3', to: 'host2' } });
  expect(search.tried.history).toMatchObject({
    missedWindows: 2,
    played: { outageNs: 0 },
    rest: { outageNs: 9 * SECOND },
  });
  expect(search.undecided.summary!.groups).toMatchObject([{ detail: 'the history missed the work' }]);
});

it('finds a downtime by its mapped name, and ignores what the map leaves out', async () => {
  const history = `time,from,to,rtt,loss,host,container,state
0,a,b,5ms,0
0,a,laptop,5ms,0
500s,a,laptop,,100%
900s,a,laptop,,0
1500s,,,,,b,api,killed
1504s,,,,,b,api,up
3000s,,,,,,,end`;
  const keys = { map: { a: 'host1', b: 'host2', api: 'web', others: 'none' } };
  const { search, lines } = await searched(3, {
    history,
    keys,
    rest: { availability: [{ of: 'w', atLeast: '100%' }] },
  });
  expect(lines).toEqual([expect.stringMatching(/offset: 25m(\ds)?, for: 1s/)]);
  expect([search.findings[0]!.run, search.tried.history!.rest.outageNs]).toEqual([1, 0]);
});

it("plays the windows of Mahimahi's trace", async () => {
  const slotsMs = Array.from({ length: 10_000 }, (_, slot) => 10 * slot + (slot < 6000 ? 10 : 8000));
  const { search, lines } = await searched(2, {
    history: slotsMs.join('\n'),
    rest: { availability: [{ of: 'w', atLeast: '80%' }] },
  });
  expect([lines, search.tried.history!.played.bitsPerSecond]).toEqual([[expect.stringMatching(/offset: 1m/)], 0]);
});
