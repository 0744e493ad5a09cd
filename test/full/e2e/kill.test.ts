// Law 4: kill -9 of any process, at any moment, changes no byte of the history, and nothing is stored twice.

import { join } from 'node:path';
import type { LabProcesses } from '@netreel/lab';
import { SCENARIOS, TOUR, temporaryFolder } from '../../support/command.js';
import { Cluster, type Golden, describeWithServers, golden, runProcesses } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';

describeWithServers('kill -9', () => {
  const folder = temporaryFolder();
  let cluster: Cluster;
  let expected: Golden;
  beforeAll(async () => {
    cluster = await Cluster.start(folder);
    expected = await golden(TOUR);
  });
  afterAll(() => cluster.stop());

  /** Returns once the process has a successor, so that the next kill has a target. */
  const kill = async (lab: LabProcesses, name: string): Promise<void> => {
    const service = lab.byName.get(name)!;
    const { pid } = service;
    process.kill(pid!, 'SIGKILL');
    await until(() => service.pid !== pid);
  };

  it('of processes again and again, one after the other, and of all at once: the same history', async () => {
    const everybody = ['host1', 'host2', 'host3', 'overlay', 'conductor'];
    const further = { 10: ['host2'], 20: ['host1'], 30: ['overlay'], 31: ['host1'], 35: ['conductor'], 38: ['overlay'],
      40: ['host3'] };
    const kills: Readonly<Record<number, readonly string[]>> = { 2: ['overlay'], 3: ['conductor'], 4: ['host1'],
      33: everybody, 36: ['host2'], ...(IS_EXHAUSTIVE ? further : {}) };
    const killed: string[] = [];
    const { run, ending, results, notices, commits } = await runProcesses(TOUR, folder, cluster, {
      onStep: (index, lab) => Promise.all((kills[index] ?? []).map((name) => {
        killed.push(name);
        return kill(lab, name);
      })),
    });
    expect(killed).toEqual(Object.values(kills).flat());
    expect(notices.filter((notice) => notice.includes('SIGKILL'))).toHaveLength(killed.length);
    expect([ending, run.history, commits]).toEqual(['done', expected.history, expected.commits]);
    expect(results.length).toBe(expected.steps);
    expect(results.flatMap((result) => result.complaints)).toEqual([]);
  });

  it('between lines that need a shell: files and texts are there for the next one', async () => {
    const file = join(SCENARIOS, 'shell-lines.yaml');
    const lines = await golden(file);
    const { run, ending, results, commits } = await runProcesses(file, folder, cluster, {
      onStep: async (index, lab) => {
        if (index === 5 || index === 10) await kill(lab, 'conductor');
        if (index === 8) await kill(lab, 'host1');
      },
    });
    expect([ending, run.history, commits]).toEqual(['done', lines.history, lines.commits]);
    expect(results.flatMap((result) => result.complaints)).toEqual([]);
  });
});
