// The reference pages match the code. `pnpm reference` rewrites them.

import { files, isTest, read } from '../../quick/tidy/tree.js';
import { allCommands, commandReference } from './command-reference.js';
import { libraryReference } from './library-reference.js';
import { libraryTypes } from './library-types.js';
import { expectGenerated, expectGeneratedFile, pageText } from '../../support/markdown.js';
import { checkReference, faultReference, keyReference } from './scenario-reference.js';
import { searchReference } from './search-reference.js';
import { systemCallReference } from './system-call-reference.js';

it("the library's types are current", () => {
  for (const [path, text] of libraryTypes()) expectGeneratedFile(path, text);
});

it.each([
  ['docs/reference/commands.md', commandReference],
  ['docs/reference/scenario-keys.md', keyReference],
  ['docs/reference/faults.md', faultReference],
  ['docs/reference/checks.md', checkReference],
  ['docs/reference/search.md', searchReference],
  ['docs/reference/library.md', libraryReference],
  ['docs/reference/system-calls.md', systemCallReference],
])(
  '%s is current, and describes every entry',
  (page, generate) => {
    const generated = generate();
    expectGenerated(page, generated);
    expect(generated.split('\n').filter((line) => line.includes('|  |'))).toEqual([]);
  },
  120_000,
);

it('every option has a description', () => {
  expect(
    allCommands().flatMap((command) =>
      command.options
        .filter(({ description, hidden }) => description === '' && !hidden)
        .map(({ flags }) => `${command.name()} ${flags}`),
    ),
  ).toEqual([]);
});

it('the pages on settings name exactly the variables that the sources use', () => {
  const variablesIn = (text: string) => [...new Set(text.match(/\bNETREEL_[A-Z0-9_]+/g))].sort();
  const sources = files.filter(
    (path) => /^((packages\/[^/]+|services)\/[^/]+\/src\/|deploy\/bootstrap\/|netreel$)/.test(path) && !isTest(path),
  );
  const section = (page: string, heading: string): string =>
    pageText(page).split(`## ${heading}\n`)[1]!.split('\n## ')[0]!;
  const documented = [
    pageText('docs/reference/settings.md'),
    section('deploy/reference.md', 'Variables'),
    section('packages/io/runtime/README.md', 'Variables for development'),
  ];
  expect(variablesIn(documented.join('\n'))).toEqual(variablesIn(sources.map(read).join('\n')));
});
