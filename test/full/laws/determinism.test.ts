// Law 3: the same inputs, the same bytes; whatever the time zone, the language, the compiler or the hash seeds around.

import { execFile } from 'node:child_process';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { readScenario, readScenarioFile } from '@netreel/scenario';
import { runEmbedded } from '@netreel/lab';
import { type CommandOptions, ROOT, SCENARIOS, TOUR, historyOf, scenarioNames,
  temporaryFolder } from '../../support/command.js';
import { IS_EXHAUSTIVE, sample } from '../../support/extent.js';

const files = [TOUR, ...scenarioNames().map((name) => join(SCENARIOS, name))];
const home = temporaryFolder();

const surroundings: readonly (readonly [string, Omit<CommandOptions, 'home'>])[] = [
  ['in another part of the world', { environment: { TZ: 'Asia/Kathmandu', LANG: 'tr_TR.UTF-8',
    LC_ALL: 'tr_TR.UTF-8' } }],
  ['without a compiler', { nodeFlags: ['--jitless'] }],
  ['with other hash seeds', { nodeFlags: ['--random-seed=5', '--hash-seed=7'] }],
  ['with a busy garbage collector', { nodeFlags: ['--gc-interval=100', '--stress-compaction'] }],
];

/** The last of the surroundings makes a run ten times dearer. */
const FOR_LAST = join(SCENARIOS, 'corrupt-flows.yaml');

/** In CI the last of the surroundings has one file, and the rest are dealt out to the others. */
function filesFor(turn: number): string[] {
  if (IS_EXHAUSTIVE) return files;
  const last = surroundings.length - 1;
  if (turn === last) return [FOR_LAST];
  return files.filter((file) => file !== FOR_LAST).filter((_file, place) => place % last === turn);
}

const usual = new Map<string, Promise<string>>();

/** The history that the command gives, never in a process that it is compared with. The tour has a new process. */
function usualHistory(file: string): Promise<string> {
  if (!usual.has(file)) usual.set(file, historyOf(file, { home, isCold: file === TOUR }));
  return usual.get(file)!;
}

/** Lives all files one after the other in one process. */
const ALL = `const { runScenario } = require(${JSON.stringify(join(ROOT, 'dist', 'library.js'))});
  (async () => {
    for (const file of process.argv.slice(1)) console.log((await runScenario(file)).history);
  })();`;

describe.each(surroundings)('%s', (where, { environment = {}, nodeFlags = [] }) => {
  const own = filesFor(surroundings.findIndex(([name]) => name === where));
  let histories: readonly string[];
  beforeAll(async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [...nodeFlags, '-e', ALL, ...own],
      { env: { ...process.env, ...environment, NETREEL_HOME: home } });
    histories = stdout.trimEnd().split('\n');
  });

  it.each(own.map((file, place) => [basename(file), place]))('%s leaves the same history', async (_name, place) => {
    expect(histories[place]).toBe(await usualHistory(own[place]!));
  });
});

describe.each(files.map((file) => [basename(file), file]))('%s', (_name, file) => {
  it('holds', async () => expect(await usualHistory(file)).toMatch(/^sha256:[0-9a-f]{64}$/));
});

describe.each(sample(files.map((file) => [basename(file), file]), ['tour.yaml']))('%s', (_name, file) => {
  it('leaves the same history a second time', async () => {
    expect(await historyOf(file, { home })).toBe(await usualHistory(file));
  });

  it('leaves the same history in a process that has lived others before', async () => {
    const { scenario } = readScenarioFile(file);
    for (let time = 0; time < 2; time++) {
      const { history } = await runEmbedded(scenario, 'again', undefined, () => undefined);
      expect(history).toBe(await usualHistory(file));
    }
  });

  it('leaves another history with another seed', async () => {
    const { scenario } = readScenarioFile(file);
    const lab = { ...scenario.lab, seed: scenario.lab.seed + 1 };
    const { history } = await runEmbedded({ ...scenario, lab }, 'other', undefined, () => undefined);
    expect(history).not.toBe(await usualHistory(file));
  });
});

it("iperf3's datagrams leave nothing in the data of a later run", async () => {
  const historyWith = async (options: string) => {
    const client = `iperf3 -c 192.168.65.11 -b 1M -l 1000 ${options}`;
    const steps = [{ host1: 'iperf3 -s -1', background: true }, { host2: client }];
    const scenario = readScenario('lab.yaml', JSON.stringify({ hosts: 2, steps }));
    return (await runEmbedded(scenario, 'run', undefined, () => undefined)).history;
  };
  const before = await historyWith('-t 1');
  await historyWith('-u -t 1');
  expect(before).toMatch(/^sha256:/);
  expect(await historyWith('-t 1')).toBe(before);
});
