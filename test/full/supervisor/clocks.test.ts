// Programs that read clocks often, or calibrate loops against them.

import { CutOffs, guestRuntimes } from '@netreel/guests';
import { GuestLab, compiled, sameAsNative } from './guest.js';

function run(kind: string, cutOffs = new CutOffs()) {
  const guests = new GuestLab([compiled('clocks.c')], { runtimes: guestRuntimes(cutOffs) });
  const { stdout, exit } = guests.run(`/app/clocks ${kind}`);
  expect(exit).toBe(0);
  const commits = guests.lab.commits.flat();
  const bodies = (type: string) =>
    commits
      .flatMap(({ records }) => records)
      .filter(({ body }) => body.type === type)
      .map(({ body }) => body as { calls?: number; type: string });
  return { stdout, commits, marks: bodies('ProgramMarked'), caveats: JSON.stringify(bodies('CaveatReported')) };
}

it('ends a calibration over microseconds at once, without measuring', () => {
  const { stdout, caveats } = run('short');
  expect(Number(stdout)).toBeLessThan(10);
  expect(caveats).toBe('[]');
});

it('ends a calibration over milliseconds with a caveat, and repeats it in a re-execution', () => {
  const { stdout, marks, caveats, commits } = run('long');
  expect(caveats).toContain('/app/clocks kept computing while virtual time hardly moved');
  const cutOffs = new CutOffs();
  for (const commit of commits) cutOffs.learn(commit);
  expect(run('long', cutOffs)).toMatchObject({ stdout, marks, caveats });
});

it('lets an entropy source find jitter in the clock within a few tries', () => {
  expect(Number(run('jitter').stdout)).toBeLessThan(10);
});

it('keeps the readings of a busy program that reads its input near 100 ns', () => {
  // After each of its 20 reads, 1,100 readings are calls.
  expect(Number(run('cost').stdout)).toBeLessThan(140);
});

it('answers 800,000 of RDTSC, RDTSCP and times as Linux does, with few stops', () => {
  expect(sameAsNative('clocks.c', ['often'], 'dynamic')).toContain('wrong = 0');
  const { stdout, marks } = run('often');
  expect(stdout.match(/wrong = 0/g)).toHaveLength(2);
  expect(Math.max(...marks.map(({ calls }) => calls!))).toBeLessThan(4100);
});
