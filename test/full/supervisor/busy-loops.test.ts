// Loops that only a timer ends.

import { CutOffs } from '@netreel/guests';
import { supervisorRuntime } from '@netreel/supervisor';
import { GuestLab, compiled } from './guest.js';

function run(kind: string, settings: Parameters<typeof supervisorRuntime>[0] = { cutOffs: new CutOffs() }) {
  const guests = new GuestLab([compiled('loops.c')], { runtimes: [supervisorRuntime(settings)] });
  const { stdout, exit } = guests.run(`/app/loops ${kind}`);
  expect(exit).toBe(0);
  const commits = guests.lab.commits.flat();
  const bodies = commits.flatMap(({ records }) => records).map(({ body }) => body);
  const [rounds, ms] = stdout.split(' ').map(Number) as [number, number];
  const marks = bodies.filter(({ type }) => type === 'ProgramMarked');
  const caveats = JSON.stringify(bodies.filter(({ type }) => type === 'CaveatReported'));
  return { commits, seen: { rounds, ms, marks, caveats } };
}

// At 100 ns a reading, both would take 500,000 rounds.
it.each([
  ['allocate', 10_000],
  ['watch', 150_000],
])('lets the timer of a loop that does %s come due within %d rounds, the same in every run', (kind, mostRounds) => {
  const { seen } = run(kind);
  expect(seen.rounds).toBeLessThan(mostRounds);
  expect(seen.caveats).toBe('[]');
  expect(run(kind).seen).toEqual(seen);
});

it('lets a program that reads its input allocate in no time', () => {
  const { rounds, ms } = run('load').seen;
  expect(rounds).toBe(2001);
  expect(ms).toBeLessThan(10);
});

it('counts the CPU time of any other loop with calls, and repeats that in a re-execution', () => {
  const { seen, commits } = run('log', { cutOffs: new CutOffs(), excessMs: 20 });
  expect(seen.caveats).toContain('/app/loops kept computing while virtual time hardly moved');
  const cutOffs = new CutOffs();
  for (const commit of commits) cutOffs.learn(commit);
  expect(run('log', { cutOffs }).seen).toEqual(seen);
});
