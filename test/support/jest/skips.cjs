// The tests that may be skipped under CI=true. Any other skip means that a program is missing, and counts as a failure.
'use strict';

const NAMES_SHOWN = 5;
const ALLOWED = [
  {
    file: 'packages/guests/nodejs/src/http2/flaws.test.ts',
    name: /^Node's own HTTP\/2 server/,
    reason: 'they compare with the server of Node.js 22 or later; CI runs them on 24',
  },
];

const isOfRelease = ({ title }) => title.startsWith('test:release: ');

/** How many of a file's tests and groups run only before a release. */
const countReleaseOnly = (tests) => tests.filter(isOfRelease).length;

/** The skipped tests of a file. Those that are listed above have a `reason`. */
function skipsOf(file, tests) {
  return tests
    .filter((test) => (test.status === 'pending' || test.status === 'todo') && !isOfRelease(test))
    .map(({ fullName: name }) => {
      const reason = ALLOWED.find((allowed) => allowed.file === file && allowed.name.test(name))?.reason;
      return { file, name, reason };
    });
}

const isRefused = ({ reason }) => process.env.CI === 'true' && reason === undefined;

/** For each file, why its tests were skipped and the first of their names. */
function skipLines(skips) {
  return [...new Set(skips.map(({ file }) => file))].flatMap((file) => {
    const own = skips.filter((each) => each.file === file);
    const reasons = new Set(
      own.map(({ reason }) => reason ?? 'this machine lacks a program or a right that they need'),
    );
    return [
      `${own.length} skipped in ${file}: ${[...reasons].join('; ')}`,
      ...own.slice(0, NAMES_SHOWN).map(({ name }) => `    ${name}`),
      ...(own.length > NAMES_SHOWN ? [`    and ${own.length - NAMES_SHOWN} more`] : []),
    ];
  });
}

module.exports = { countReleaseOnly, isRefused, skipLines, skipsOf };
