// The example of a failover, on real Redis and Sentinel.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProjectFolder } from '../full/project/folder.js';
import { ROOT, temporaryFolder } from '../support/command.js';
import { testImageStore } from '../support/images/store.js';

const top = temporaryFolder();
const textOf = (name: string) =>
  readFileSync(join(ROOT, 'examples/failover', name), 'utf8').replace('redis:7', 'test/redis');

it('finds the writes that Sentinel loses, with the same history over processes', async () => {
  const names = ['compose.yaml', 'redis.conf', 'sentinel.conf'];
  const folder = new ProjectFolder(top, Object.fromEntries(names.map((each) => [each, textOf(each)])));
  folder.env['NETREEL_IMAGE_STORE'] = await testImageStore('redis');
  const resultOf = async (line: string) => {
    const { stdout, stderr } = await folder.netreel(`${line} --json`);
    if (!stdout.endsWith('}\n')) throw new Error(stdout + stderr);
    return JSON.parse(stdout.trimEnd().split('\n').at(-1)!);
  };
  const drill = 'drill --service redis:leader --fault partition --record none --parallel 1';
  expect((await folder.netreel('init --hosts 3')).stdout).toContain('are the group redis');
  const { findings } = await resultOf(drill);
  expect(findings).toMatchObject([{ rule: 'two-leaders', severity: 'failure' }]);

  const { history } = await resultOf(`run ${findings[0].file} --mode embedded`);
  expect(await resultOf(`run ${findings[0].file} --mode processes`)).toMatchObject({ history, verdict: 'failed' });

  folder.write({ 'redis.conf': textOf('redis.conf').replaceAll('# ', '') });
  expect((await resultOf(drill)).findings).toMatchObject([{ rule: 'group-loses-writes', severity: 'failure' }]);
  folder.write({ 'netreel.yaml': folder.read('netreel.yaml').replace('tolerated-loss: 0s', 'tolerated-loss: 5s') });
  expect((await resultOf(drill)).findings).toMatchObject([{ rule: 'group-loses-writes', severity: 'warning' }]);
}, 1_200_000);
