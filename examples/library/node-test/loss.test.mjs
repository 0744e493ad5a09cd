import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CommandFailed, startLab } from 'netreel';

test('a download survives a line that loses a tenth of all messages', async (context) => {
  const lab = await startLab({ hosts: 2 });
  context.after(() => lab.end());
  const [one, two] = lab.hosts;
  await one.run('docker run -d --name web -p 80:80 nginx');

  await lab.fault({ loss: '10%' });
  assert.match(await two.run('wget -qO- http://192.168.65.11', { within: '1m' }), /Welcome to nginx/);

  await lab.fault({ drop: 'all' });
  await assert.rejects(two.run('wget -T 2 -qO- http://192.168.65.11'), CommandFailed);
});
