import { reportBusyProgram, setBusyProgramListener } from '@netreel/lab';
import type { CommandContext } from '../command/context.js';
import { ProgressLine } from './progress.js';

const { isTTY } = process.stderr;
let nowMs = 0;

// With fake timers this file would get a context of its own, and load the whole lab again.
beforeEach(() => {
  jest.spyOn(Date, 'now').mockImplementation(() => nowMs);
});
afterEach(() => {
  process.stderr.isTTY = isTTY;
  setBusyProgramListener(undefined);
  jest.restoreAllMocks();
});

it('does not repeat the line of a busy service in a log', () => {
  process.stderr.isTTY = false;
  const lines: string[] = [];
  ProgressLine.withBusyPrograms({ raw: { err: (text: string) => lines.push(text) } } as unknown as CommandContext);
  for (let second = 1; second <= 100; second++) {
    nowMs += 1000;
    const name = second <= 50 ? 'minio' : 'java';
    reportBusyProgram({ line: `${name} is starting` });
  }
  expect(lines).toEqual(['minio is starting\n', 'java is starting\n']);
});

it('prints a status in a log only when it has changed', () => {
  process.stderr.isTTY = false;
  const lines: string[] = [];
  const progress = new ProgressLine({ raw: { err: (text: string) => lines.push(text) } } as unknown as CommandContext);
  for (const status of ['1/8', '1/8', '1/8', '2/8', '2/8']) {
    nowMs += 10_000;
    progress.show(() => status);
  }
  expect(lines).toEqual(['1/8\n', '2/8\n']);
});
