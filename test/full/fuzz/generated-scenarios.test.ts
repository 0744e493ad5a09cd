// Valid scenarios in which steps, options and faults meet at random. Each may pass or fail.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exportScenario } from '@netreel/console';
import { type Outcome, pathsOf, runAndRecord, verifyRun, withRun } from '@netreel/lab';
import { readScenario, storedEngine } from '@netreel/scenario';
import { NEVER } from '@netreel/sim';
import { runTrial } from '@netreel/trials';
import { conclusionOf } from '@netreel/views';
import { PARTS, exampleWith, keysOf } from '../../../packages/labs/scenario/test/generate.js';
import { describeWithServers } from '../../support/cluster.js';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';
import { runnableScenario } from './runnable-scenario.js';

/** In so many seeds, each key has its turn. */
const ONE_ROUND = Math.max(...PARTS.map((part) => keysOf(part).length));
const FIRST_SEED = Number(process.env['NETREEL_FUZZ_SEED'] ?? 1);
const COUNT = Number(process.env['NETREEL_FUZZ_INPUTS'] ?? (IS_EXHAUSTIVE ? 1000 : ONE_ROUND));
const RUNS_ALL_EXPORTS = COUNT !== ONE_ROUND;
/** Together they cost a third of a round, so CI leaves them to `test:release`. */
const SLOW_SEEDS = RUNS_ALL_EXPORTS ? [] : [1, 21, 32, 39];
const SEEDS = Array.from({ length: COUNT }, (_, index) => FIRST_SEED + index).filter(
  (seed) => !SLOW_SEEDS.includes(seed),
);
const OVER_PROCESSES = SEEDS.filter((_, index) => index % 50 === 0);

const folder = temporaryFolder();
const home = join(folder, 'home');
const paths = pathsOf(folder, { NETREEL_HOME: home });
const ignore = () => undefined;

afterEach(() => rmSync(paths.runs, { recursive: true, force: true }));

const record = (text) =>
  runAndRecord({ paths, notice: ignore }, readScenario('case.yaml', text), text, { result: ignore, notice: ignore });

const resultOf = ({ verdict, checks, measures, history }: Outcome) => ({ verdict, checks, measures, history });

/** The scenario without the lines of its steps, and with the engine that its API version implies. */
function meaningOf(text: string): unknown {
  const scenario = readScenario('case.yaml', text);
  const named = { ...scenario, lab: { ...scenario.lab, engine: storedEngine(scenario.lab) } };
  return JSON.parse(JSON.stringify(named, (key, value) => (key === 'line' ? undefined : value)));
}

/** A failure shows the scenario. */
async function withScenario(seed, test) {
  const text = JSON.stringify(runnableScenario(seed));
  await test(text).catch((error) => {
    throw new Error(`${error.stack}\n${text}`);
  });
}

it.each(PARTS)('the vocabulary has values for each key of a %s', (part) => {
  expect(keysOf(part).filter((key) => exampleWith(part, key) === undefined)).toEqual([]);
});

it.each(SEEDS)('seed %i ends with a verdict, finishes its steps, verifies, and has an export with its result', (seed) =>
  withScenario(seed, async (text) => {
    // A lab survives its own bugs, and reports them there.
    const bugs = jest.spyOn(process.stderr, 'write');
    const outcome = await record(text);
    const { run, checks, history } = outcome;
    expect(bugs).not.toHaveBeenCalled();
    expect(checks.filter(({ kind }) => kind === 'unfinished')).toEqual([]);
    const verified = await withRun(paths, {}, run, ignore, (journal) => verifyRun(journal, run));
    expect([verified.difference, verified.history]).toEqual([undefined, history]);
    const exported = await withRun(paths, {}, run, ignore, (journal) => exportScenario(journal, run, NEVER));
    expect(exported.warnings).toEqual([]);
    // Equal scenarios have equal results, so CI runs only some of the exports.
    expect(meaningOf(exported.text)).toEqual(meaningOf(text));
    if (RUNS_ALL_EXPORTS || seed % 10 === 0) expect(resultOf(await record(exported.text))).toEqual(resultOf(outcome));
  }),
);

/** A search counts the runs that reach a `sometimes`, and only a recorded run accounts for its packets. */
const IS_JUDGED_APART = /^sometimes |no-packet-without-reason/;

it.each(SEEDS.filter((seed) => RUNS_ALL_EXPORTS || seed % 5 === 0))(
  'seed %i has the same verdict in a search without further faults',
  (seed) =>
    withScenario(seed, async (text) => {
      const { checks } = await record(text);
      const { failures, undecided = [] } = runTrial(readScenario('case.yaml', text));
      const isFailed = failures.some(({ isUndecided }) => !isUndecided);
      const state = isFailed ? 'failed' : failures.length + undecided.length > 0 ? 'undecided' : 'passed';
      expect(state).toBe(conclusionOf(checks.filter(({ name }) => !IS_JUDGED_APART.test(name))).state);
    }),
);

describeWithServers('over processes', () => {
  it.each(OVER_PROCESSES)('seed %i has the history, the hits and the checks of one process', (seed) =>
    withScenario(seed, async (text) => {
      const file = join(folder, 'case.yaml');
      writeFileSync(file, text);
      const run = async (mode) => {
        const { history, checks, faults } = lastObject<Outcome>(
          await netreel(['run', file, '--json', '--mode', mode], { home }),
        );
        return { history, faults, checks: checks.map(({ name, held }) => [name, held]) };
      };
      expect(await run('processes')).toEqual(await run('embedded'));
    }),
  );
});
