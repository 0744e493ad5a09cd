// Agents report the work that took no virtual time, so a measure of time needs no re-execution.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '@netreel/lab';
import { Cluster, describeWithServers, runProcesses } from '../../support/cluster.js';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';

const folder = temporaryFolder();
const file = join(folder, 'syncs.yaml');

const SYNCS = 'for i in $(seq 50); do echo $i >> /f; sync; done';
const SCENARIO = {
  hosts: 1,
  coordinator: false,
  steps: [
    { host1: `docker run --name db busybox sh -c 'echo begin; ${SYNCS}; sleep 0.005; echo end'` },
    { host1: `docker run --name later busybox sh -c '${SYNCS}'` },
  ],
  measure: { commit: { 'from': { log: 'begin' }, 'until': { log: 'end' }, 'at-most': '20ms' } },
};

beforeAll(() => writeFileSync(file, JSON.stringify(SCENARIO)));

describeWithServers('free work over processes', () => {
  it('is reported once and whole by an agent that has recovered', async () => {
    const cluster = await Cluster.start(folder);
    const { freeWork, notices } = await runProcesses(file, folder, cluster, {
      onStep: (index, { byName }) => index === 0 && process.kill(byName.get('host1')!.pid!, 'SIGKILL'),
    }).finally(() => cluster.stop());
    expect(notices).toContainEqual(expect.stringContaining('host1'));
    expect(freeWork).toEqual(['db', 'later'].flatMap((name) => Array(50).fill([name, expect.any(Number)])));
  });

  itInRelease('leaves the same bound undecided as in one process', async () => {
    const run = async (mode: string): Promise<Partial<Outcome>> => {
      const ended = await netreel(['run', file, '--json', '--mode', mode], { home: join(folder, 'home') });
      const { history, verdict, checks, caveats, measures } = lastObject<Outcome>(ended);
      return { history, verdict, checks, caveats: caveats!, measures: measures! };
    };
    const embedded = await run('embedded');
    expect(embedded.checks!.at(-1)!.undecided?.reason).toContain('the syncs of db took no time');
    expect(await run('processes')).toEqual(embedded);
  });
});
