// Memory limits are measured, so a run records where they struck and every re-execution follows the record.

import { join } from 'node:path';
import { lastObject, netreel, temporaryFolder } from '../e2e/command.js';

jest.setTimeout(300_000);

const home = temporaryFolder();
let run: string;

async function held(...words: string[]): Promise<string> {
  const ended = await netreel([...words, '--json'], { home });
  const result = lastObject<{ run: string; checks: { held: boolean }[] }>(ended);
  expect(result.checks.filter((check) => !check.held)).toEqual([]);
  return result.run;
}

it('kills the programs that pass a limit, and no others', async () => {
  run = await held('run', join(__dirname, 'memory.yaml'));
});

it('kills them at the same points in a re-execution', async () => {
  expect((await netreel(['verify', run], { home })).stdout).toContain('every one equal');
});

it('measures again from the moment of a fork', async () => {
  const records = (await netreel(['tail', run], { home })).stdout.split('\n');
  const [, at] = /(\d+\.\d+s)/.exec(records.find((line) => line.includes('ContainerUpdated'))!)!;
  await held('fork', run, '--at', at!, '--seed', '7');
});
