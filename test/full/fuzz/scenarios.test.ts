// Many scenario texts with mistakes in them: each is read, or refused with the place and the cause.

import { IS_EXHAUSTIVE } from '../../support/extent.js';
import { UserError } from '../../../packages/io/errors/src/user-error.js';
import { readScenario } from '../../../packages/labs/scenario/src/read.js';
import { RandomStream } from '../../../packages/base/sim/src/index.js';
import { Failures } from './failures.js';
import { anyScenarioText } from './scenario-texts.js';

const SEED = Number(process.env['NETREEL_FUZZ_SEED'] ?? 1);
const TEXTS = Number(process.env['NETREEL_FUZZ_INPUTS'] ?? (IS_EXHAUSTIVE ? 6_000 : 500));

/** `FILE:LINE:COLUMN: what is wrong`, on lines that a person can take in. */
const USEFUL = /^[^\n]+\.yaml:\d+:\d+: \S[^]*$/;
const MESSAGE_MAX = 2_000;

it(`${TEXTS} texts of seed ${SEED} are read, or refused with place and cause`, () => {
  const random = new RandomStream(SEED, 'scenarios');
  const failures = new Failures();
  let read = 0;
  for (let place = 0; place < TEXTS; place++) {
    const { path, text } = anyScenarioText(random);
    try {
      readScenario(path, text);
      read++;
    } catch (error) {
      if (error instanceof UserError && USEFUL.test(error.message) && error.message.length < MESSAGE_MAX) continue;
      failures.add(`text ${place} of seed ${SEED}, from ${path}:\n${text}`, error);
    }
  }
  expect(failures.told()).toBe('');
  // Some mistakes change nothing, most do: else the texts are of no use.
  expect(read).toBeGreaterThan(TEXTS / 10);
  expect(read).toBeLessThan((TEXTS * 9) / 10);
});
