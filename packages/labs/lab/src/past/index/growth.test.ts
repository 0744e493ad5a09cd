// What recording and indexing cost in labs of two sizes, in appends and bytes.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { APPEND_BYTES, Waymarks, memoryJournal } from '@netreel/runtime';
import { readScenario } from '@netreel/scenario';
import { type Commit, type HistoryRecord, type LabSpec, NEVER } from '@netreel/sim';
import { BufferedHistory } from '../../record/buffered-history.js';
import { newManifest } from '../../record/manifest.js';
import { Recorder } from '../../record/record.js';
import { Seeker } from '../seek.js';
import { RunIndex } from './run-index.js';

const folder = mkdtempSync(join(tmpdir(), 'netreel-growth-'));
afterAll(() => rmSync(folder, { recursive: true }));

const labOf = (hosts: number): LabSpec => readScenario('lab.yaml', `{ hosts: ${hosts}, steps: [wait: 1s] }`, 1).lab;

/** The nodes take turns, each with one message of `sizeBytes`. With `nameBytes`, each host first gets large tables. */
function* messages({ nodes }: LabSpec, turns: number, sizeBytes: number, nameBytes = 0): Generator<[Commit, number]> {
  const body = { type: 'NetworkLeaveSent', lamport: 1, network: 'x'.repeat(sizeBytes) };
  const added = { type: 'NetnsAdded', netns: 'n'.repeat(nameBytes) };
  for (let number = 1, at = 0; number <= turns; number++) {
    for (const [node, { name, kind }] of nodes.entries()) {
      const head = { sequence: number, at, causeNode: 0, causeSequence: 0 };
      const record: HistoryRecord =
        number === 1 && nameBytes > 0 && kind === 'host'
          ? { ...head, kind: 'event', body: added }
          : { ...head, kind: 'envelope', target: 0, arrivesAt: at + 1, body };
      yield [{ node: name, number, from: at, until: ++at, records: [record] }, node];
    }
  }
}

async function recorded(lab: LabSpec, turns: number, sizeBytes: number, nameBytes = 0) {
  const journal = memoryJournal();
  await journal.create(newManifest('r', { name: 'r', lab }, '', 'embedded', new Date(0)));
  const recorder = await Recorder.open(lab, 'r', journal);
  let rounds = 1;
  for (const [commit, node] of messages(lab, turns, sizeBytes, nameBytes)) {
    recorder.sink(commit, node);
    if (!recorder.isFull) continue;
    await recorder.flush();
    rounds++;
  }
  await recorder.flush();
  return { journal, rounds };
}

it.each([32, 64])('each of %i hosts has appends of the full size', async (hosts) => {
  const lab = labOf(hosts);
  expect((await recorded(lab, 5, APPEND_BYTES / 4)).rounds).toBe(2);
  const buffered = new BufferedHistory(lab);
  for (const [commit, node] of messages(lab, 5, APPEND_BYTES / 4)) buffered.sink(commit, node);
  expect(buffered.take().length).toBeLessThanOrEqual(2 * lab.nodes.length);
});

it('checkpoints of six times the size lie further apart, and segments between them keep their lines', async () => {
  const marksOf = async (hosts: number): Promise<number> => {
    const lab = labOf(hosts);
    const { journal } = await recorded(lab, Math.round(280 / lab.nodes.length), 4, 1_000_000);
    const seeker = new Seeker(journal, 'r', lab, new Waymarks(join(folder, `${hosts}`)), 60);
    const index = await RunIndex.open(seeker);
    const fields = new Set<string>();
    index.onRecord = ({ record }) => record.kind === 'envelope' && fields.add(Object.keys(record.body).join());
    await index.advance();
    expect([...fields]).toEqual(['type']);
    const segment = index.state.segments[2]!;
    const lines = await index.foldLines(segment, new Set(['message']));
    expect(lines).toHaveLength(segment.records);
    expect(lines[0]!.text).toContain('xxxx');
    await seeker.tablesAt(NEVER, [...lab.nodes.keys()]);
    const marks = seeker.marks.list().length;
    index.save();
    expect((await RunIndex.open(seeker)).state.records).toBe(index.state.records);
    return marks;
  };
  expect(await marksOf(12)).toBeLessThanOrEqual((await marksOf(2)) / 2);
});
