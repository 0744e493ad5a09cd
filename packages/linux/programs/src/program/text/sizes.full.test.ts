import { type Ran, alone } from '../../testing.js';

/** A line in a container's shell, and what went wrong by a fault of the programs' own. */
function typed(line: string, seconds = 60): Ran & { readonly faults: readonly string[] } {
  const lab = alone();
  const faults: string[] = [];
  lab.machine.onFailure = ({ what, error }) => faults.push(`${what}: ${String(error)}`);
  return { ...lab.run('alone', ['sh', '-c', line], { pidns: 'box' }, seconds), faults };
}

const nested = (count: number, open: string, inner: string, close: string): string =>
  open.repeat(count) + inner + close.repeat(count);

describe('texts whose size somebody chose', () => {
  it('go through pipes without end', () => {
    expect(typed('head -c 99999999999 /dev/zero | wc -c').stdout).toBe('99999999999\n');
    expect(typed("printf '%100000000s' x | wc -c").stdout).toBe('100000000\n');
    expect(typed('seq 1 100000 | tail -n 1').stdout).toBe('100000\n');
  });

  it.each([
    'x=abcdefgh; for i in $(seq 40); do x=$x$x; done',
    'awk \'BEGIN { x = "a"; while (1) x = x x }\'',
    "awk 'BEGIN { $1000000000 = 1 }'",
    'shuf -i 1-1000000000',
  ])('end who keeps too much: %s', (line) => {
    const { stderr, exitCode, faults } = typed(line);
    expect([stderr.replace(/^\w+: /, ''), exitCode, faults]).toEqual(['out of memory\n', 1, []]);
  });

  it('end a loop that never waits', () => {
    expect(typed("echo a | sed ':a; s/a/b/; s/b/a/; ta'; echo $?").stdout).toBe('152\n');
  });
});

describe('what is nested beyond measure', () => {
  it.each([
    nested(10_000, '(', 'echo', ')'),
    `echo ${nested(5000, '${a:-', 'x', '}')}`,
    `echo $((${nested(10_000, '(', '1', ')')}))`,
    `echo $((${'-'.repeat(10_000)}1))`,
    `awk 'BEGIN { print ${nested(10_000, '(', '1', ')')} }'`,
    `[ ${nested(3000, '\\( ', 'a', ' \\)')} ]`,
    `expr ${nested(3000, '\\( ', 'a', ' \\)')}`,
    `sed '${nested(5000, '{', 'p', '}')}'`,
    'f() { if true; then f; fi; }; f',
    'f() { { { f; }; }; }; f',
    'e="eval \\$e"; eval $e',
    'f() { while true; do case a in a) f;; esac; done; }; f',
  ])('is refused: %.40s', (line) => {
    const { stderr, faults } = typed(line, 5);
    expect(stderr).toMatch(/nested too deeply\n$/);
    expect(faults).toEqual([]);
  });

  it('and what is long is not', () => {
    expect(typed(`awk 'BEGIN { print 1${'+1'.repeat(5000)} }'`).stdout).toBe('5001\n');
    expect(typed('f() { n=$((n + 1)); [ $n -gt 199 ] || f; }; f; echo $n').stdout).toBe('200\n');
  });
});
