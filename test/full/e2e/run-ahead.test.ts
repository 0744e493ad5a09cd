// A node that is busy alone executes many windows for one grant. Windows and bytes are those of an embedded run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryBus, memoryJournal } from '@netreel/runtime';
import { golden } from '../../support/cluster.js';
import { temporaryFolder } from '../../support/command.js';
import { Crash, type CrashPoint, crashingJournal } from './crash-points.js';
import { type InProcess, runInProcess } from './in-process.js';

/** A grant ends at an envelope, an answer, an order, a pause of the scenario, its bound, and the end of the run. */
const TEXT = `name: alone
hosts: 2
steps:
  - host1: docker run -d busybox sh -c 'while true; do sleep 0.002; echo tick; done'
  - wait: 700ms
  - host1: ping -c 3 -i 0.05 192.168.65.12
  - host2: ping -c 1 192.168.65.11
  - wait: 30ms
  - host1: docker run busybox sleep 10
    background: true
`;

const file = join(temporaryFolder(), 'alone.yaml');
let undisturbed: InProcess;
beforeAll(async () => {
  writeFileSync(file, TEXT);
  undisturbed = await run([]);
});

async function run(points: readonly CrashPoint[]): Promise<InProcess> {
  const [bus, journal] = [memoryBus(), memoryJournal()];
  const crashing = crashingJournal(journal, points);
  const result = await runInProcess(file, 'alone', {
    journal,
    busOf: () => bus,
    journalOf: (node) => (node === 'host1' ? crashing : journal),
    revives: (error) => error instanceof Crash,
  });
  const { history, commits, records } = await golden(file);
  expect(result).toMatchObject({ ending: 'done', history, commits, records, restarts: 0 });
  return result;
}

it('needs one round trip for several windows', () => {
  const { windows, grants } = undisturbed;
  expect(windows).toBeGreaterThan(5 * grants);
});

it.each(['before', 'after'] as const)('gives the same answers if it crashes %s appends', async (where) => {
  const { windows, grants } = undisturbed;
  const crashed = await run(Array.from({ length: 8 }, (_, index) => ({ commit: 50 * index + 5, where })));
  expect(crashed).toMatchObject({ windows, grants });
  expect(crashed.crashes).toBeGreaterThan(1);
});
