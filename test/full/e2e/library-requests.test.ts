// The library's runs, sweeps, searches and reruns beside those of the command. They start processes, so they need the
// bundle.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as Library from '@netreel/library';
import { ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';

const library = createRequire(__filename)(join(ROOT, 'dist', 'library.js')) as typeof Library;
const { explore, rerun, runScenario, runScenarios, sweep } = library;

const folder = temporaryFolder();
const home = join(folder, 'home');
let warnings: string[] = [];

beforeEach(() => {
  process.env['NETREEL_HOME'] = home;
  warnings = [];
  jest.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)));
});

/** The file is there once the tests begin. */
function written(name: string, text: string): string {
  beforeAll(() => writeFileSync(join(folder, name), text));
  return join(folder, name);
}

const thrownBy = <Thrown>(work: Promise<unknown>): Promise<Thrown> =>
  work.then(
    () => Promise.reject(new Error('it has passed')),
    (error: Thrown) => error,
  );

const HELLO = written(
  'hello.yaml',
  `hosts: 2
vars: { word: hello }
steps:
  - host1: docker run --rm alpine echo \${word}
    expect: { stdout: hello }
`,
);

const STAND_IN = written(
  'stand-in.yaml',
  `hosts: 1
steps:
  - host1: docker run -d --name app acme/app serve
  - wait: 10s
`,
);

const LOAD = `hosts: 2
vars: { delay: 1ms }
steps:
  - host1: docker run -d --name web -p 80:80 nginx
  - fault: { delay: "\${delay}" }
  - workload: { name: load, from: host2, to: "http://host1/", rate: 10/s, for: 2s }
measure:
  slow: { workload: load, take: p50, at-most: 100ms }
`;
const DELAYED = written('delayed.yaml', LOAD);
const SEARCHED = written('searched.yaml', `${LOAD}sweep: { delay: { highest: 1ms to 200ms } }\n`);
const WRONG = written('wrong.yaml', 'hosts: none\n');

const CACHE = written(
  'cache.yaml',
  `hosts: 1
behaviour: fixed
vars: { settings: --appendonly yes --appendfsync always }
steps:
  - host1: docker run -d --name db redis:7 redis-server \${settings}
  - wait: 1s
  - host1: docker exec db redis-cli set answer 42
  - wait: 10s
  - host1: docker exec db redis-cli get answer
    expect: { stdout: "42" }
explore: { targets: [db] }
`,
);

describe('runScenario', () => {
  it('has the history of one process over several', async () => {
    const alone = await runScenario(HELLO, { seed: 5 });
    const spread = await runScenario(HELLO, { seed: 5, mode: 'processes', strict: true });
    expect([alone.mode, spread.mode, spread.history]).toEqual(['embedded', 'processes', alone.history]);
    expect(spread.checks.at(-1)).toMatchObject({ name: '--strict', held: true });
  });

  it('fails for a stand-in only if it is strict, and still writes its reports', async () => {
    expect((await runScenario(STAND_IN, { images: 'any' })).caveats).not.toHaveLength(0);
    const [junit, html] = [join(folder, 'strict.xml'), join(folder, 'strict.html')];
    const options = { images: 'any', strict: true, engine: 28, junit, html };
    const { outcome, message } = await thrownBy<Library.ScenarioFailed>(runScenario(STAND_IN, options));
    expect(outcome.checks.filter(({ held }) => !held).map(({ name }) => name)).toEqual(['--strict']);
    expect(message).toMatch(/again {4}npx --no netreel run \S+ --seed 1 --engine 28\S* --images any --strict\n/);
    expect(readFileSync(junit, 'utf8')).toMatch(/name="--strict"[^]*<failure/);
    expect(readFileSync(html, 'utf8')).toContain(outcome.history);
  });
});

describe('sweep', () => {
  it("has the command's figures, histories and table", async () => {
    const [own, theirs] = [join(folder, 'own.csv'), join(folder, 'theirs.csv')];
    const outcome = await sweep(DELAYED, { sweep: { delay: ['1ms', '10ms'], seed: '1..2' }, csv: own, parallel: 1 });
    const words = ['--sweep', 'delay=1ms,10ms', '--sweep', 'seed=1..2', '--csv', theirs, '--parallel', '1', '--json'];
    const printed = lastObject<Library.SweepOutcome>(await netreel(['run', DELAYED, ...words], { home }));
    expect(outcome.points).toEqual(printed.points);
    expect(outcome.runs.map(({ history }) => history)).toEqual(printed.runs.map(({ history }) => history));
    const [near, far] = outcome.points.map(({ measures }) => measures['slow']!);
    expect([near!.count, far!.median > 5 * near!.median]).toEqual([2, true]);
    const [ownHead, theirHead] = [own, theirs].map((file) => readFileSync(file, 'utf8').split('\n')[0]);
    expect(ownHead).toBe(theirHead);
  });

  it('throws with its figures if a point fails', async () => {
    const error = await thrownBy<Library.BatchFailed>(sweep(DELAYED, { sweep: { delay: ['1ms', '200ms'] } }));
    expect(error.outcome).toMatchObject({ held: 1, failed: 1, points: [{}, { failures: [{ seed: 1 }] }] });
    expect(error.message).toMatch(/again {4}npx --no netreel run \S+ --seed 1 --var delay=200ms/);
  });

  it('finds a limit, beyond which runs may fail', async () => {
    const { limits, failed } = await sweep(SEARCHED, { parallel: 1 });
    expect(limits).toMatchObject([{ variable: 'delay', highest: expect.any(String), isComplete: true }]);
    expect(failed).toBeGreaterThan(0);
  });
});

