// Memory limits are measured, so a run records where they struck and every re-execution follows the record.

import { join } from 'node:path';
import { lastObject, netreel, temporaryFolder } from '../e2e/command.js';

jest.setTimeout(300_000);

interface Result { readonly run: string; readonly virtualNs: number; readonly checks: { held: boolean }[] }

const home = temporaryFolder();
let first: Result;

async function held(...words: string[]): Promise<Result> {
  const ended = await netreel([...words, '--json'], { home });
  const result = lastObject<Result>(ended);
  expect(result.checks.filter((check) => !check.held)).toEqual([]);
  return result;
}

it('kills the programs that pass a limit, and no others', async () => {
  first = await held('run', join(__dirname, 'memory.yaml'));
});

it('kills them at the same points in a re-execution', async () => {
  expect((await netreel(['verify', first.run], { home })).stdout).toContain('every one equal');
});

it('measures again from the moment of a fork', async () => {
  // The scenario's last wait has just begun. Another seed changes the leak's output, so no recorded point matches.
  await held('fork', first.run, '--at', `${Math.ceil(first.virtualNs / 1e9) - 20}s`, '--seed', '7');
});
