// Runs each tested package of docs/programs/node-programs.md in one process and in several, and re-executes it.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { describeWithServers } from '../support/cluster.js';
import { ROOT, temporaryFolder } from '../support/command.js';

describeWithServers('packages of npm', () => {
  const home = temporaryFolder();

  it('do their work in containers, in one history', async () => {
    const output = await new Promise((resolve) => {
      execFile(
        process.execPath,
        [join(ROOT, 'test/full/node-packages/run.mjs')],
        { env: { ...process.env, NETREEL_HOME: home } },
        (_error, stdout, stderr) => resolve(stdout + stderr),
      );
    });
    expect(output).toMatch(/^✓ all packages did their work/);
  });
});
