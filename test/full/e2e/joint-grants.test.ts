// A few nodes that are busy at the same time get one grant for many windows, and plan them among themselves. Windows
// and bytes are those of an embedded run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeMaker } from '@netreel/host';
import { controlCodec, historyCodec } from '@netreel/protocol';
import { type Bus, Conductor, type Journal, lossyBus, memoryBus, memoryJournal, runNodes } from '@netreel/runtime';
import { createRun, runEmbedded } from '@netreel/lab';
import { readScenarioFile } from '@netreel/scenario';
import { ScenarioOperator } from '@netreel/world';
import { type Golden, golden } from '../../support/cluster.js';
import { temporaryFolder } from '../../support/command.js';
import { Crash, type CrashPoint, crashingJournal } from './crash-points.js';
import { type InProcess, type Surroundings, runInProcess } from './in-process.js';

const ticks = (seconds: number): string =>
  `docker run -d busybox sh -c 'while true; do sleep ${seconds}; echo tick; done'`;
const pings = (host: number): string => `docker run -d busybox ping -i 0.0017 192.168.65.1${host}`;

/** Members come and go, send to each other and to a node outside, and answer the scenario. */
const TEXT = `name: joint
hosts: 4
think-time: 20ms
steps:
  - together: [host1: "${ticks(0.0007)}", host2: "${pings(1)}", host3: "${ticks(0.0031)}"]
  - wait: 80ms
  - host1: ping -c 3 -i 0.02 192.168.65.14
  - wait: 40ms
`;

const file = join(temporaryFolder(), 'joint.yaml');
let expected: Golden;
let windows: number;
let undisturbed: InProcess;
beforeAll(async () => {
  writeFileSync(file, TEXT);
  expected = await golden(file);
  ({ windows } = await runEmbedded(readScenarioFile(file).scenario, 'joint', undefined, () => undefined));
  undisturbed = await run();
});

async function run(more: (bus: Bus, journal: Journal) => Partial<Surroundings> = () => ({})): Promise<InProcess> {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const result = await runInProcess(file, 'joint', {
    journal,
    busOf: () => bus,
    revives: (error) => error instanceof Crash,
    ...more(bus, journal),
  });
  expect(result).toMatchObject({ ending: 'done', history: expected.history, commits: expected.commits });
  return result;
}

/** host1 and host2 crash at `count` places each. */
function crashing(journal: Journal, count: number, where: CrashPoint['where']): Partial<Surroundings> {
  const journals = new Map(
    ['host1', 'host2'].map((node, index) => [
      node,
      crashingJournal(
        journal,
        Array.from({ length: count }, (_, place) => ({
          commit: Math.floor((expected.commits[index]! * (place + 0.7)) / count),
          where,
        })),
      ),
    ]),
  );
  return { journalOf: (node) => journals.get(node) ?? journal };
}

const lossy = (bus: Bus): Partial<Surroundings> => {
  let seed = 0;
  return { busOf: () => lossyBus(bus, { seed: ++seed, dropPercent: 3, duplicatePercent: 5, delayPercent: 3 }) };
};

it('need one round trip to the conductor for many windows', () => {
  expect(undisturbed).toMatchObject({ windows, records: expected.records, repairs: 0 });
  expect(windows).toBeGreaterThan(10 * undisturbed.grants);
});

it('serve nodes that share a process', async () => {
  expect(
    await run(() => ({
      groups: [
        ['host1', 'host2'],
        ['host3', 'host4', 'overlay', 'router'],
      ],
    })),
  ).toMatchObject({ windows });
});

it('are the same on a bus that loses, repeats and delays', async () => {
  const { grants } = undisturbed;
  expect(await run(lossy)).toMatchObject({ windows, grants, records: expected.records, restarts: 0 });
});

it.each(['before', 'after'] as const)('are replayed by members that crash %s appends', async (where) => {
  const { grants } = undisturbed;
  const result = await run((_, journal) => crashing(journal, 7, where));
  expect(result).toMatchObject({ windows, grants, records: expected.records, restarts: 0 });
  expect(result.crashes).toBeGreaterThan(7);
});

it('survive crashes and losses together', async () => {
  expect(await run((bus, journal) => ({ ...lossy(bus), ...crashing(journal, 4, 'after') }))).toMatchObject({
    windows,
    records: expected.records,
    restarts: 0,
  });
});

it.each(['before', 'after'] as const)(
  'are taken up by a conductor whose predecessor died %s an append',
  async (where) => {
    const { crashes } = await run((_, journal) => ({ ...crashing(journal, 3, where), crashesConductor: true }));
    expect(crashes).toBeGreaterThan(2);
  },
);

it('leave the conductor to name the member that is gone, and not those that wait for it', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const { scenario, text } = readScenarioFile(file);
  const { lab } = scenario;
  const { run: name } = await createRun(journal, scenario, text, 'processes', new Date());
  const dying = crashingJournal(journal, [{ commit: Math.floor(expected.commits[1]! / 2), where: 'before' }]);
  const agents = lab.nodes.map(({ name: node }) => {
    const maker = new NodeMaker();
    return runNodes({
      run: name,
      lab,
      nodes: [node],
      bus,
      codec: historyCodec,
      journal: node === 'host2' ? dying : journal,
      factory: { become: (machine) => maker.become(machine), release: (envelope) => maker.release(envelope) },
    }).catch((error: unknown) => error);
  });
  const conductor: Conductor = new Conductor({
    run: name,
    lab,
    bus,
    codec: controlCodec,
    onWait: (wait) => {
      if (/^no answer from host2 on [^,]+$/.test(wait?.reason ?? '')) conductor.abandon();
    },
  });
  await expect(
    conductor.runToEnd(
      () => new ScenarioOperator(scenario),
      journal,
      () => undefined,
    ),
  ).rejects.toThrow('abandoned');
  await conductor.stop('the test is over');
  expect((await Promise.all(agents)).filter((end) => end instanceof Crash)).toHaveLength(1);
});
