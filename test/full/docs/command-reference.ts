// The reference of all commands, from the definitions that also print `--help`.

import { programOf } from '@netreel/cli';
import { pathsOf } from '@netreel/lab';
import { ROOT } from '../../support/command.js';
import { code, escaped, table } from '../../support/markdown.js';

type Command = ReturnType<typeof programOf>;

const ignore = (): void => undefined;
const nameOf = (command: Command): string =>
  command.parent === null ? command.name() : `${nameOf(command.parent)} ${command.name()}`;
const below = (command: Command): Command[] => command.commands.flatMap((each) => [each, ...below(each)]);

export function allCommands(): Command[] {
  return below(
    programOf({
      paths: pathsOf(ROOT, {}),
      out: ignore,
      err: ignore,
      notice: ignore,
      exit: ignore,
      raw: { out: ignore, err: ignore },
      colour: false,
      taken: () => Promise.resolve(),
    }),
  );
}

function section(command: Command): string {
  const help = command.createHelp();
  const rows = [
    ...command.registeredArguments.map((each) => [each.name(), help.argumentDescription(each)]),
    ...command.options.filter(({ hidden }) => !hidden).map((each) => [each.flags, help.optionDescription(each)]),
  ]
    .filter(([, text]) => text !== '')
    .map(([term, text]) => [code(term!), escaped(text!)]);
  const description = command.description();
  return [
    `## ${nameOf(command)}`,
    code(help.commandUsage(command)),
    escaped(description.charAt(0).toUpperCase() + description.slice(1)),
    ...(rows.length === 0 ? [] : [table(['Argument or option', 'Meaning'], rows)]),
  ].join('\n\n');
}

export function commandReference(): string {
  const commands = allCommands().filter((command) =>
    command.parent!.createHelp().visibleCommands(command.parent!).includes(command),
  );
  const link = (command: Command): string => `[${command.name()}](#${nameOf(command).replaceAll(' ', '-')})`;
  const groups = [...new Set(commands.map((command) => command.helpGroup()))].filter((group) => group !== '');
  const index = groups.map((group) => [
    group.replace(/:$/, ''),
    commands
      .filter((command) => command.helpGroup() === group)
      .map(link)
      .join(', '),
  ]);
  return [table(['Group', 'Commands'], index), ...commands.map(section)].join('\n\n');
}
