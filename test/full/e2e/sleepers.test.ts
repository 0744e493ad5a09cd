// A process of nodes leaves copies of itself behind. When it is killed, one goes on in its place, from where it was a
// moment ago: how long the run has lasted does not matter, nor how often somebody dies.

import { join } from 'node:path';
import type { LabProcesses } from '@netreel/lab';
import { Cluster, describeWithServers, golden, runProcesses, until } from '../../support/cluster.js';
import { ROOT, temporaryFolder } from '../../support/command.js';

const FILE = join(ROOT, 'test/full/scenarios/bridges.yaml');
/** All in one: who goes on is the question here, not how many there are. */
const GROUPS = [{ name: 'all', service: 'host-agent', nodes: ['host1', 'overlay', 'router'] }];

/** After whose end the process dies. */
const DEADLY_STEPS = [6, 8, 10, 12];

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
});
