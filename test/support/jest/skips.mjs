// The tests that may be skipped under CI=true. Any other skip means that a program is missing, and counts as a failure.

import { relative } from 'node:path';

const ALLOWED = [
  {
    file: 'packages/nodejs/src/http2/flaws.test.ts',
    name: /^Node's own HTTP\/2 server/,
    reason: 'they compare with the server of Node.js 22 or later; the release tests run them there',
  },
];

/** The skipped tests of jest's JSON report that are not listed above, as `FILE: NAME`. */
export function unexpectedSkips({ testResults }, root) {
  return testResults.flatMap(({ name: path, assertionResults }) => {
    const file = relative(root, path);
    return assertionResults
      .filter(({ status }) => status === 'pending' || status === 'todo')
      .filter(({ fullName }) => !ALLOWED.some((allowed) => allowed.file === file && allowed.name.test(fullName)))
      .map(({ fullName }) => `${file}: ${fullName}`);
  });
}
