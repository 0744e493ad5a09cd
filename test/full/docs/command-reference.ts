// The list of all commands, from the definitions that also print `--help`.

import { printersOf, programOf } from '@netreel/cli';
import { pathsOf } from '@netreel/lab';
import { ROOT } from '../../support/command.js';
import { code, escaped, table } from '../../support/markdown.js';

type Command = ReturnType<typeof programOf>;

const ignore = (): void => undefined;
const below = (command: Command): Command[] => command.commands.flatMap((each) => [each, ...below(each)]);

export function allCommands(): Command[] {
  return below(
    programOf({
      paths: pathsOf(ROOT, {}),
      ...printersOf({ out: ignore, err: ignore }),
      exit: ignore,
      colour: false,
      taken: () => Promise.resolve(),
    }),
  );
}

/** The command and those below it, without the hidden ones. */
function rowsOf(command: Command): string[][] {
  const help = command.createHelp();
  const description = command.description();
  return [
    [
      code(help.commandUsage(command).replace(' [options]', '')),
      escaped(description.charAt(0).toUpperCase() + description.slice(1)),
    ],
    ...visibleBelow(command).flatMap(rowsOf),
  ];
}

const visibleBelow = (parent: Command): Command[] =>
  parent.commands.filter((command) => parent.createHelp().visibleCommands(parent).includes(command));

export function commandReference(): string {
  const program = allCommands()[0]!.parent!;
  return [...Map.groupBy(visibleBelow(program), (command) => command.helpGroup().replace(/:$/, ''))]
    .map(([group, commands]) => `## ${group}\n\n${table(['Command', 'What it does'], commands.flatMap(rowsOf))}`)
    .join('\n\n');
}
