// A run that goes on differently from a moment on, and where two runs part.

import { fileJournal } from '@netreel/runtime';
import { type HistoryRecord, SECOND } from '@netreel/sim';
import { type RecordedRun, readRun, type Outcome, verifyRun } from '@netreel/lab';
import { type Printed, TestHome } from '../../testing.js';
import { diffCommand } from './diff.js';
import { type ForkOptions, forkCommand } from './fork.js';

const home = new TestHome('fork');
afterAll(() => home.close());
const { journal } = home;

const TEXT = `name: fork
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker run -d --name web busybox sleep 1000
  - fault: { loss: 50%, id: lossy }
  - host1: ping -c 20 -W 1 192.168.65.12
  - host1: docker stop -t 0 web
`;

let run: string;
beforeAll(async () => { run = await home.record(TEXT); });

async function forked(options: ForkOptions, of = run): Promise<RecordedRun> {
  const { text } = await home.run((context) => forkCommand(context, of, { ...options, json: true }));
  const other = fileJournal(home.paths.runs);
  const recorded = await readRun(other, (JSON.parse(text) as Outcome).run);
  await other.close();
  return recorded;
}

const recordsOf = ({ histories }: RecordedRun): HistoryRecord[] =>
  histories.flat().flatMap((commit) => commit.records);
const typesFrom = (recorded: RecordedRun, at: number): Set<string> =>
  new Set(recordsOf(recorded).filter((record) => record.at >= at).map((record) => record.body.type));
const linesOf = (recorded: RecordedRun): string[] => recordsOf(recorded)
  .map((record) => (record.body as { line?: string }).line).filter((line) => line !== undefined);

