// Tests the drill's judges by mutation. A sound project is damaged or changed during an upgrade, and a user with curl
// says what is missing afterwards. Each row states the drill's verdicts. Its type admits `held` only, and always, where
// that user misses nothing.
//
// MUTATED_NETREEL names the launcher of another build, to get its score. Each verdict is printed with its reasons.

import { temporaryFolder } from '../support/command.js';
import { MutatedProject } from './mutations/mutated-project.js';
import { PROJECTS } from './mutations/projects.js';

/** A project's first test also makes its images. */
const TIMEOUT_MS = 900_000;

const top = temporaryFolder();

describe.each(PROJECTS)('$name', (project) => {
  const mutated = new MutatedProject(project, top);

  describe.each(project.mutations)('$name', (mutation) => {
    it(
      `a user misses ${mutation.missed.join(', ') || 'nothing'}`,
      async () => {
        expect(await mutated.missedAfter(mutation)).toEqual(mutation.missed);
      },
      TIMEOUT_MS,
    );

    it.each([
      ['without a cache', mutation.withoutCache, false],
      ['behind a cache', mutation.behindCache, true],
    ])(
      "the drill's verdict %s is %s",
      async (setting, expected, hasCache) => {
        const { verdict, reasons } = await mutated.drill(mutation, hasCache);
        process.stdout.write(`${project.name}, ${mutation.name}, ${setting}: ${verdict} (${reasons.join('; ')})\n`);
        expect(verdict).toBe(expected);
      },
      TIMEOUT_MS,
    );
  });
});
