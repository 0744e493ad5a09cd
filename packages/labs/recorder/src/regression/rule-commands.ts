// The iptables commands that turn one output of iptables-save into another.

import { commandLine } from '@netreel/clone';

interface Chain {
  readonly table: string;
  readonly name: string;
  /** `-` for a user's chain. */
  readonly policy: string;
  readonly rules: string[];
}

/** `tool` is `iptables` or `ip6tables`. As far as possible, each command also works without the others. */
export function ruleCommands(tool: string, before: string, after: string): string[] {
  const [old, now] = [chainsOf(before), chainsOf(after)];
  const line = ({ table, name }: Chain, verb: string, rest = ''): string =>
    commandLine([tool, ...(table === 'filter' ? [] : ['-t', table]), verb, name, ...wordsOf(rest)]);
  const gone = [...old].flatMap(([key, chain]) => (now.has(key) ? [] : chain));
  return [
    ...[...now].flatMap(([key, chain]) => (chain.policy === '-' && !old.has(key) ? line(chain, '-N') : [])),
    ...[...now].flatMap(([key, chain]) =>
      edits(old.get(key)?.rules ?? [], chain.rules).map(([verb, rest]) => line(chain, verb, rest)),
    ),
    ...gone.map((chain) => line(chain, '-F')),
    ...gone.filter(({ policy }) => policy === '-').map((chain) => line(chain, '-X')),
    ...[...now].flatMap(([key, chain]) =>
      ['-', old.get(key)?.policy ?? 'ACCEPT'].includes(chain.policy) ? [] : line(chain, '-P', chain.policy),
    ),
  ];
}

/** By table and name. */
function chainsOf(saved: string): Map<string, Chain> {
  const chains = new Map<string, Chain>();
  let table = '';
  for (const line of saved.split('\n')) {
    const [, kind, name = '', rest = ''] = /^(\*|:|-A )(\S+) ?(.*)/.exec(line) ?? [];
    if (kind === '*') table = name;
    else if (kind === ':') chains.set(`${table} ${name}`, { table, name, policy: rest.split(' ')[0]!, rules: [] });
    else if (kind !== undefined) chains.get(`${table} ${name}`)!.rules.push(rest);
  }
  return chains;
}

/** Insertions go from the last to the first, so that each position counts only the rules that stay. */
function edits(before: readonly string[], after: readonly string[]): [verb: string, rest: string][] {
  if (after.length === 0 && before.length > 1) return [['-F', '']];
  const kept = new Set<number>();
  let next = 0;
  const added = after.flatMap((rule) => {
    const place = before.indexOf(rule, next);
    if (place < 0) return { rule, behind: kept.size };
    kept.add(place);
    next = place + 1;
    return [];
  });
  const isLast = ({ behind }: (typeof added)[number]): boolean => behind === kept.size;
  return [
    ...before.filter((_, place) => !kept.has(place)).map((rule): [string, string] => ['-D', rule]),
    ...added.filter(isLast).map(({ rule }): [string, string] => ['-A', rule]),
    ...added
      .filter((each) => !isLast(each))
      .reverse()
      .map(({ rule, behind }): [string, string] => ['-I', behind === 0 ? rule : `${behind + 1} ${rule}`]),
  ];
}

const wordsOf = (rule: string): string[] =>
  (rule.match(/"(?:\\.|[^"\\])*"|\S+/g) ?? []).map((word) =>
    word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, '$1') : word,
  );
