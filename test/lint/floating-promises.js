// Prints the promises that nothing awaits in the given folders, exempt files included. It needs a build.
// The rule needs types. One program serves all packages, since one for each takes minutes.

import { relative, resolve } from 'node:path';
import { Linter } from 'eslint';
import ts from 'typescript';
import typescript from 'typescript-eslint';

const files = process.argv
  .slice(2)
  .flatMap((folder) => ts.sys.readDirectory(resolve(folder), ['.ts', '.tsx'], ['**/*.test.ts']));
const program = ts.createProgram(files, {
  strict: true,
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.Preserve,
  jsx: ts.JsxEmit.ReactJSX,
  jsxImportSource: 'preact',
  types: ['node'],
});
const config = [
  typescript.configs.base,
  {
    files: ['**/*.ts', '**/*.tsx'],
    // The program has the types of all globals. Without `lib`, the parser would define them again for each file.
    languageOptions: { parserOptions: { programs: [program], lib: [] } },
    rules: { '@typescript-eslint/no-floating-promises': 'error' },
  },
];

const linter = new Linter();
for (const filename of files) {
  const { text } = program.getSourceFile(filename);
  for (const { line, message } of linter.verify(text, config, { filename, allowInlineConfig: false })) {
    console.log(`${relative('.', filename)}:${line}: ${message}`);
    process.exitCode = 1;
  }
}
