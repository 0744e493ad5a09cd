// A node that crashes at any append, before or after it, comes back and goes on. The history is the same, and nothing
// is stored twice.

import { lossyBus, memoryBus, memoryJournal } from '@netreel/runtime';
import { join } from 'node:path';
import { SCENARIOS, TOUR } from '../../support/command.js';
import { golden } from '../../support/cluster.js';
import { sample } from '../../support/extent.js';
import { Crash, type CrashPoint, crashingJournal } from './crash-points.js';
import { type InProcess, runInProcess } from './in-process.js';

const ROUGH = join(SCENARIOS, 'rough-overlay.yaml');

async function liveWith(file: string, node: string, points: readonly CrashPoint[], lossy = false): Promise<InProcess> {
  const bus = memoryBus();
  const journal = memoryJournal();
  const crashing = crashingJournal(journal, points);
  let participants = 0;
  return runInProcess(file, 'crash', {
    journal,
    busOf: () => (lossy ? lossyBus(bus, { seed: ++participants, dropPercent: 5, duplicatePercent: 5,
      delayPercent: 5 }) : bus),
    journalOf: (name) => (name === node ? crashing : journal),
    revives: (error) => error instanceof Crash,
  });
}

describe.each([['host1', ['before', 'after']], ['overlay', ['after']], ['router', ['before']]])('%s', (node, inCi) => {
  it.each(sample(['before', 'after'] as const, inCi))('crashes %s appends all through a run', async (where) => {
    const { history, commits } = await golden(ROUGH);
    const count = commits[['host1', 'host2', 'host3', 'overlay', 'router'].indexOf(node)]!;
    // Every append of the router, which has few; a spread over those of the others.
    const step = Math.max(1, Math.floor(count / 12));
    const points = Array.from({ length: Math.ceil(count / step) }, (_, place) => ({ commit: 1 + place * step, where }));
    expect(await liveWith(ROUGH, node, points))
      .toMatchObject({ ending: 'done', history, commits, crashes: points.length, restarts: 0 });
  });
});

it('a node that crashes again and again, on a bus that loses messages, gets there', async () => {
  const expected = await golden(TOUR);
  const points = Array.from({ length: 40 }, (_, place): CrashPoint =>
    ({ commit: 3 + place * 4, where: place % 2 === 0 ? 'before' : 'after' }));
  const lived = await liveWith(TOUR, 'host1', points, true);
  expect(lived).toMatchObject({ ending: 'done', history: expected.history, commits: expected.commits, restarts: 0 });
  expect(lived.crashes).toBeGreaterThan(20);
});
