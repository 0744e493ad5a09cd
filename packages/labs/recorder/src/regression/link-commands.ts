// The commands of ip and sysctl that turn one input of the lab's ip-restore into another.

import { commandLine } from '@netreel/clone';

/** The words that add and that remove an entry, by the first word of its line. */
const VERBS: Readonly<Record<string, readonly [add: string, remove: string]>> = {
  address: ['address replace', 'address del'],
  route: ['route replace', 'route del'],
  route6: ['-6 route replace', '-6 route del'],
  rule: ['rule add', 'rule del'],
  neighbour: ['neighbour replace', 'neighbour del'],
};

/** No command of a namespace sets the other end of its veth pair, so those lines are left out. */
export function linkCommands(before: string, after: string): string[] {
  const [old, now] = [entriesOf(before), entriesOf(after)];
  const isKnown = (name: string): boolean => [...old].some((entry) => entry.startsWith(`link ${name} `));
  const only = (entries: Set<string>, others: Set<string>): string[][] =>
    [...entries].filter((entry) => !others.has(entry)).map((entry) => entry.split(' '));
  const removals = only(old, now)
    .reverse()
    .flatMap(([kind, ...words]) => (VERBS[kind!] ? [['ip', ...VERBS[kind!]![1].split(' '), ...words]] : []));
  const additions = only(now, old).flatMap(([kind, ...words]): string[][] => {
    if (kind === 'sysctl') return [['sysctl', '-w', settingOf(words[0]!)]];
    if (kind !== 'link') return VERBS[kind!] ? [['ip', ...VERBS[kind!]![0].split(' '), ...words]] : [];
    const [name = '', ...rest] = words;
    if (rest[0] === 'absent') return [['ip', 'link', 'del', name]];
    const making = rest.indexOf('else');
    return [
      ...(isKnown(name) ? [] : [['ip', 'link', 'add', name, ...rest.slice(making + 1)]]),
      ['ip', 'link', 'set', name, ...rest.slice(0, making)],
    ];
  });
  return [...removals, ...additions].map(commandLine);
}

const entriesOf = (text: string): Set<string> =>
  new Set(
    text
      .split('\n')
      .filter(Boolean)
      .flatMap((line) =>
        line.startsWith('sysctl ') ? line.match(/(?<= )\S+/g)!.map((each) => `sysctl ${each}`) : line,
      ),
  );

/** sysctl takes dots for slashes, unless the name of a link has a dot. */
const settingOf = (pair: string): string =>
  /^[^=]*\./.test(pair) ? `net/${pair}` : `net.${pair.replaceAll('/', '.')}`;
