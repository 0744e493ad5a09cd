// Skipped tests. A skip means that a program is missing, so under CI=true it counts as a failure.
'use strict';

const NAMES_SHOWN = 5;

const isOfRelease = ({ title }) => title.startsWith('test:release: ');

/** How many of a file's tests and groups run only before a release. */
const countReleaseOnly = (tests) => tests.filter(isOfRelease).length;

const skipsOf = (file, tests) =>
  tests
    .filter((test) => (test.status === 'pending' || test.status === 'todo') && !isOfRelease(test))
    .map(({ fullName: name }) => ({ file, name }));

const areSkipsRefused = () => process.env.CI === 'true';

/** For each file, the first names of its skipped tests. */
function skipLines(skips) {
  return [...Map.groupBy(skips, ({ file }) => file)].flatMap(([file, own]) => [
    `${own.length} skipped in ${file}: this machine lacks a program or a right that they need`,
    ...own.slice(0, NAMES_SHOWN).map(({ name }) => `    ${name}`),
    ...(own.length > NAMES_SHOWN ? [`    and ${own.length - NAMES_SHOWN} more`] : []),
  ]);
}

module.exports = { areSkipsRefused, countReleaseOnly, skipLines, skipsOf };
