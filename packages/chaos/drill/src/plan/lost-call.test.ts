import { MILLISECOND } from '@netreel/sim';
import { factsOf } from '../judge/testing.js';
import { lostCalls } from './lost-call.js';

/** All times are in milliseconds. Faults may begin at 5000. */
function cutsOf(attempts: number[], exchanges: number[]): number[] {
  const inNs = (times: number[]) => times.map((ms) => ms * MILLISECOND);
  const flow = { client: 'web', server: 'db', port: 80, address: 1, acks: [] };
  const flows = [{ ...flow, attempts: inNs(attempts), exchanges: inNs(exchanges) }];
  return lostCalls(factsOf({ usual: { flows } })).map(({ at }) => at! / MILLISECOND);
}

it.each([
  ['the first slow call is cut', [6000, 7000, 15_000], [6001, 7001, 10_000, 15_001, 18_000], [7300]],
  ['fast calls are not', [6000, 9000], [6001, 6200, 9001, 9500], []],
  ['nor is a call before the time of the fault', [3000], [3001, 6000], []],
  ['nor a connection that sends nothing at first', [6000], [9000], []],
])('%s', (_, attempts, exchanges, cuts) => {
  expect(cutsOf(attempts, exchanges)).toEqual(cuts);
});
