// `docker kill` and a stop signal take every signal of Linux.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { netreel, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();

it('delivers a signal by its name, its other name or its number', async () => {
  const script = 'trap "echo abort" ABRT; trap "echo power" PWR; while true; do sleep 1; done';
  const steps = [
    { host1: `docker run -d --name box --stop-signal SIGRTMIN+3 busybox sh -c '${script}'` },
    ...['iot', '30', 'SIGRTMAX-1'].flatMap((signal) => [{ wait: '2s' }, { host1: `docker kill -s ${signal} box` }]),
    { host1: 'docker logs box', expect: { stdout: 'abort\npower\n' } },
    { host1: 'docker kill -s 65 box', expect: { exit: 1, stderr: 'signal: 65' } },
    {
      host1: 'docker stop -t 1 box; docker events --since 0 --until 0s',
      expect: { stdout: '/signal=63[^]*signal=37/' },
    },
  ];
  const file = join(folder, 'a.yaml');
  writeFileSync(file, JSON.stringify({ hosts: 1, engine: 28, steps }));
  expect(await netreel(['run', file], { home: folder })).toMatchObject({ status: 0 });
});
