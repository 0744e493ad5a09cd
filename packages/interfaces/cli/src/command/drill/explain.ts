// netreel explain [RULE]: describes a rule of the drill, or lists the rules.

import { RULES, UNEXPLAINED, mustBeRule } from '@netreel/drill';
import { UNEXPLAINED_SUMMARY, ruleText } from '../../report/rule/text.js';
import type { CommandContext } from '../context.js';

export function explainCommand({ paths, out }: CommandContext, rule: string | undefined): void {
  if (rule === undefined) return out(listOfRules());
  mustBeRule(rule);
  out(ruleText(paths.root, rule));
}

function listOfRules(): string {
  const rules = [...RULES, { id: UNEXPLAINED, docs: { summary: UNEXPLAINED_SUMMARY } }];
  const width = Math.max(...rules.map(({ id }) => id.length));
  return rules.map(({ id, docs }) => `${id.padEnd(width)}  ${docs.summary}\n`).join('');
}
