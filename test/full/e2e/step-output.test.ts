// A step's whole output, which the terminal cuts.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();
const call = (line: string) => netreel(line.split(' '), { home: join(folder, 'home'), cwd: folder });
const stepsOf = async (line: string) => lastObject<{ steps: Record<string, unknown>[] }>(await call(line)).steps;
const numbers = (count: number): string => Array.from({ length: count }, (_, place) => `${place + 1}\n`).join('');

const SCENARIO = `hosts: 1
steps:
  - host1: docker run --rm -e DB_PASSWORD=madeup-horse7 busybox sh -c 'seq 1 30; echo $DB_PASSWORD >&2'
  - wait: 1s
  - host1: seq 1 200000
`;
beforeAll(() => writeFileSync(join(folder, 'long.yaml'), SCENARIO));

it('is in the JSON, masked and limited', async () => {
  const [first, second, ...others] = await stepsOf('run long.yaml --json');
  expect(first).toMatchObject({ step: 1, exit: 0, stdout: numbers(30), stderr: expect.stringMatching(/\*\*\*\n$/) });
  expect(JSON.stringify(first)).not.toContain('horse7');
  const all = numbers(200_000);
  expect(second).toMatchObject({ step: 3, command: 'host1 $ seq 1 200000', omitted: all.length - 1_000_000 });
  expect(second!['stdout'] === all.slice(0, 1_000_000)).toBe(true);
  expect(others).toEqual([]);
});

it('comes for a stored run by the command that the terminal names', async () => {
  const { stdout } = await call('run long.yaml');
  expect(stdout).toMatch(/… \d+ more lines; --json of run and rerun has all\n/);
  const [first] = await stepsOf(/^output +.*netreel (rerun .*)$/m.exec(stdout)![1]!);
  expect(first).toMatchObject({ step: 1, stdout: numbers(30) });
});
