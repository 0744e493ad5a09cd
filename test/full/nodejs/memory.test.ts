// Memory limits are measured, so a run records where they struck and every re-execution follows the record.

import { join } from 'node:path';
import { Cluster, describeWithServers, runProcesses } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';

interface Result {
  readonly run: string;
  readonly virtualNs: number;
  readonly checks: { held: boolean }[];
}

const SCENARIO = join(__dirname, 'memory.yaml');
const home = temporaryFolder();
let first: Result;

async function held(...words: string[]): Promise<Result> {
  const ended = await netreel([...words, '--json'], { home });
  const result = lastObject<Result>(ended);
  expect(result.checks.filter((check) => !check.held)).toEqual([]);
  return result;
}

it('kills the programs that pass a limit, and no others', async () => {
  first = await held('run', SCENARIO);
});

it('kills them at the same points in a re-execution', async () => {
  expect((await netreel(['verify', first.run], { home, isCold: true })).stdout).toContain('every one equal');
});

it('measures again from the moment of a fork', async () => {
  // The scenario's last wait has just begun. Another seed changes the leak's output, so no recorded point matches.
  await held('fork', first.run, '--at', `${Math.ceil(first.virtualNs / 1e9) - 10}s`, '--seed', '7');
});

describeWithServers('over processes', () => {
  const folder = temporaryFolder();
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await Cluster.start(folder);
  });
  afterAll(() => cluster.stop());

  it('a host that is killed repeats the recorded kills, and then measures again', async () => {
    const { ending, results, notices } = await runProcesses(SCENARIO, folder, cluster, {
      onStep: async (index, lab) => {
        if (index !== 8) return;
        const host = lab.byName.get('host1')!;
        const { pid } = host;
        process.kill(pid!, 'SIGKILL');
        await until(() => host.pid !== pid);
      },
    });
    expect(notices.filter((notice) => notice.includes('SIGKILL'))).toHaveLength(1);
    expect([ending, ...results.flatMap((result) => result.complaints)]).toEqual(['done']);
  });
});
