// Nodes that are busy at the same time go on while the journal stores windows of which nothing leaves them.

import { appendFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createRun, runEmbedded, verifyRun } from '@netreel/lab';
import { type ControlMessage, controlCodec, historyCodec } from '@netreel/protocol';
import {
  type Bus,
  type Journal,
  type NodeWriter,
  type RunManifest,
  type StoredCommit,
  memoryBus,
  memoryJournal,
  reelFile,
} from '@netreel/runtime';
import { readScenarioFile } from '@netreel/scenario';
import { type Golden, golden } from '../../support/cluster.js';
import { netreel, temporaryFolder } from '../../support/command.js';
import { Crash, crashingJournal } from './crash-points.js';
import { runInProcess } from './in-process.js';

const TICKS = "docker run -d busybox sh -c 'while true; do sleep 0.001; echo tick; done'";
const TEXT = `name: busy
hosts: 2
steps:
  - together: [host1: "${TICKS}", host2: "${TICKS}"]
  - wait: 300ms
  - host2: ping -c 3 -i 0.02 192.168.65.11
  - wait: 40ms
`;

const file = join(temporaryFolder(), 'busy.yaml');
let expected: Golden;
beforeAll(async () => {
  writeFileSync(file, TEXT);
  expected = await golden(file);
});

/** `original`, with some methods replaced. */
const overriding = <T extends object>(original: T, methods: Partial<T>): T =>
  new Proxy(original, {
    get(_target, name) {
      const value = methods[name as keyof T] ?? original[name as keyof T];
      return typeof value === 'function' ? value.bind(original) : value;
    },
  });

it('reports a window before it is stored, but sends envelopes and answers only after', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const stored = new Map<string, { commits: number; sequence: number }>();
  const seen = { early: 0, envelopes: 0, answers: 0 };
  const slow = (node: string, writer: NodeWriter): NodeWriter =>
    overriding(writer, {
      async append(commits) {
        await new Promise(setImmediate);
        const result = await writer.append(commits);
        const decoded = historyCodec.decodeCommit(commits.at(-1)!.bytes);
        if (!decoded.ok) throw new Error(decoded.flaw);
        const { number, records } = decoded.commit;
        stored.set(node, { commits: number, sequence: records.at(-1)!.sequence });
        return result;
      },
    });
  const journalOf = (node: string): Journal =>
    overriding(journal, { writer: async (run) => slow(node, await journal.writer(run, node)) });
  const watched = (node: string): Bus =>
    overriding(bus, {
      publish(subject, bytes) {
        const mustBeStored = (kind: keyof typeof seen, records: readonly { sequence: number }[]): void => {
          seen[kind] += records.length;
          for (const { sequence } of records) expect(stored.get(node)!.sequence).toBeGreaterThanOrEqual(sequence);
        };
        if (subject.includes('.node.') && !subject.endsWith('.windows')) {
          const decoded = historyCodec.decodeEnvelopes(bytes);
          if (decoded.ok) mustBeStored('envelopes', decoded.batch.envelopes);
        } else {
          const decoded = controlCodec.decodeRecord(bytes);
          const message = (decoded.ok ? decoded.record : {}) as ControlMessage;
          if (message.type === 'Done') mustBeStored('answers', message.answers as { sequence: number }[]);
          const isReport = message.type === 'Done' || message.type === 'WindowEnded';
          if (isReport && message.commits > (stored.get(node)?.commits ?? 0)) seen.early++;
        }
        bus.publish(subject, bytes);
      },
    });
  const { history, commits } = expected;
  expect(await runInProcess(file, 'busy', { journal, journalOf, busOf: watched })).toMatchObject({ history, commits });
  expect(Math.min(seen.envelopes, seen.answers)).toBeGreaterThan(0);
  expect(seen.early).toBeGreaterThan(commits[0]! / 2);
});

it('a node that dies with windows that it has not stored executes them again', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const { history, commits, records } = expected;
  const points = [0.2, 0.5, 0.9, 1].map((share) => ({
    commit: Math.floor(share * commits[0]!),
    where: 'before' as const,
  }));
  const crashing = crashingJournal(journal, points);
  expect(
    await runInProcess(file, 'busy', {
      journal,
      busOf: () => bus,
      revives: (error) => error instanceof Crash,
      journalOf: (node) => (node === 'host1' ? crashing : journal),
    }),
  ).toMatchObject({ history, commits, records, crashes: points.length, restarts: 0 });
});

it('a run is re-executed from its inputs if the conductor dies with that node', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const { history, commits } = expected;
  // host2 then has windows that host1 lacks.
  const crashing = crashingJournal(journal, [{ commit: Math.floor(commits[0]! / 2), where: 'before' }]);
  expect(
    await runInProcess(file, 'busy', {
      journal,
      busOf: () => bus,
      revives: (error) => error instanceof Crash,
      journalOf: (node) => (node === 'host1' ? crashing : journal),
      crashesConductor: true,
    }),
  ).toMatchObject({ history, commits, crashes: 1, restarts: 1 });
});

