import { SECOND } from '@netreel/sim';
import { alone } from '../testing.js';

const doubled = (count: number, line: (place: number) => string): string =>
  Array.from({ length: count }, (_, place) => line(place)).join('\n');

test.each([
  ['arguments that double', 'set -- a; while :; do set -- "$@" "$@"; done', /out of memory/],
  ['arguments that double by recursion', 'f() { f "$@" "$@"; }; f a', /out of memory/],
  ['an array that doubles', 'a=(1); for i in {1..40}; do a+=("${a[@]}"); done', /out of memory/],
  ['long local variables', 'f() { local x=$x$x; f; }; x=a; f', /out of memory/],
  ['braces', `echo ${'{a,b}'.repeat(40)}`, /out of memory/],
  ['braces within braces', `echo ${'{a,'.repeat(5000)}b${'}'.repeat(5000)}`, /nested too deeply/],
  [
    'aliases that double',
    `${doubled(40, (place) => `alias a${place}='a${place + 1}; a${place + 1}'`)}\na0`,
    /too many aliases/,
  ],
  ['a script that reads itself', 'echo ". /tmp/s" > /tmp/s; . /tmp/s', /nested too deeply/],
  ['a trap that raises itself', 'trap "kill $$; :" TERM; kill $$', /nested too deeply/],
  ['process substitutions', `cat ${'<(cat '.repeat(5000)}${')'.repeat(5000)}`, /nested too deeply/],
  ['a subscript that names its array', 'a="a[a]"; echo $((a))', /recursion|nested too deeply/],
  ['references in a circle', 'declare -n a=b b=a; echo $a', /circular/],
  ['a line without end', 'read x < /dev/zero', /out of memory/],
])('the shell alone ends at %s', (_name, script, message) => {
  const lab = alone();
  lab.machine.onFailure = ({ error }) => {
    throw error;
  };
  const ran = lab.run('alone', ['bash', '-c', script], { pidns: 'box', limits: { memoryBytes: 2 ** 19 } });
  expect(ran.exitCode === 137 ? 'out of memory' : ran.stderr).toMatch(message);
});

test.each([
  ['a pattern that goes up and down', `echo /${'*/../'.repeat(30)}*`],
  [
    'variables that double an expression',
    `${doubled(60, (place) => `v${place}=v${place + 1}+v${place + 1}`)}\n: $((v0))`,
  ],
])('%s uses up the processor, and is ended', (_name, script) => {
  expect(alone().run('alone', ['sh', '-c', script]).exitCode).toBe(152);
});

test('a long command on standard input is read once', () => {
  const text = `wc -l <<END\n${'a line\n'.repeat(20_000)}END\necho over\n`;
  expect(alone().run('alone', ['sh'], { stdin: { text } }).stdout).toBe('20000\nover\n');
});

test('a loop with large expansions takes its time', () => {
  const script = 'x=$(printf %20000s); while [ $((i += 1)) -le 5 ]; do y=${x// /ab}; done';
  expect(alone().run('alone', ['sh', '-c', script]).endedAt).toBeGreaterThan(SECOND / 20);
});

test('a loop that only continues lets time pass', () => {
  const ran = alone().run('alone', ['timeout', '1', 'sh', '-c', 'while continue; do :; done']);
  expect([ran.exitCode, ran.endedAt]).toEqual([143, SECOND]);
});
