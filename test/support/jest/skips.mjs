// The tests that may be skipped under CI=true. Any other skip means that a program is missing, and counts as a failure.

import { relative } from 'node:path';

const NAMES_SHOWN = 5;
const ALLOWED = [
  {
    file: 'packages/guests/nodejs/src/http2/flaws.test.ts',
    name: /^Node's own HTTP\/2 server/,
    reason: 'they compare with the server of Node.js 22 or later; the release tests run them there',
  },
];

const isOfRelease = ({ title }) => title.startsWith('test:release: ');

/** How many tests and groups of jest's JSON report run only before a release. */
export const countReleaseOnly = ({ testResults }) =>
  testResults.flatMap(({ assertionResults }) => assertionResults).filter(isOfRelease).length;

/** The skipped tests of jest's JSON report. Those that are listed above have a `reason`. */
export function skipsOf({ testResults }, root) {
  return testResults.flatMap(({ name: path, assertionResults }) => {
    const file = relative(root, path);
    return assertionResults
      .filter((test) => (test.status === 'pending' || test.status === 'todo') && !isOfRelease(test))
      .map(({ fullName: name }) => {
        const reason = ALLOWED.find((allowed) => allowed.file === file && allowed.name.test(name))?.reason;
        return { file, name, reason };
      });
  });
}

/** For each file, why its tests were skipped and the first of their names. */
export function skipLines(skips) {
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
