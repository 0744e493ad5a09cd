// Whoever reads what the command prints may stop reading: that ends what only prints, and nothing else.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();

/** The status of netreel, and what `head` let through. */
function headOf(words: string): string {
  const { stdout } = spawnSync('bash', ['-c', `"$NETREEL" ${words} | head -n 1; echo "\${PIPESTATUS[0]}"`], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, NETREEL: join(ROOT, 'netreel'), NETREEL_HOME: join(folder, 'home') },
  });
  return stdout;
}

it('a run goes on to its own status, a list of events is over', () => {
  const steps = Array.from({ length: 200 }, (_, place) => `  - host1: docker run -d --name box${place} busybox\n`);
  writeFileSync(
    join(folder, 'fails.yaml'),
    `name: fails\nhosts: 1\nsteps:\n${steps.join('')}  - host1: docker network rm none\n`,
  );
  expect(headOf('run fails.yaml')).toMatch(/1\/201.*\n1\n$/);
  expect(headOf('events last')).toMatch(/^host1 .*\n0\n$/);
});
