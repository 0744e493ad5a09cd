import { SECOND } from '@netreel/sim';
import { judgeSilences } from './silences.js';
import { verdictOf } from './testing.js';

/** `web` talks to the server in each second that has an `x`. */
function flow(marks: string, server = 'db') {
  const exchanges = [...marks].flatMap((mark, second) => (mark === 'x' ? second * SECOND : []));
  return { client: 'web', server, port: 5432, address: 0, attempts: [], acks: [], exchanges };
}

const STEADY = flow('xxxxxxxxxxxxxxxxxxxx');
const STOPPED = flow('xxxxx...............');

it.each([
  ['talks again', STEADY, [flow('xxxxx.......xxxxxxxx')], {}],
  ['never talks again', STEADY, [STOPPED], { recovery: 'failed', failures: ['silence'] }],
  ['has failed over', STEADY, [STOPPED, flow('............xxxxxxxx', 'standby')], {}],
  ['always makes long pauses', flow('xxxxx..........x....'), [STOPPED], {}],
])('judges a client that %s', (_, usual, flows, verdict) => {
  expect(verdictOf(judgeSilences, { usual: { flows: [usual] }, run: { flows } })).toEqual(verdict);
});
