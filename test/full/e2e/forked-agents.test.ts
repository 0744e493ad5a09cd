// With many hosts, agents are forks of one template process. They write the same history and recover as any other.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { forkCalls } from '@netreel/native';
import { Cluster, describeWithServers, golden, runProcesses } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { temporaryFolder } from '../../support/command.js';

const TEXT = `name: six
hosts: 6
steps:
  - host1: docker run -d -p 80:80 nginx
  - host6: docker run --rm busybox wget -qO- 192.168.65.11
  - host5: docker run --rm busybox wget -qO- 192.168.65.11
meanwhile:
  - { at: 100ms, host2: docker ps }
`;

(forkCalls.get() === undefined ? describe.skip : describeWithServers)('six hosts (needs fork)', () => {
  let cluster: Cluster;
  afterAll(() => cluster.stop());
  const folder = temporaryFolder();

  it('start as forks, and one that is killed is continued by its own copy', async () => {
    const file = join(folder, 'six.yaml');
    writeFileSync(file, TEXT);
    cluster = await Cluster.start(folder);
    const { run, results, notices } = await runProcesses(file, folder, cluster, {
      sleepersMs: 20,
      onStep: async (index, { byName }) => {
        if (index !== 1) return;
        const agent = byName.get('host1')!;
        expect(readFileSync(`/proc/${agent.pid}/cmdline`, 'utf8')).toMatch(/^netreel host-agent host1/);
        await until(() => agent.sleeping.length > 0);
        process.kill(agent.pid!, 'SIGKILL');
      },
    });
    expect(notices).toContain('host1 died (SIGKILL); a standby copy takes over');
    expect(run.history).toBe((await golden(file)).history);
    expect(results.map(({ step }) => step.kind)).toEqual(Array(4).fill('command'));
  });
});
