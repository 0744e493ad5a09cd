// Law 4: kill -9 of any process, at any moment, changes no byte of the history, and nothing is stored twice.

import { join } from 'node:path';
import type { LabProcesses } from '@netreel/lab';
import { SCENARIOS, TOUR, temporaryFolder } from './command.js';
import { Cluster, type Golden, describeWithServers, golden, runProcesses, until } from './cluster.js';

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

  it.each([
    ['hosts, overlay and conductor, each several times', { 2: 'overlay', 3: 'conductor', 4: 'host1', 20: 'host1',
      30: 'overlay', 35: 'conductor', 36: 'host2', 38: 'overlay' }],
    ['one after the other', { 10: 'host2', 31: 'host1', 32: 'overlay', 34: 'conductor', 40: 'host3' }],
  ] as const)('of %s: the run holds, with the same history', async (_whom, kills: Readonly<Record<number, string>>) => {
    const killed: string[] = [];
    const { run, ending, results, notices, commits } = await runProcesses(TOUR, folder, cluster, {
      onStep: async (index, lab) => {
        const name = kills[index];
        if (name === undefined) return;
        killed.push(name);
        await kill(lab, name);
      },
    });
    expect(killed).toEqual(Object.values(kills));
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

  it('of everybody at once: the run holds, with the same history', async () => {
    const { run, ending, commits } = await runProcesses(TOUR, folder, cluster, {
      onStep: (index, lab) => index === 33 && Promise.all([...lab.byName.keys()].map((name) => kill(lab, name))),
    });
    expect([ending, run.history, commits]).toEqual(['done', expected.history, expected.commits]);
  });
});
