import { CONTAINER_MEMORY_BYTES, Processes, type Program } from '@netreel/process';
import { NEVER, SECOND } from '@netreel/sim';
import { basePrograms, catalogueOf } from './catalogue.js';
import { type ProgramsUnderTest, type Ran, alone } from './testing.js';

const MEBIBYTE = 1_048_576;

/** What went wrong by a fault of the program's own. */
const reports: string[] = [];

/** Besides all usual programs: ones that fail in ways in which none of those should. */
function labWith(programs: Readonly<Record<string, Program>>): ProgramsUnderTest {
  const lab = alone();
  reports.length = 0;
  lab.machine.onFailure = ({ what, error }) => reports.push(`${what}: ${String(error)}`);
  lab.processes = new Processes(lab.port, catalogueOf(new Map([...basePrograms, ...Object.entries(programs)])));
  return lab;
}

function* broken(): ReturnType<Program> {
  yield* [];
  return (undefined as unknown as { length: number }).length;
}

const inContainer = { pidns: 'box', init: true };

describe('a program with a bug in it', () => {
  it('ends like one that crashes, and nothing else does', () => {
    const lab = labWith({ broken });
    const other = lab.start('alone', ['sh', '-c', 'sleep 2; echo still here']);
    const ran = lab.run('alone', ['sh', '-c', 'broken; echo $?']);
    expect([ran.stdout, ran.stderr]).toEqual(['139\n', 'broken: internal error: TypeError\nSegmentation fault\n']);
    expect(reports).toEqual([expect.stringMatching(/^program broken: TypeError: .*length/)]);
    expect(other.stdout).toBe('still here\n');
  });

  it('lets go of its sockets and children, wherever it fails', () => {
    const lab = labWith({
      late: function* (sys) {
        sys.udpSocket().bind(0, 4000);
        sys.spawn(['sleep', '1000']);
        yield* sys.sleep(SECOND);
        throw new Error('late');
      },
    });
    const ran = lab.start('alone', ['late'], inContainer);
    lab.pass(SECOND / 2);
    expect([lab.kernel.tables.sockets.size, lab.processes.list('box').length]).toEqual([1, 2]);
    lab.pass(SECOND);
    expect([ran.exitCode, lab.kernel.tables.sockets.size, lab.processes.list('box').length]).toEqual([139, 0, 0]);
  });

  it('may fail while it waits, while it handles a signal, and while it ends', () => {
    const lab = labWith({
      waits: function* (sys) {
        yield* sys.sleep(NaN);
        return 0;
      },
      handles: function* (sys) {
        sys.catchSignal('SIGTERM', () => {
          throw new Error('in a handler');
        });
        yield* sys.sleep(NEVER);
        return 0;
      },
      ends: function* (sys) {
        try {
          yield* sys.sleep(NEVER);
          return 0;
        } finally {
          broken().next();
        }
      },
    });
    const [waits, handles, ends] = ['waits', 'handles', 'ends'].map((name) => lab.start('alone', [name])) as [
      Ran,
      Ran,
      Ran,
    ];
    for (const { pid } of [handles, ends]) lab.after(1, () => lab.processes.signal(pid, 'SIGTERM'));
    lab.pass(2);
    expect([waits.exitCode, handles.exitCode, ends.exitCode]).toEqual([139, 139, 143]);
    expect(reports).toHaveLength(3);
  });
});

describe('memory', () => {
  /** Holds as many mebibytes as it is told to, one after the other, and says when it has them. */
  const hog: Program = function* (sys, argv) {
    for (let held = 1; held <= Number(argv[1]); held++) sys.memory.hold('text', held * MEBIBYTE);
    sys.stdout('got it\n');
    yield* sys.sleep(SECOND);
    return 0;
  };
  const most = CONTAINER_MEMORY_BYTES / MEBIBYTE;

  it('is refused to a program that wants more than a container has', () => {
    const lab = labWith({ hog });
    expect(lab.run('alone', ['hog', String(most)])).toMatchObject({ stdout: 'got it\n', exitCode: 0 });
    expect(lab.run('alone', ['hog', String(most + 1)])).toMatchObject({
      stdout: '',
      stderr: 'hog: out of memory\n',
      exitCode: 1,
    });
  });

  it('is there again when a process has ended, and shared by those of a container', () => {
    const lab = labWith({ hog });
    const script = (line: string): Ran => lab.run('alone', ['sh', '-c', line], inContainer);
    expect(script(`hog ${most}; hog ${most}`).stdout).toBe('got it\ngot it\n');
    expect(script(`hog ${most} & hog 2; wait`)).toMatchObject({ stdout: 'got it\n', stderr: 'hog: out of memory\n' });
  });

  it('of a container with a limit ends the process that passes it', () => {
    const lab = labWith({ hog });
    const limits = { memoryBytes: 10 * MEBIBYTE };
    const ran = lab.run('alone', ['sh', '-c', 'hog 10; hog 11; echo $?'], { ...inContainer, limits });
    expect([ran.stdout, ran.stderr]).toEqual(['got it\n137\n', 'Killed\n']);
  });
});

