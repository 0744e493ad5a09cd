// Options that name a file to write. Before a command begins, each is checked against what it would replace.

import { type Command, Option } from 'commander';
import { type OutputName, mustReplaceOnlyTheirKind } from '@netreel/reports';

const declared = new WeakMap<Option, OutputName>();

export function output(flags: string, description: string, kind: OutputName): Option {
  const option = new Option(flags, description);
  declared.set(option, kind);
  return option;
}

export const isOutput = (option: Option): boolean => declared.has(option);

export function checkOutputs(command: Command): void {
  const valuesOf = (option: Option): string[] =>
    [(command.getOptionValue(option.attributeName()) as string | string[] | undefined) ?? []].flat();
  const outputs = command.options.filter((option) => isOutput(option) && valuesOf(option).length > 0);
  if (outputs.length === 0) return;
  const inputs = [
    ...command.registeredArguments.flatMap((argument, place) =>
      argument.name().startsWith('file') ? ((command.processedArgs[place] as string | string[] | undefined) ?? []) : [],
    ),
    ...command.options.filter((option) => !isOutput(option) && /file\W*>$/.test(option.flags)).flatMap(valuesOf),
  ];
  mustReplaceOnlyTheirKind(
    outputs.map((option) => ({ option: option.long!, path: valuesOf(option)[0]!, kind: declared.get(option)! })),
    inputs,
  );
}
