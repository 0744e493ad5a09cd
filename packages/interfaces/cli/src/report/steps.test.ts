// What a step shows of its command's output.

import type { StepResult } from '@netreel/world';
import { complaintsBeside } from '@netreel/reports';
import { TestHome } from '../testing.js';
import { stepPrinter } from './steps.js';

const home = new TestHome('steps');
afterAll(() => home.close());

it("shows a failing command's error in place of its pull's progress", async () => {
  const pull = Array.from({ length: 12 }, () => '0123456789ab: Pull complete\n').join('');
  const result = {
    step: { kind: 'command', title: '', host: 'host1', command: 'docker run app' },
    index: 0,
    endedAt: 0,
    exit: 1,
    stdout: '',
    stderr: `Unable to find image 'app:latest' locally\n${pull}cannot connect to db\n`,
    complaints: [],
  } as unknown as StepResult;
  const { text } = await home.run(async (context) => stepPrinter(context, 1).result(result));
  expect(text).toMatch(/docker run app\n +cannot connect to db\n +… 13 more lines; --json .*\n +exit status 1\n$/);
});

it.each([
  ['exit 0 expected, was 1: no "db"', 'exit 0 expected, was 1'],
  ['exit 0 expected, was 1: beyond the shown lines', undefined],
  ['stderr should match ready, was "start\\nno \\"db\\"\\n"', 'stderr should match ready'],
  ['stdout should match ^start$, was "start \\n"', undefined],
])('quotes only what the output does not show: %s', (complaint, short) => {
  const result = { complaints: [complaint] } as unknown as StepResult;
  expect(complaintsBeside('start\nno "db"', result)).toEqual([short ?? complaint]);
});