describe('a fork', () => {
  it('with another seed shares the past, loses other packets, and lives again as it was recorded', async () => {
    const at = 5 * SECOND;
    const original = await readRun(journal, run);
    const fork = await forked({ at: '5s', seed: 99 });
    const before = (recorded: RecordedRun): unknown => recorded.histories
      .map((commits) => commits.filter((commit) => commit.until <= at));
    expect(before(fork)).toEqual(before(original));
    expect(typesFrom(fork, at)).toContain('SeedChanged');
    const sent = (recorded: RecordedRun): number[] => recordsOf(recorded)
      .filter((record) => record.at > at && record.body.type === 'FrameCrossed').map((record) => record.at);
    expect(sent(fork)).not.toEqual(sent(original));
    expect((await verifyRun(journal, fork.manifest.run)).difference).toBeUndefined();
    expect(fork.manifest.forks).toEqual([{ from: run, at, add: [], alone: false, seed: 99 }]);
  });

  it('with the same seed again is no other run, but for being told so', async () => {
    const original = await readRun(journal, run);
    const fork = await forked({ at: '5s', seed: original.manifest.seed });
    const bodies = (recorded: RecordedRun): string[] => recordsOf(recorded)
      .filter((record) => record.body.type !== 'SeedChanged').map((record) => `${record.at} ${record.body.type}`);
    expect(bodies(fork)).toEqual(bodies(original));
  });

  it('takes added steps, and then the rest of the scenario', async () => {
    const fork = await forked({ at: '3.5s', add: ['lift: [lossy]', 'host2: docker run -d --name late busybox'] });
    expect(linesOf(fork)).toEqual(expect.arrayContaining(['docker run -d --name late busybox',
      'docker stop -t 0 web']));
    expect(typesFrom(fork, 3.5 * SECOND)).toContain('FaultRemoved');
    expect((await verifyRun(journal, fork.manifest.run)).difference).toBeUndefined();
  });

  it('may leave the rest out', async () => {
    const fork = await forked({ at: '3.5s', add: ['host2: hostname'], alone: true });
    expect(linesOf(fork)).toContain('hostname');
    expect(linesOf(fork)).not.toContain('docker stop -t 0 web');
    expect((await verifyRun(journal, fork.manifest.run)).difference).toBeUndefined();
  });

  it('can be forked again', async () => {
    const first = await forked({ at: '3.5s', add: ['host2: hostname'] });
    const second = await forked({ at: '6s', seed: 5 }, first.manifest.run);
    expect(second.manifest.forks).toHaveLength(2);
    expect(linesOf(second)).toContain('hostname');
    expect((await verifyRun(journal, second.manifest.run)).difference).toBeUndefined();
    const { text } = await home.run((context) => diffCommand(context, first.manifest.run, second.manifest.run, {}));
    expect(text).toMatch(/ diverge at 6\.000000s on host1/);
  });

  it('has what happened beside the steps once, whenever it is made, and knows what steps saved', async () => {
    const busy = await home.record(`name: busy
hosts: 2
steps:
  - { host1: docker run -d busybox sleep 1000, save: box }
  - wait: 10s
meanwhile:
  - { at: 2s, fault: { loss: 50%, for: 3s } }
  - { at: 4s, host2: docker run -d --name late busybox sleep 1000 }
  - { at: 6s, fault: { partition: [[host1], [host2]], id: cut } }
  - { at: 8s, lift: [cut] }
`);
    const faults = (recorded: RecordedRun): string[] => recordsOf(recorded)
      .filter(({ kind, body }) => kind === 'input' && body.type.startsWith('Fault')).map(({ body }) => body.type);
    const late = (recorded: RecordedRun): string[] => linesOf(recorded).filter((line) => line.includes('late'));
    const original = await readRun(journal, busy);
    for (const at of ['1s', '2.5s', '4s', '5s', '7s', '9s']) {
      const fork = await forked({ at, add: ['host1: docker stop -t 0 ${box}'] }, busy);
      expect(faults(fork)).toEqual(faults(original));
      expect(late(fork)).toEqual(late(original));
      expect(linesOf(fork).some((line) => /^docker stop -t 0 [0-9a-f]{64}$/.test(line))).toBe(true);
      expect((await verifyRun(journal, fork.manifest.run)).difference).toBeUndefined();
    }
  });

  it.each<[string, ForkOptions, RegExp]>([
    ['without a difference', { at: '2s' }, /would equal the original/],
    ['at a moment that the run did not see', { at: '9h', seed: 1 }, /a fork needs a moment within the run/],
    ['with words that are no step', { at: '2s', add: ['dance'] }, /expected a step of a scenario/],
    ['with a step on a host that is not there', { at: '2s', add: ['host9: ps'] }, /no host "host9"/],
  ])('%s is a mistake', async (_what, options, message) => {
    await expect(home.run((context) => forkCommand(context, run, options))).rejects.toThrow(message);
  });
});

describe('diff', () => {
  const diff = (a: string, b: string): Promise<Printed> => home.run((context) => diffCommand(context, a, b, {}));

  it('of a run and itself is none', async () => {
    const { history } = await readRun(journal, run);
    expect(await diff(run, run)).toEqual({ text: `✓ equal: ${history}\n`, status: 0 });
  });

  it('names the earliest place, what each run has there and why, and each node\'s own', async () => {
    const fork = await forked({ at: '4.25s', add: ['host2: docker run -d --name late busybox'] });
    const { text, status } = await diff(run, fork.manifest.run);
    expect(status).toBe(1);
    const lines = text.trimEnd().split('\n');
    expect(lines[0]).toBe(`✗ ${run} and ${fork.manifest.run} diverge at 4.250000s on host2`);
    expect(text).toMatch(new RegExp(`${run}\n {2}has nothing there`));
    expect(text).toMatch(/ {2}4\.250000s host2\/\d+ \$ docker run -d --name late busybox \(POST \S+\)/);
    expect(text).toMatch(/ {2}it causes \d+ records: host2 \(\d+, from 4\.250000s\)/);
    expect(text).toMatch(/node by node:\n {2}host1 +(equal|differs)/);
    expect(text).toMatch(/\n {2}host2 +differs at 4\.250000s, record \d+/);
  });
});