it('runScenarios fails for a file without a result, and names only that', async () => {
  const error = await thrownBy<Library.BatchFailed>(runScenarios([HELLO, WRONG]));
  expect(error.outcome).toMatchObject({ verdict: 'failed', held: 1, errors: 1 });
  expect([error.message.includes(WRONG), error.message.includes(HELLO)]).toEqual([true, false]);
});

describe('explore', () => {
  it('uses the given strategy, and ends as the command does', async () => {
    const outcome = await explore(CACHE, { runs: 4, strategy: 'random', parallel: 0 });
    const words = ['--runs', '4', '--strategy', 'random', '--parallel', '0'];
    const { stdout } = await netreel(['explore', CACHE, ...words], { home: join(folder, 'other') });
    const untimed = (text: string): string => text.replace(/[\d.]+ (CPU s|a second)/g, '').trim();
    expect(untimed(outcome.conclusion)).toBe(untimed(stdout));
    expect([Object.keys(outcome.strategies), outcome.conclusion]).toEqual([
      ['random'],
      expect.stringContaining('Hit by'),
    ]);
  });

  it('writes its findings and its page where it is told', async () => {
    const [out, html] = [join(folder, 'found'), join(folder, 'found.html')];
    const options = { runs: 10, vars: { settings: '--appendonly no' }, parallel: 1, out, html };
    const { findings, message } = await thrownBy<Library.ExploreFailed>(explore(CACHE, options));
    expect([findings[0]!.again, existsSync(html)]).toEqual([expect.stringContaining('/found/'), true]);
    expect(message).toMatch(/Hit by: [^]*✗ 1 found/);
  });

  it('of a function warns of a stand-in, and fails for it if it is strict', async () => {
    const experiment: Library.Experiment = async (lab) => {
      await lab.host('host1').run('docker run -d --name app acme/app serve');
      await lab.wait('10s');
    };
    const lab = { hosts: 1, behaviour: 'fixed', images: 'any' } as const;
    const options = { runs: 2, strategy: 'random', lab, explore: { targets: ['app'] } };
    const { conclusion } = await explore(experiment, options);
    expect(conclusion).toMatch(/Hit by: [^]*! The result does not cover/);
    expect(warnings).toContain(conclusion);
    await expect(explore(experiment, { ...options, strict: true })).rejects.toThrow('✗ --strict');
  });
});

describe('rerun', () => {
  it('plays a run from a store to the same history', async () => {
    const store = join(folder, 'store');
    const { run, history } = await runScenario(HELLO, { store });
    process.env['NETREEL_HOME'] = join(folder, 'elsewhere');
    expect(await rerun(run, { store })).toMatchObject({ rerunOf: run, equal: true, history });
  });

  it('throws if the run fails again', async () => {
    const { outcome } = await thrownBy<Library.ScenarioFailed>(runScenario(HELLO, { vars: { word: 'bye' } }));
    await expect(rerun(outcome.run)).rejects.toMatchObject({ name: 'ScenarioFailed', outcome: { equal: true } });
  });
});

it.each<[(subject: string, options: object) => Promise<unknown>, object, string]>([
  [runScenario, { stritc: true }, 'stritc: runScenario has no such option; did you mean strict?'],
  [runScenario, { sweep: { seed: '1..2' } }, 'sweep: runScenario has no such option'],
  [runScenario, { mode: 'process' }, 'mode: expected one of embedded, processes; did you mean processes?'],
  [runScenario, { strict: 'yes' }, 'strict: expected true or false'],
  [runScenario, { priority: 1 }, 'priority: it needs on'],
  [runScenario, { maxHistory: '1MB' }, '--max-history needs --mode processes'],
  [runScenario, { html: HELLO }, `html would replace ${HELLO}`],
  [sweep, {}, 'nothing is swept'],
  [explore, { strategy: 'chse' }, 'did you mean chase?'],
  [explore, { stratgy: 'chase' }, 'did you mean strategy?'],
  [rerun, { trusted: true }, 'trusted: rerun has no such option; did you mean trust?'],
])('refuses wrong options (%#)', async (call, options, message) => {
  await expect(call(HELLO, options)).rejects.toThrow(message);
});
