const { afterEach, beforeEach, expect, test } = require('@jest/globals');
const { startLab } = require('netreel');

const PAGE = 'docker exec box wget -T 2 -qO- http://web';
let lab;

beforeEach(async () => {
  lab = await startLab({ hosts: 3, seed: 7 });
  const [one, two] = lab.hosts;
  await one.run('docker network create -d overlay --attachable ov');
  await one.run('docker run -d --name web --network ov nginx');
  await two.run('docker run -dit --name box --network ov busybox');
});

afterEach(() => lab.end());

test('the page is back five seconds after a partition', async () => {
  const two = lab.host('host2');
  const cut = await lab.fault({ partition: [['host1'], ['host2', 'host3']] });
  expect((await two.try(PAGE)).exit).toBe(1);

  await cut.lift();
  expect(await lab.eventually(() => two.run(PAGE), { within: '5s' })).toContain('Welcome to nginx');
  await lab.check('tables-agree', { within: '60s' });
});
