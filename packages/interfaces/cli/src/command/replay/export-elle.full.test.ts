import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestHome } from '../../testing.js';
import { exportCommand } from './transfer.js';

const home = new TestHome('elle');
afterAll(() => home.close());

it('export --elle writes the whole history of the chosen workload', async () => {
  const run = await home.record(`hosts: 1
steps:
  - host1: docker run -dit --name box busybox sh -c 'touch /list; sh'
  - workload: { name: long, from: box, for: 4s, rate: 100/s, read: cat /list, append: echo $value >> /list }
  - workload: { name: short, from: host1, for: 1s, read: echo 0, increment: 'true', recover: 1s }
`);
  const elle = join(home.folder, 'history.json');
  await expect(home.run((context) => exportCommand(context, run, { elle }))).rejects.toThrow('among long, short');
  await home.run((context) => exportCommand(context, run, { elle, workload: 'long' }));
  const entries = JSON.parse(readFileSync(elle, 'utf8')) as { type: string; value: [string, string, unknown][] }[];
  const done = entries.filter(({ type }) => type === 'ok').map(({ value }) => value[0]!);
  expect([entries.length, done.length]).toEqual([828, 414]);
  expect(done.at(-1)![2]).toHaveLength(done.filter(([operation]) => operation === 'append').length);
});
