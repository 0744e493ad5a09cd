// What reach says of a closed port.

import { TestHome } from '../../testing.js';
import { reachCommand } from './reach.js';

const home = new TestHome('reach');
afterAll(() => home.close());

const TEXT = `name: office
engine: 20.10
hosts: 1
steps:
  - host1: docker network create back
  - host1: docker run -d --name db --network back -p 127.0.0.1:6379:6379 redis
  - wait: 1s
`;

it('gives the cause of a closed probe above the reason of its drop', async () => {
  const run = await home.record(TEXT);
  const { text } = await home.run((context) => reachCommand(context, run, undefined, { to: ['db'] }));
  expect(text).toMatch(/192\.168\.65\.11:6379 +.*127\.0\.0\.1.*\n +host1: port-unreachable/);
});
