// Replaces the steps that load whole tables by the commands that an operator would type for the same effect.

import { type Draft, commandOf, rewritten, stepsOf } from './draft.js';
import { type Step, inputOf } from '@netreel/clone';
import { runDraft } from './experiment.js';
import { linkCommands } from './link-commands.js';
import { ruleCommands } from './rule-commands.js';

const LOAD = /^(nsenter .* |)(ip6?tables|ip)-restore\b/;
const SEPARATOR = '-----';

interface Load {
  readonly host: string;
  readonly line: string;
  /** Enters a container; empty for the host. */
  readonly prefix: string;
  readonly tool: string;
}

/**
 * A run shows what each load changes. The set-up thus keeps the simulated engine's own rules, whatever is left out
 * later, and adds to them what the real host had besides.
 */
export async function withRuleCommands(draft: Draft): Promise<Draft> {
  const saving = rewritten(draft, (step) => {
    const { host, line, prefix, tool = 'ip' } = loadOf(step) ?? {};
    const save = `${prefix}${tool}-save`;
    return [tool === 'ip' ? step : { [host!]: [save, `echo ${SEPARATOR}`, line, save].join('\n') }];
  });
  const { results } = await runDraft(saving);
  const printed = new Map(stepsOf(draft).map((step, place) => [step, results[place]?.stdout ?? '']));
  return rewritten(draft, (step) => {
    const load = loadOf(step);
    const [before, after] = printed.get(step)!.split(`${SEPARATOR}\n`);
    return load && after !== undefined ? stepsIn(load, ruleCommands(load.tool, before!, after)) : [step];
  });
}

/** Each load of links and routes in that part becomes its difference from the one before it in its namespace. */
export function withLinkCommands(draft: Draft, part: 'setup' | 'change'): Draft {
  const loaded = new Map<string, string>();
  return rewritten(draft, (step) => {
    const load = loadOf(step);
    if (load?.tool !== 'ip') return [step];
    const [key, text] = [`${load.host} ${load.prefix}`, inputOf(load.line)];
    const before = loaded.get(key) ?? '';
    loaded.set(key, text);
    return draft[part].includes(step) ? stepsIn(load, linkCommands(before, text)) : [step];
  });
}

function loadOf(step: Step): Load | undefined {
  const command = commandOf(step);
  const [, prefix = '', tool] = LOAD.exec(command?.line ?? '') ?? [];
  return tool === undefined ? undefined : { ...command!, prefix, tool };
}

const stepsIn = ({ host, prefix }: Load, lines: readonly string[]): Step[] =>
  lines.map((line) => ({ [host]: prefix + line }));
