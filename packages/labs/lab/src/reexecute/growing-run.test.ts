// Readers of a live lab over processes, whose nodes go on appending between any two reads.

import { type Journal, type StoredCommit, copyRun, memoryJournal, recordedWindows } from '@netreel/runtime';
import { readScenario } from '@netreel/scenario';
import { NEVER } from '@netreel/sim';
import { forkMoment, forkedOperator, sharedPast } from '../fork/fork.js';
import { runEmbedded, simulate } from '../record/embedded.js';
import { newManifest } from '../record/manifest.js';
import { GrowingPlan } from './growing-plan.js';
import { type ReplayPlan, readReplayPlan } from './recorded-inputs.js';
import { Reexecution } from './reexecution.js';
import { verifyRun } from './verify.js';

const RUN = 'team';
const steps = Array.from({ length: 12 }, (_, turn) => ({ [`host${(turn % 2) + 1}`]: 'ping -c 1 192.168.65.11' }));
const scenario = readScenario(RUN, JSON.stringify({ hosts: 2, coordinator: false, steps }), 1);
const lab = { ...scenario.lab, isLive: true };
const manifest = newManifest(RUN, { name: RUN, lab }, '', 'processes', new Date(0));
const commits: (readonly [node: string, StoredCommit])[] = [];

beforeAll(async () => {
  const journal = memoryJournal();
  await journal.create(manifest);
  await runEmbedded({ ...scenario, lab }, RUN, journal, () => undefined);
  for await (const window of recordedWindows(journal, RUN, lab)) {
    for (const { commit, stored } of window) commits.push([commit.node, stored]);
  }
});

/** Has the first `count` commits, and gets `more` each time that a reader comes to the end of a node's history. */
async function growing(count: number, more: number): Promise<Journal> {
  const journal = memoryJournal();
  await journal.create(manifest);
  const rest = [...commits];
  const store = async (next: number): Promise<void> => {
    for (const [node, stored] of rest.splice(0, next)) await (await journal.writer(RUN, node)).append([stored]);
  };
  await store(count);
  const read = journal.read.bind(journal);
  journal.read = async function* (...words) {
    yield* read(...words);
    await store(more);
  };
  return journal;
}

async function forkAtEnd(journal: Journal, plan: ReplayPlan): Promise<void> {
  const fork = { from: RUN, at: await forkMoment(journal, plan, 'end'), add: [], alone: true };
  const { operator } = forkedOperator(plan, [fork], () => undefined);
  await simulate(lab, operator, 'fork', undefined, sharedPast(plan, fork));
}

/** The pings of host2 are answered by host1, so each node's history depends on the other's. */
const READERS: Record<string, (journal: Journal) => Promise<unknown>> = {
  'fork': async (journal) => forkAtEnd(journal, await readReplayPlan(journal, RUN)),
  "a console's fork": async (journal) => {
    const growingPlan = await GrowingPlan.open(journal, RUN);
    await growingPlan.settle();
    await forkAtEnd(journal, growingPlan.plan);
  },
  'a re-execution': async (journal) => void new Reexecution(await readReplayPlan(journal, RUN)).runUntil(NEVER),
  'verify': async (journal) => (await verifyRun(journal, RUN)).difference,
  'export': async (journal) => {
    const copy = memoryJournal();
    await copyRun(journal, copy, RUN);
    return (await verifyRun(copy, RUN)).difference;
  },
};

it.each(Object.keys(READERS))('%s finds no difference in a run that grows while it is read', async (reader) => {
  expect(await READERS[reader]!(await growing(8, 2))).toBeUndefined();
  expect(await READERS[reader]!(await growing(10, 7))).toBeUndefined();
});

it('a reader that stops early ends the reading of each history', async () => {
  const journal = await growing(commits.length, 0);
  const read = journal.read.bind(journal);
  const open = new Set<string>();
  journal.read = async function* (run, node, options) {
    open.add(node);
    try {
      yield* read(run, node, options);
    } finally {
      open.delete(node);
    }
  };
  const windows = recordedWindows(journal, RUN, lab);
  await windows.next();
  expect(open).toContain('host2');
  await windows.return(undefined);
  expect([...open]).toEqual([]);
});
