// A lab continued by a build that plays it differently. A history whose manifest has another seed or latency
// than it was recorded with stands for that of such a build.

import { join } from 'node:path';
import { hostInputs } from '@netreel/host/records';
import {
  historyIn,
  manifestOf,
  newManifest,
  playContinuation,
  simulate,
  storeContinuation,
  verifyRun,
} from '@netreel/lab';
import {
  type Journal,
  type RunningServer,
  CALLS_OF_A_LIFE,
  isPrepared,
  redisJournal,
  startServer,
} from '@netreel/runtime';
import { readScenario } from '@netreel/scenario';
import { type LabSpec, SECOND, recordOf } from '@netreel/sim';
import { RecordedOperator, STEP_CALLS_FROM, ScenarioOperator, sideBySide } from '@netreel/world';
import { TestHome } from '../../testing.js';
import { continueCommand } from './cluster-continue.js';
import type { PrepareOptions } from './cluster-prepare.js';

const home = new TestHome('continue');
let server: RunningServer;
let journal: Journal;
beforeAll(async () => {
  const started = await startServer('redis', { dataDir: join(home.folder, 'server'), fsync: 'always' });
  if (!started.ok) throw new Error(started.message);
  server = started.server;
  journal = redisJournal(server.url);
});
afterAll(async () => {
  await journal.close();
  await server.stop();
  await home.close();
});

const FILE = `hosts: 2
coordinator: false
steps:
  - host1: docker swarm init
  - { host1: docker swarm join-token -q worker, save: token }
  - host2: docker swarm join --token \${token} 192.168.65.11:2377
  - host1: docker service create -d --name web --constraint node.role==worker nginx
  - host1: docker service scale -d web=2
  - host1: docker run -d --name box -v data:/data busybox sleep 1d
  - host1: docker exec box sh -c 'hostname > /data/name'
  - wait: 2s
  - host2: docker ps -q
`;
const SMALL = 'hosts: 1\nsteps:\n  - host1: docker run -d --name box busybox sleep 1d\n';

/** `before`: what the earlier build did differently. */
async function recordLab(run: string, file: string, before = (lab: LabSpec): LabSpec => lab): Promise<void> {
  const scenario = readScenario(run, file, 1);
  const lab = { ...scenario.lab, isLive: true };
  const live = { pace: '1x', playsSteps: true, formsSwarm: false, historyBytesMax: 1e9 } as const;
  await journal.create({ ...newManifest(run, { name: run, lab }, file, 'processes', new Date(0)), live });
  const request = { method: 'GET', path: '/_ping', query: {}, body: null };
  const body = recordOf(hostInputs, { type: 'ApiCalled', call: 2 * CALLS_OF_A_LIFE + 1, line: 'GET /_ping', request });
  const client = new RecordedOperator([{ node: 0, at: SECOND, body }], SECOND);
  const script = new ScenarioOperator({ ...scenario, lab: before(lab) }, STEP_CALLS_FROM);
  await simulate(before(lab), sideBySide(script, client), run, journal);
  expect(script.results.filter(({ exit }) => exit !== 0)).toEqual([]);
}

const continued = async (run: string, from: string): Promise<string> =>
  (await home.run((context) => continueCommand(context, run, from, { redis: server.url } as PrepareOptions))).text;

beforeAll(() => recordLab('small', SMALL));

it("keeps the history and the file's steps where the build plays alike, and does so once", async () => {
  expect(await continued('same', 'small')).toMatch(/the history is equal\nsame: prepared; it continues small at 1/);
  expect((await manifestOf(journal, 'same')).live!.playsSteps).toBe(true);
  expect(await continued('same', 'small')).toBe('same: there already\n');
  await expect(continued('small', 'same')).rejects.toThrow('run small exists, and does not continue same');
  // The recorded call is of an agent's third life.
  expect((await journal.writer('same', 'host1')).epoch).toBeGreaterThan(3);
});

it('sends recorded requests with the new ids and tokens, and names the file that differs', async () => {
  await recordLab('ids', FILE, (lab) => ({ ...lab, seed: 2 }));
  const text = await continued('other-ids', 'ids');
  expect(text).toMatch(/^ {4}host1: volume data: 1 file, digest \w+ → 1 file, digest \w+$/m);
  expect(text).toMatch(/\d+ ids are others now/);
  expect(text).not.toMatch(/exit 0 → /);
  expect(text.match(/host2: container web\.\d\S* on bridge: \(none\) → running/g)).toHaveLength(2);
});

it('masks a password in a command that came out differently', async () => {
  const file = 'hosts: 1\nsteps:\n  - host1: docker run -e DB_PASSWORD=madeup-horse7 busybox hostname\n  - wait: 2s\n';
  await recordLab('secret', file, (lab) => ({ ...lab, seed: 2 }));
  const text = await continued('masked', 'secret');
  expect(text).toContain('DB_PASSWORD=***');
  expect(text).not.toContain('madeup');
});

it('holds inputs back for answers that come later', async () => {
  await recordLab('quick', FILE, (lab) => ({ ...lab, underlay: { ...lab.underlay, latencyNs: 20_000 } }));
  const text = await continued('slow', 'quick');
  expect(text).toContain('some answers came later');
  expect(text).not.toMatch(/exit 0 → |at the end/);
  expect((await manifestOf(journal, 'slow')).live!.playsSteps).toBe(false);
  expect((await verifyRun(journal, 'slow')).difference).toBeUndefined();
});

it('is not prepared after an interruption, and a repetition completes it', async () => {
  const old = await manifestOf(journal, 'small');
  const continuation = await playContinuation(journal, old, 'broken');
  const failing = Object.create(journal) as Journal;
  failing.writer = async (run, node) => {
    const writer = await journal.writer(run, node);
    if (node === 'router') writer.append = () => Promise.reject(new Error('interrupted'));
    return writer;
  };
  await expect(storeContinuation(failing, continuation)).rejects.toThrow('interrupted');
  expect(await isPrepared(journal, await manifestOf(journal, 'broken'))).toBe(false);
  await expect(continued('third', 'broken')).rejects.toThrow('broken is not completely prepared');
  expect(await continued('broken', 'small')).toContain('broken: prepared');
  expect(await historyIn(journal, await manifestOf(journal, 'broken'))).toBe(await historyIn(journal, old));
});