describe('verify of an unfinished run', () => {
  const journal = memoryJournal();
  const commitsOf = new Map<string, StoredCommit[]>();
  let manifest: RunManifest;
  beforeAll(async () => {
    const { scenario, text } = readScenarioFile(file);
    manifest = await createRun(journal, scenario, text, 'processes', new Date());
    await runEmbedded(scenario, manifest.run, journal, () => undefined);
    for (const node of await journal.nodes(manifest.run)) {
      commitsOf.set(node, []);
      for await (const commit of journal.read(manifest.run, node)) commitsOf.get(node)!.push(commit);
    }
  });

  /** The run before `until`, without the last `lost` commits of host1. */
  async function cutCopy(lost: number, until = Infinity, cut = memoryJournal()): Promise<Journal> {
    await cut.create(manifest);
    for (const [node, all] of commitsOf) {
      const kept = all.filter(({ from }) => from < until);
      await (await cut.writer(manifest.run, node)).append(node === 'host1' ? kept.slice(0, -lost) : kept);
    }
    return cut;
  }

  /** The places of host1's commits that hold an envelope. */
  const sending = (): number[] =>
    commitsOf.get('host1')!.flatMap(({ bytes }, place) => {
      const decoded = historyCodec.decodeCommit(bytes);
      return decoded.ok && decoded.commit.records.some(({ kind }) => kind === 'envelope') ? [place] : [];
    });
  const sinceLastEnvelope = (): number => commitsOf.get('host1')!.length - sending().at(-1)!;

  it('accepts that one node lacks its last windows, and names them', async () => {
    const { run } = manifest;
    const cut = await cutCopy(10);
    expect(await verifyRun(cut, run)).toMatchObject({
      difference: undefined,
      isTruncated: false,
      missing: [{ node: 'host1', commits: 10, from: commitsOf.get('host1')!.at(-10)!.from }],
    });
    await cut.finish(run, {});
    expect((await verifyRun(cut, run)).difference).toMatchObject({ node: 'host1', recorded: '' });
  });

  it('accepts no more commits than an agent leaves unstored', async () => {
    // Until the ping, host1 has only ticked for a long time.
    const ping = sending().find((place, index, all) => place - (all[index - 1] ?? 0) > 150)!;
    const { from } = commitsOf.get('host1')![ping - 5]!;
    expect(await verifyRun(await cutCopy(128, from), manifest.run)).toMatchObject({ difference: undefined });
    expect(await verifyRun(await cutCopy(130, from), manifest.run)).toMatchObject({
      difference: { node: 'host1', recorded: '' },
      isTruncated: true,
    });
  });

  it('accepts no missing commit whose envelope has left the node', async () => {
    const path = join(dirname(file), 'truncated.reel');
    await (await cutCopy(sinceLastEnvelope(), Infinity, reelFile(path))).close();
    expect(await netreel(['verify', path, '--anyway'], { home: dirname(file) })).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('the history of host1 is cut short by more than a crash can lose'),
    });
  });

  it('ends without a difference where a run is still being recorded', async () => {
    const cut = await cutCopy(sinceLastEnvelope());
    let looks = 0;
    const growing = overriding(cut, {
      last: (run, node) => (node === 'host1' && ++looks > 1 ? journal : cut).last(run, node),
    });
    expect(await verifyRun(growing, manifest.run)).toMatchObject({ difference: undefined, isTruncated: false });
  });

  it('fails a run without a record', async () => {
    const path = join(dirname(file), 'empty.reel');
    await (await cutCopy(1, 0, reelFile(path))).close();
    const verify = (...words: string[]) => netreel(['verify', path, '--anyway', ...words], { home: dirname(file) });
    expect(await verify()).toMatchObject({ status: 1, stdout: expect.stringMatching(/^✗ .*nothing to verify/) });
    expect(JSON.parse((await verify('--json')).stdout)).toMatchObject({ equal: false, records: 0 });
  });

  it('tells once of a torn file', async () => {
    const path = join(dirname(file), 'torn.reel');
    await (await cutCopy(10, Infinity, reelFile(path))).close();
    appendFileSync(path, Buffer.from([1, 2, 3]));
    const { status, stderr } = await netreel(['verify', path, '--anyway'], { home: dirname(file) });
    expect([status, stderr.match(/never finished/g)?.length]).toEqual([0, 1]);
    expect(stderr).toMatch(/host1 lacks 10 commits from \S+ on, which a crash can lose; not compared/);
  });
});
