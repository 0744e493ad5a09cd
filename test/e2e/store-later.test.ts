// Nodes that are busy at the same time go on while the journal stores windows of which nothing leaves them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRun, runEmbedded, verifyRun } from '@netreel/lab';
import { type ControlMessage, controlCodec, historyCodec } from '@netreel/protocol';
import { type Bus, type Journal, type NodeWriter, memoryBus, memoryJournal } from '@netreel/runtime';
import { readScenarioFile } from '@netreel/scenario';
import { type Golden, golden } from './cluster.js';
import { temporaryFolder } from './command.js';
import { Crash, crashingJournal } from './crash-points.js';
import { runInProcess } from './in-process.js';

const TICKS = 'docker run -d busybox sh -c \'while true; do sleep 0.001; echo tick; done\'';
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
const overriding = <T extends object>(original: T, methods: Partial<T>): T => new Proxy(original, {
  get(_target, name) {
    const value = methods[name as keyof T] ?? original[name as keyof T];
    return typeof value === 'function' ? value.bind(original) : value;
  },
});

it('reports a window before it is stored, but sends envelopes and answers only after', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const stored = new Map<string, { commits: number; sequence: number }>();
  const seen = { early: 0, envelopes: 0, answers: 0 };
  const slow = (node: string, writer: NodeWriter): NodeWriter => overriding(writer, {
    async append(commits) {
      await new Promise(setImmediate);
      const result = await writer.append(commits);
      const decoded = historyCodec.decodeCommit(commits.at(-1)!.bytes);
      if (!decoded.ok) throw new Error(decoded.flaw);
      const { number, records } = decoded.commit;
      stored.set(node, { commits: number, sequence: records.at(-1)!.sequence });
      return result;
    } });
  const journalOf = (node: string): Journal =>
    overriding(journal, { writer: async (run) => slow(node, await journal.writer(run, node)) });
  const watched = (node: string): Bus => overriding(bus, {
    publish(subject, bytes) {
      const mustBeStored = (kind: keyof typeof seen, records: readonly { sequence: number }[]): void => {
        seen[kind] += records.length;
        for (const { sequence } of records) expect(stored.get(node)!.sequence).toBeGreaterThanOrEqual(sequence);
      };
      if (subject.includes('.node.')) {
        const decoded = historyCodec.decodeEnvelopes(bytes);
        if (decoded.ok) mustBeStored('envelopes', decoded.batch.envelopes);
      } else {
        const decoded = controlCodec.decodeRecord(bytes);
        const message = (decoded.ok ? decoded.record : {}) as ControlMessage;
        if (message.type === 'Done') mustBeStored('answers', message.answers as { sequence: number }[]);
        if (message.type === 'Done' && message.commits > (stored.get(node)?.commits ?? 0)) seen.early++;
      }
      bus.publish(subject, bytes);
    } });
  const { history, commits } = expected;
  expect(await runInProcess(file, 'busy', { journal, journalOf, busOf: watched }))
    .toMatchObject({ history, commits });
  expect(Math.min(seen.envelopes, seen.answers)).toBeGreaterThan(0);
  expect(seen.early).toBeGreaterThan(commits[0]! / 2);
});

it('a node that dies with windows that it has not stored executes them again', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const { history, commits, records } = expected;
  const points = [0.2, 0.5, 0.9, 1]
    .map((share) => ({ commit: Math.floor(share * commits[0]!), where: 'before' as const }));
  const crashing = crashingJournal(journal, points);
  expect(await runInProcess(file, 'busy', { journal, busOf: () => bus, revives: (error) => error instanceof Crash,
    journalOf: (node) => (node === 'host1' ? crashing : journal) }))
    .toMatchObject({ history, commits, records, crashes: points.length, restarts: 0 });
});

it('a run is re-executed from its inputs if the conductor dies with that node', async () => {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const { history, commits } = expected;
  // host2 then has windows that host1 lacks.
  const crashing = crashingJournal(journal, [{ commit: Math.floor(commits[0]! / 2), where: 'before' }]);
  expect(await runInProcess(file, 'busy', { journal, busOf: () => bus, revives: (error) => error instanceof Crash,
    journalOf: (node) => (node === 'host1' ? crashing : journal), crashesConductor: true }))
    .toMatchObject({ history, commits, crashes: 1, restarts: 1 });
});

it('verify accepts an unfinished run in which one node lacks its last windows', async () => {
  const [journal, cut] = [memoryJournal(), memoryJournal()];
  const { scenario, text } = readScenarioFile(file);
  const manifest = await createRun(journal, scenario, text, 'processes', new Date());
  const { run } = manifest;
  await runEmbedded(scenario, run, journal, () => undefined);
  await cut.create(manifest);
  for (const node of await journal.nodes(run)) {
    const all = [];
    for await (const commit of journal.read(run, node)) all.push(commit);
    await (await cut.writer(run, node)).append(node === 'host1' ? all.slice(0, -10) : all);
  }
  expect(await verifyRun(cut, run)).toMatchObject({ difference: undefined });
  await cut.finish(run, {});
  expect((await verifyRun(cut, run)).difference).toMatchObject({ node: 'host1', recorded: '' });
});
