// Finds promises that nothing awaits, in every package with I/O, exempt files included. The rule needs types, so it
// is kept apart from the other rules, which are cheap and cached by file.

import { defineConfig, globalIgnores } from 'eslint/config';
import typescript from 'typescript-eslint';

export default defineConfig(globalIgnores(['**/*.test.ts', '**/*.?(c|m)js']), typescript.configs.base, {
  files: ['**/*.ts', '**/*.tsx'],
  languageOptions: { parserOptions: { project: true } },
  linterOptions: { reportUnusedDisableDirectives: 'off' },
  rules: { '@typescript-eslint/no-floating-promises': 'error' },
});
