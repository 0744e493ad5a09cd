// netreel trace of a connection that fails: the fold of the history, the trace, the trial of its fix, and `since`.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NEVER } from '../../../packages/base/sim/dist/index.js';
import { readTarget } from '../../../packages/cluster/reach/dist/index.js';
import { Waymarks } from '../../../packages/io/runtime/dist/index.js';
import { RunIndex, Seeker, runEmbedded, traceAt } from '../../../packages/labs/lab/dist/index.js';
import { readScenario } from '../../../packages/labs/scenario/dist/index.js';
import { withReel } from '../lab/reel.mjs';

const LABS = {
  '20 containers': { containers: 20, wait: '5s' },
  '1,000 containers': { containers: 1000, wait: '5s' },
  '20 containers, an hour': { containers: 20, wait: '1h' },
};

export const variants = Object.keys(LABS);
export const notes = Object.fromEntries(
  variants.map((variant) => [variant, 'on one bridge, with a request each second; indexed as a live lab is']),
);

export function run(variant, { quick }) {
  const { containers, wait } = quick ? LABS['20 containers'] : LABS[variant];
  const steps = [
    'host1: docker network create back',
    `host1: docker run -d --name app --network back busybox sh -c 'while sleep 1; do wget -qO /dev/null web1; done'`,
    ...Array.from(
      { length: containers - 2 },
      (_, index) => `host1: docker run -d --name web${index} --network back nginx`,
    ),
    'host1: docker run -d --name db --network back busybox httpd -f -p 127.0.0.1:5432',
    `wait: ${wait}`,
  ];
  const scenario = readScenario('trace', `hosts: 1\nsteps:\n${steps.map((step) => `  - ${step}\n`).join('')}`);
  return withReel(scenario.lab, async (journal, name) => {
    const folder = mkdtempSync(join(tmpdir(), 'netreel-trace-'));
    try {
      await runEmbedded(scenario, name, journal, () => undefined);
      const seeker = () => new Seeker(journal, name, scenario.lab, new Waymarks(folder));
      await (await RunIndex.open(seeker())).finish();
      const before = process.cpuUsage();
      const { cause } = await traceAt(seeker(), NEVER, 'app', readTarget('db:5432'));
      const { user, system } = process.cpuUsage(before);
      if (cause?.id !== 'loopback-listener') throw new Error(`the trace found ${cause?.text}`);
      return { cpuS: (user + system) / 1e6 };
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
}
