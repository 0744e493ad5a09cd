// netreel trace of a connection that fails: the fold of the history, the trace, the trial of its fix, and `since`.

import { inScratchFolder, jsonOf, measureCommand, runScenario } from '../lab/command.mjs';

const LABS = {
  '20 containers': { containers: 20, wait: '5s' },
  '1,000 containers': { containers: 1000, wait: '5s' },
  '20 containers, an hour': { containers: 20, wait: '1h' },
};

export const variants = Object.keys(LABS);
export const notes = Object.fromEntries(
  variants.map((variant) => [variant, 'on one bridge, with a request each second; the first question after the run']),
);

export function run(variant, { quick }) {
  const { containers, wait } = quick ? LABS['20 containers'] : LABS[variant];
  const lines = [
    'docker network create back',
    `docker run -d --name app --network back busybox sh -c 'while sleep 1; do wget -qO /dev/null web1; done'`,
    ...Array.from({ length: containers - 2 }, (_, index) => `docker run -d --name web${index} --network back nginx`),
    'docker run -d --name db --network back busybox httpd -f -p 127.0.0.1:5432',
  ];
  return inScratchFolder(async (folder) => {
    await runScenario(folder, { hosts: 1, steps: [...lines.map((host1) => ({ host1 })), { wait }] });
    const traced = await measureCommand(folder, ['trace', 'app', 'db:5432', '--json'], { mayFind: true });
    const { cause } = jsonOf(traced);
    if (cause?.id !== 'loopback-listener') throw new Error(`the trace found ${cause?.text}`);
    return { cpuS: traced.cpuS, wallS: traced.wallS, peakMb: traced.peakMb };
  });
}
