const assert = require('node:assert');
const { test } = require('node:test');
const { startLab } = require('netreel');

test('a page is back after a partition', async (t) => {
  const lab = await startLab({ hosts: 2, seed: 7 });
  t.after(() => lab.end());
  const [one, two] = lab.hosts;
  await one.run('docker network create -d overlay --attachable ov');
  await one.run('docker run -d --name web --network ov nginx');
  await two.run('docker run -dit --name box --network ov busybox');
  const cut = await lab.fault({ partition: [['host1'], ['host2']] });
  assert.equal((await two.try('docker exec box wget -T 2 -qO- http://web')).exit, 1);
  await cut.lift();
  await lab.eventually(() => two.run('docker exec box wget -T 2 -qO- http://web'), { within: '20s' });
  await lab.check('tables-agree', { within: '60s' });
});

test('a container without a restart policy survives a kill', async (t) => {
  const lab = await startLab({ hosts: 1 });
  t.after(() => lab.end());
  await lab.host('host1').run('docker run -d --name web nginx');
  await lab.fault({ kill: 'web' });
  await lab.wait('5s');
  await lab.host('host1').run('docker exec web true');
});
