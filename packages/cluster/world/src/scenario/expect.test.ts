import { javascriptExpression } from '@netreel/patterns';
import { complaintsAbout } from './expect.js';
import type { CommandResult } from './session.js';

const PULL = [
  "Unable to find image 'nginx:latest' locally",
  'latest: Pulling from library/nginx',
  'a2abf6c4d29d: Pull complete',
  'Digest: sha256:0d17',
  'Status: Downloaded newer image for nginx:latest',
];
const REFUSED = 'docker: Error response from daemon: network nowhere not found.';

test.each([
  ["the daemon's refusal after a pull", [...PULL, REFUSED, "See 'docker run --help'."], `: ${REFUSED}`],
  ["a program's words after a pull", [...PULL, "cat: can't open 'x'", 'more'], ": cat: can't open 'x'"],
  [
    'the error of a stack trace',
    ['/app/a.js:1', 'throw new TypeError(no);', '^', '', 'TypeError: no', '    at a.js'],
    ': TypeError: no',
  ],
  ['nothing of a pull that went well', PULL, ''],
])('a wrong exit status quotes %s', (_name, lines, quote) => {
  const result = { exit: 1, stdout: '', stderr: `${lines.join('\n')}\n` } as CommandResult;
  expect(complaintsAbout(undefined, result)).toEqual([`exit 0 expected, was 1${quote}`]);
});

test('a search that is given up meets neither stdout nor not', () => {
  const expression = javascriptExpression(String.raw`(a+)+\1[bc]`);
  const match = { source: '/…/', matches: (text: string) => expression.matches(text) };
  const result = { exit: 0, stdout: 'a'.repeat(60), stderr: '' } as CommandResult;
  expect(complaintsAbout({ stdout: match, not: match }, result)).toEqual([
    expect.stringMatching(/^stdout should match .* too many steps/),
    expect.stringMatching(/^stdout must not match .* too many steps/),
  ]);
});
