// Servers that go away in the middle of a run and come back: the same history, or one line that says what is missing.

import { join } from 'node:path';
import type { ServerKind } from '@netreel/runtime';
import { TOUR, temporaryFolder } from '../../support/command.js';
import { Cluster, type Golden, NO_COPIES, describeWithServers, golden, runProcesses } from '../../support/cluster.js';
import { until } from '../../support/until.js';

describeWithServers('a power cut of', () => {

  const folder = temporaryFolder();
  let cluster: Cluster;
  let expected: Golden;
  beforeAll(async () => {
    cluster = await Cluster.start(folder, 'always');
    expected = await golden(TOUR);
  });
  afterAll(() => cluster.stop());

  it('NATS and Redis in turn, briefly and until the run says that it waits: the same history', async () => {
    const cuts = new Map<number, readonly [ServerKind, RegExp?]>([[5, ['nats']], [12, ['redis']],
      [30, ['redis', /^the run waits: Redis at/]], [33, ['nats']], [35, ['nats', /^the run waits: no .*(NATS|answer)/]],
      [37, ['redis']]]);
    let notices: string[] = [];
    let back: Promise<void> | undefined;
    const { run, ending, results, commits } = await runProcesses(TOUR, folder, cluster, {
      onNotice: (notice) => notices.push(notice),
      onStep: async (index) => {
        const [kind, awaited] = cuts.get(index) ?? [];
        if (kind === undefined) return;
        cuts.delete(index);
        await back;
        notices = [];
        await cluster.kill(kind);
        back = until(() => awaited === undefined || notices.some((notice) => awaited.test(notice)))
          .then(() => cluster.restart(kind));
      },
    });
    await back;
    expect([cuts.size, ending, run.history, commits]).toEqual([0, 'done', expected.history, expected.commits]);
    expect(results.flatMap((result) => result.complaints)).toEqual([]);
  });

  it('NATS, for good: one line that says so', async () => {
    const alone = await Cluster.start(join(folder, 'alone'));
    const run = runProcesses(TOUR, join(folder, 'alone'), alone, {
      sleepersMs: NO_COPIES,
      onStep: async (index, lab) => {
        if (index !== 3) return;
        await alone.kill('nats');
        // For the one process that starts from here on.
        process.env['NETREEL_PATIENCE'] = '200ms';
        process.kill(lab.byName.get('host2')!.pid!, 'SIGKILL');
      },
    }).finally(() => { process.env['NETREEL_PATIENCE'] = 'forever'; });
    const line = /^netreel host-agent: no answer from NATS at nats:.*$/;
    await expect(run).rejects.toMatchObject({ exit: 5, message: expect.stringMatching(line) as string });
    await alone.stop();
  });
});
