// What a lab promises about real programs: they repeat, faults reach them, and they neither hang nor outlive it.

import { readFileSync, readdirSync } from 'node:fs';
import { CutOffs, canFork } from '@netreel/guests';
import { hostInputs } from '@netreel/host';
import { NEVER, SECOND, recordOf } from '@netreel/sim';
import { supervisorRuntime } from '@netreel/supervisor';
import { GuestLab, compiled } from './guest.js';

const labWith = (options?: ConstructorParameters<typeof GuestLab>[1]) => new GuestLab([compiled('unruly.c')], options);

const recordsOf = ({ lab }: GuestLab, type: string) =>
  lab.commits
    .flat()
    .flatMap(({ records }) => records)
    .filter(({ body }) => body.type === type);

const fault = ({ lab }: GuestLab, effect: object) =>
  lab.order(
    'host1',
    recordOf(hostInputs, {
      type: 'FaultOrdered',
      rule: { id: 'x', from: ['host1'], to: [], traffic: {}, effect, chancePpm: 1_000_000, count: 0, until: NEVER },
    }),
  );

/** The real processes of this process's guests. */
function realProcesses(): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return new RegExp(`^TracerPid:\\t${process.pid}$`, 'm').test(readFileSync(`/proc/${pid}/status`, 'utf8'));
    } catch {
      return false;
    }
  });
}

function ticking(): GuestLab {
  const guests = labWith();
  guests.create('guest', '/app/unruly tick');
  guests.docker('start guest');
  guests.lab.wait(2 * SECOND);
  return guests;
}

it('takes the order of threads, random numbers and time from the seed, and chooses the same addresses', () => {
  const [first, again, other] = [1, 1, 2].map((seed) => {
    const guests = labWith({ seed });
    return { lines: guests.run('/app/unruly chance').stdout.split('\n'), marks: recordsOf(guests, 'ProgramMarked') };
  });
  expect(again).toEqual(first);
  expect(first!.lines[0]).toMatch(/^[abc]{150}$/);
  expect(first!.lines.slice(0, 5).filter((line, index) => line === other!.lines[index])).toEqual([]);
  expect(other!.lines[5]!.split(' ').slice(1)).toEqual(first!.lines[5]!.split(' ').slice(1));
});

it('lets others run while a thread spins on memory or on the clock, with the same result each time', () => {
  const [first, again] = [labWith(), labWith()].map((guests) => guests.run('/app/unruly spin'));
  expect(first).toMatchObject({ exit: 0, stderr: '' });
  expect(again).toEqual(first);
});

it('lets others run while a thread spins and counts its rounds, with the same count each time', () => {
  const [first, again] = [labWith(), labWith()].map((guests) => guests.run('/app/unruly poll'));
  expect(first).toMatchObject({ exit: 0, stdout: expect.stringMatching(/^\d+ 1 1\n$/), stderr: '' });
  expect(again).toEqual(first);
});

it('leaves a counter alone that ends its loop', () => {
  expect(labWith().run('/app/unruly finite')).toMatchObject({ exit: 0, stdout: '20000000 0\n' });
});

it('ends a thread that never makes a call, and ends it at the same call in a re-execution', () => {
  const recorded = labWith({ runtimes: [supervisorRuntime({ cutOffs: new CutOffs(), computedMs: 40 })] });
  expect(recorded.run('/app/unruly count').exit).toBe(152);
  const cutOffs = new CutOffs();
  for (const commit of recorded.lab.commits.flat()) cutOffs.learn(commit);
  const again = labWith({ runtimes: [supervisorRuntime({ cutOffs })] });
  expect(again.run('/app/unruly count').stderr).toMatch(
    /was ended: it computes without any system call, at \/app\/unruly\+0x/,
  );
  expect(recordsOf(again, 'ProgramMarked')).toEqual(recordsOf(recorded, 'ProgramMarked'));
});

it('kills a program that exceeds --memory', () => {
  const guests = labWith();
  guests.create('guest', '/app/unruly fill', '--memory 16m');
  guests.docker('start -a guest');
  expect(guests.docker('inspect -f {{.State.OOMKilled}}/{{.State.ExitCode}} guest').stdout).toBe('true/137\n');
});

it('names a call that is not simulated once, and shows no file of the real machine', () => {
  const guests = labWith();
  const { stdout, stderr } = guests.run('/app/unruly escape');
  expect(stdout.match(/= -1 ENOSYS|= 1 $/gm)).toEqual([...Array<string>(3).fill('= -1 ENOSYS'), '= 1 ']);
  expect(stderr.match(/lookup_dcookie/g)).toHaveLength(1);
  expect(JSON.stringify(recordsOf(guests, 'CaveatReported'))).toContain('unruly used the system call lookup_dcookie');
});

it('runs no machine code in a lab that has not asked for real images', () => {
  const guests = labWith({ real: false });
  expect(guests.run('/app/unruly shell').exit).toBe(126);
  expect(recordsOf(guests, 'ProgramMarked')).toEqual([]);
});

it('lets a real program run a simulated one', () => {
  expect(labWith().run('/app/unruly shell')).toMatchObject({ stdout: 'simulated\n', exit: 3 });
});

it('steps the date and not the monotonic clock, and holds a paused container still', () => {
  const guests = ticking();
  fault(guests, { kind: 'date', stepNs: -3600 * SECOND });
  guests.docker('pause guest');
  guests.lab.wait(10 * SECOND);
  guests.docker('unpause guest');
  guests.lab.wait(SECOND / 2);
  const ticks = guests
    .docker('logs guest')
    .stdout.trim()
    .split('\n')
    .map((line) => line.split(' ').map(Number));
  const [[dateBefore, before], [date, after]] = ticks.slice(-2) as [[number, number], [number, number]];
  expect(after - before).toBeGreaterThanOrEqual(10);
  expect(date - after).toBe(dateBefore - before - 3600);
});

it.each<[string, (guests: GuestLab) => unknown]>([
  ['its container', (guests) => guests.docker('kill guest')],
  ['the power', (guests) => fault(guests, { kind: 'power-loss' })],
  ['the lab', ({ lab }) => lab.maker.close()],
])('leaves no real process when %s is gone', (_, end) => {
  const before = realProcesses();
  const guests = ticking();
  expect(realProcesses().length).toBeGreaterThan(before.length);
  expect(canFork()).toBe(false);
  end(guests);
  expect(realProcesses()).toEqual(before);
});