describe('a program that never waits', () => {
  it.each([
    ['a loop', 'while :; do x=$((x+1)); done'],
    [
      'loops in loops',
      'w="1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20"; for a in $w; do for b in $w; do '
        + 'for c in $w; do for d in $w; do for e in $w; do :; done; done; done; done; done',
    ],
    ['a program that writes for ever', 'yes > /dev/null'],
    ['one that reads for ever', 'cat /dev/zero > /dev/null'],
    ['a script that becomes itself for ever', 'echo "exec sh /tmp/again" > /tmp/again; sh /tmp/again'],
    ['a fork bomb', 'bomb() { bomb | bomb & }; bomb; sleep 100'],
  ])('lets time pass: %s', (_name, line) => {
    const lab = labWith({});
    const ran = lab.start('alone', ['sh', '-c', line], inContainer);
    const other = lab.start('alone', ['sh', '-c', 'sleep 1; echo on time']);
    lab.pass(2 * SECOND);
    expect([other.stdout, other.endedAt]).toEqual(['on time\n', SECOND]);
    expect(ran.exitCode).toBeUndefined();
    lab.processes.signal(ran.pid, 'SIGKILL');
    lab.pass(1);
    expect([ran.exitCode, lab.processes.list('box')]).toEqual([137, []]);
  });

  it('is ended by timeout', () => {
    const lab = alone();
    const ran = lab.run('alone', ['timeout', '5', 'sh', '-c', 'while :; do :; done']);
    expect([ran.exitCode, ran.endedAt]).toEqual([143, 5 * SECOND]);
  });

  it('is ended if it cannot let time pass in the midst of its work', () => {
    const lab = labWith({
      works: function* (sys) {
        yield* [];
        for (;;) sys.usesProcessor(1);
      },
    });
    expect(lab.run('alone', ['sh', '-c', 'works; echo $?'])).toMatchObject({ stdout: '152\n' });
  });
});

describe('a program that wakes again and again while no time passes', () => {
  const spinners: Record<string, Program> = {
    'a deadline in the past': function* (sys) {
      for (;;) yield* sys.waitReadable([], 0);
    },
    'a source that stays readable': function* (sys) {
      for (;;) yield* sys.waitReadable([{ onReadable: undefined, readable: () => true }], NEVER);
    },
    'sleeps of a nanosecond': function* (sys) {
      for (;;) yield* sys.sleep(1);
    },
    'deadlines nanoseconds ahead': function* (sys) {
      for (;;) yield* sys.waitReadable([], sys.now() + 20);
    },
  };

  it.each(Object.keys(spinners))('is ended alone and named: %s', (kind) => {
    const lab = labWith({ spins: spinners[kind]! });
    const ran = lab.run('alone', ['sh', '-c', 'spins; echo $?']);
    expect(ran.stdout).toBe('152\n');
    expect(ran.stderr).toContain('spins: ended by Netreel: it woke 500000 times while no time passed');
    expect(lab.machine.takeCommit(0, 1)?.records.map(({ body }) => body)).toContainEqual(
      expect.objectContaining({
        type: 'CaveatReported',
        kind: 'limit',
        detail: 'program spins was ended: it woke 500000 times while no time passed',
      }),
    );
  });

  it('is not one that works much and lets time pass when it is told to', () => {
    const lab = labWith({
      works: function* (sys) {
        for (let round = 0; round < 600_000; round++) {
          yield* sys.waitReadable([], 0);
          if (sys.usesProcessor(1)) yield* sys.yieldProcessor();
        }
        return 0;
      },
    });
    expect(lab.run('alone', ['works']).exitCode).toBe(0);
  });
});

describe('processes', () => {
  it('are refused to who has too many', () => {
    const lab = alone();
    const ran = lab.run('alone', ['sh', '-c', 'for i in 1 2 3 4 5; do sleep 1 & done; echo never'], {
      ...inContainer,
      limits: { processes: 4 },
    });
    expect([ran.stdout, ran.stderr, ran.exitCode]).toEqual([
      '',
      "sh: can't fork: Resource temporarily unavailable\n",
      2,
    ]);
  });
});

describe('output', () => {
  it('that nobody reads yet keeps its writer waiting', () => {
    const lab = alone();
    const ran = lab.run('alone', ['sh', '-c', 'yes | { sleep 1000; head -n 1; }'], inContainer, 999);
    // Of what `yes` wrote there is a pipe full.
    expect(lab.processes.list('box').map(({ command }) => command[0])).toContain('yes');
    lab.pass(2 * SECOND);
    expect([ran.stdout, ran.exitCode]).toEqual(['y\n', 0]);
  });

  it('into a log takes its time once there is much of it', () => {
    const lab = alone();
    const ran = lab.start('alone', ['cat', '/dev/zero'], inContainer);
    lab.pass(10 * SECOND);
    const mebibytes = ran.stdout.length / MEBIBYTE;
    expect(mebibytes).toBeGreaterThan(24);
    expect(mebibytes).toBeLessThan(28);
    lab.processes.signal(ran.pid, 'SIGKILL');
    lab.pass(1);
    expect(ran.exitCode).toBe(137);
  });

  it('that has to be read whole, and has no end, is more than the reader can hold', () => {
    const lab = alone();
    const ran = lab.run('alone', ['sh', '-c', 'cat /dev/zero | sort; cat /dev/zero | { read line; }; echo over']);
    expect(ran.stderr).toBe('sort: out of memory\nsh: out of memory\n');
    expect(ran.stdout).toBe('over\n');
  });

  it('may have lines longer than a pipe', () => {
    const lab = alone();
    const line = "head -c 300000 /dev/zero | tr '\\0' a | { read line; echo ${#line}; }";
    expect(lab.run('alone', ['sh', '-c', line]).stdout).toBe('300000\n');
  });
});
