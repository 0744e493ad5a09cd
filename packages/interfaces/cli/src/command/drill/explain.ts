// netreel explain [RULE]: prints a rule's page of the manual, or lists the rules.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RULES, UNEXPLAINED, mustBeRule } from '@netreel/drill';
import type { CommandContext } from '../context.js';

export function explainCommand({ paths, out }: CommandContext, rule: string | undefined): void {
  if (rule === undefined) return out(listOfRules());
  mustBeRule(rule);
  const folder = join(paths.root, 'docs', 'rules');
  out(plainText(readFileSync(join(folder, `${rule}.md`), 'utf8'), folder));
}

function listOfRules(): string {
  const rules = [...RULES, { id: UNEXPLAINED, docs: { summary: 'No rule knows the cause.' } }];
  const width = Math.max(...rules.map(({ id }) => id.length));
  return rules.map(({ id, docs }) => `${id.padEnd(width)}  ${docs.summary}\n`).join('');
}

/** Code is indented, and a link becomes the path of its file. */
function plainText(markdown: string, folder: string): string {
  return markdown
    .replace(/^<!--.*-->\n+|^#+ /gm, '')
    .replace(/\[([^\]\n]+)\]\((\.[^)#]+)[^)]*\)/g, (_, words, path) => `${words} (${join(folder, path)})`)
    .replace(/^```.*\n([^]*?)^```\n/gm, (_, code: string) => code.replace(/^(?=.)/gm, '    '));
}
