// The list of the drill's rules and their page match the rules' files. `pnpm reference` rewrites them.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Rule } from '@netreel/drill';
import { ROOT } from '../../support/command.js';
import { expectGenerated, expectGeneratedFile } from '../../support/markdown.js';

const SOURCES = 'packages/chaos/drill/src/rules';
const ids = readdirSync(join(ROOT, SOURCES))
  .filter((name) => name.endsWith('.ts') && name !== 'all.ts')
  .map((name) => name.replace('.ts', ''))
  .sort();

const load = async (id: string): Promise<Rule> => (await import(join(ROOT, SOURCES, `${id}.ts`))).rule;

it('the list has every rule', () => {
  const nameOf = (id: string) => id.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
  const imports = ids.map((id) => `import { rule as ${nameOf(id)} } from './${id}.js';`);
  const parts = [
    '// pnpm reference generates this list from the files beside it.',
    ["import type { Rule } from '../judge/rule.js';", ...imports].join('\n'),
    `export const RULES: readonly Rule[] = [\n${ids.map((id) => `  ${nameOf(id)},\n`).join('')}];`,
  ];
  expectGeneratedFile(`${SOURCES}/all.ts`, `${parts.join('\n\n')}\n`);
});

it('the page has every rule', async () => {
  const rules = await Promise.all(ids.map(load));
  const entries = (canFail: boolean): string[] =>
    rules.filter(({ explains }) => explains.length > 0 === canFail).map(({ id, docs }) => `### ${id}\n${docs.summary}`);
  const parts = [
    '## Rules that can fail a drill',
    'Each of these fails the drill only if a test has failed for its reason. Otherwise its finding is a warning.',
    ...entries(true),
    '## Rules that only warn',
    'These fail a drill only with `--strict`.',
    ...entries(false),
  ];
  expectGenerated('docs/rules/README.md', parts.join('\n\n'));
});
