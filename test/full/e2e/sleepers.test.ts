// A process of nodes leaves copies of itself behind. When it is killed, one goes on in its place, from where it was a
// moment ago: how long the run has lasted does not matter, nor how often somebody dies.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabProcesses } from '@netreel/lab';
import { Cluster, describeWithServers, golden, runProcesses } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { sample } from '../../support/extent.js';

const FILE = join(ROOT, 'test/full/scenarios/bridges.yaml');
/** All in one: who goes on is the question here, not how many there are. */
const GROUPS = [{ name: 'all', service: 'host-agent', nodes: ['host1', 'overlay', 'router'] }];

/** After whose end the process dies. */
const DEADLY_STEPS = [6, 8, 10, 12];

/** Only the watchdog can end these, as they make no calls. The first does not need 10 s of CPU time for that. */
const ENDLESS = [
  ['memory', '-m 24m', 'globalThis.held = []; for (let i = 0; i < 1e6; i++) held.push({ i }); for (;;);', 137],
  ['CPU time', '', 'for (;;);', 152],
] as const;

describeWithServers('kill -9 of a process that left copies of itself behind', () => {
  const folder = temporaryFolder();
  let cluster: Cluster;
  beforeAll(async () => { cluster = await Cluster.start(folder); });
  afterAll(() => cluster.stop());

  it('a copy goes on, then a copy of the copy, and so on; the history is the same', async () => {
    const expected = await golden(FILE);
    const heirs: string[] = [];
    /** The run stands still until a copy sleeps, and until it goes on: how long that takes depends on the machine. */
    const die = async ({ byName }: LabProcesses): Promise<void> => {
      const all = byName.get('all')!;
      const { length } = heirs;
      await until(() => all.sleeping.length > 0);
      process.kill(all.pid!, 'SIGKILL');
      await until(() => heirs.length > length);
    };
    const { run, ending, commits } = await runProcesses(FILE, folder, cluster, { groups: GROUPS, sleepersMs: 20,
      onNotice: (notice) => { if (notice.includes('a standby copy takes over')) heirs.push(notice); },
      onStep: (index, lab) => DEADLY_STEPS.includes(index) && die(lab) });
    expect(heirs).toHaveLength(DEADLY_STEPS.length);
    expect([ending, run.history, commits]).toEqual(['done', expected.history, expected.commits]);
  });

  it.each(sample(ENDLESS, ['memory']))('a copy ends an endless program by its %s', async (_, limit, code, exit) => {
    const file = join(folder, 'endless.yaml');
    writeFileSync(file, JSON.stringify({ hosts: 1, steps: [
      { host1: 'docker run node:26 node -e 1' },
      { host1: 'docker ps' },
      { host1: `docker run ${limit} node:26 node -e 'console.log(42); ${code}'`, expect: { exit, stdout: '42' } },
    ] }));
    let hasTakenOver = false;
    const { ending, results } = await runProcesses(file, folder, cluster, { groups: GROUPS, sleepersMs: 20,
      onNotice: (notice) => { hasTakenOver ||= notice.includes('a standby copy takes over'); },
      onStep: async (index, { byName }) => {
        if (index !== 1) return;
        const all = byName.get('all')!;
        await until(() => all.sleeping.length > 0);
        process.kill(all.pid!, 'SIGKILL');
        await until(() => hasTakenOver);
      } });
    expect([ending, ...results.flatMap((result) => result.complaints)]).toEqual(['done']);
  });
});
