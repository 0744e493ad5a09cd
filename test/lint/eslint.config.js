// The linter's rules: the recommended sets of ESLint and typescript-eslint, for every file that is not in
// `exempt-files.txt`. That list holds the files which were there before the linter; it is never added to, except that a
// file which moves takes its line along.

import { readFileSync } from 'node:fs';
import eslint from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import typescript from 'typescript-eslint';

const exempt = readFileSync(new URL('exempt-files.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n');

export default defineConfig(
  globalIgnores(['**/dist/', '**/node_modules/', '.netreel/', 'coverage/', ...exempt]),
  eslint.configs.recommended,
  typescript.configs.recommended,
  { languageOptions: { globals: globals.node } },
  { files: ['**/*.cjs'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
  { files: ['**/*.test.ts', 'test/**/*.ts'], languageOptions: { globals: globals.jest } },
);
