// Thousands of requests as clients could send them, right and wrong, to one host: each route answers or waits, nothing
// throws, and the host goes on. The same seed sends the same requests.

import { hostInputs } from '@netreel/host';
import type { ApiRequest } from '../../../packages/docker/docker-api/src/index.js';
import { RandomStream, SECOND, recordOf } from '../../../packages/base/sim/src/index.js';
import { TestLab, labOf } from '../../../packages/interfaces/testkit/src/index.js';
import { Failures } from './failures.js';
import { ROUTES, anyRequest } from './requests.js';

const SEED = Number(process.env['NETREEL_FUZZ_SEED'] ?? 1);
const REQUESTS = Number(process.env['NETREEL_FUZZ_INPUTS'] ?? 10_000);
/** A lab is used for so many requests; then what they left behind would be most of what there is. */
const REQUESTS_A_LAB = 500;
const FIRST_CALL = 1_000_000;

function preparedLab(seed: number): TestLab {
  const lab = new TestLab(labOf(1, seed, false));
  lab.api('host1', 'POST', '/networks/create', { Name: 'net1', CheckDuplicate: true });
  for (const name of ['web', 'box']) lab.run('host1', name, 'net1');
  if (seed % 2 === 0) lab.api('host1', 'POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377' });
  return lab;
}

/** Sends a request without waiting for its answer: some only end when the client goes. */
function send(lab: TestLab, call: number, request: ApiRequest): void {
  lab.order('host1', recordOf(hostInputs, { type: 'ApiCalled', call, line: '', request }));
  lab.order('host1', recordOf(hostInputs, { type: 'ApiInputGiven', call, text: 'typed\n' }));
  lab.order('host1', recordOf(hostInputs, { type: 'ApiInputEnded', call }));
}

/** The statuses that were answered. */
function statusesOf(lab: TestLab): number[] {
  return lab.commits
    .flat()
    .flatMap(({ records }) => records)
    .map(({ body }) => body as unknown as { type: string; call: number; status: number })
    .filter(({ type, call }) => type === 'ApiAnswered' && call >= FIRST_CALL)
    .map(({ status }) => status);
}

it(`${REQUESTS} requests of seed ${SEED} are answered, and the host goes on`, () => {
  const random = new RandomStream(SEED, 'requests');
  const failures = new Failures();
  const statuses = new Set<number>();
  let lab = preparedLab(SEED);
  for (let place = 0; place < REQUESTS; place++) {
    const request = anyRequest(random);
    const call = FIRST_CALL + place;
    const last = place % REQUESTS_A_LAB === REQUESTS_A_LAB - 1;
    try {
      send(lab, call, request);
      if (place % 50 === 0) lab.wait(SECOND);
      if (random.chance(1, 2)) lab.order('host1', recordOf(hostInputs, { type: 'ApiAbandoned', call }));
      if (last && lab.api('host1', 'GET', '/_ping').status !== 200) throw new Error('the host does not answer');
    } catch (error) {
      failures.add(`request ${place} of seed ${SEED}: ${JSON.stringify(request)}`, error);
      lab = preparedLab(place);
    }
    if (!last) continue;
    for (const status of statusesOf(lab)) statuses.add(status);
    lab = preparedLab(SEED + place);
  }
  expect(failures.told()).toBe('');
  // The requests are of use only while they reach every kind of answer.
  expect([...statuses]).toEqual(expect.arrayContaining([200, 201, 204, 304, 400, 404, 409, 500]));
  expect(ROUTES.length).toBeGreaterThan(80);
});
