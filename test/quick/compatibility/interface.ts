// The public interface as lines of text. A compatible change only adds lines.

import { join } from 'node:path';
import type { programOf } from '@netreel/cli';
import ts from 'typescript-syntax';

type Command = ReturnType<typeof programOf>;
type Option = Command['options'][number];

/** Every command with each accepted number of arguments, its options, and their choices. */
export function commandLines(parent: Command, path = 'netreel'): string[] {
  return [
    ...callForms(parent).map((words) => [path, ...words].join(' ')),
    ...parent.options.flatMap(optionForms).map((form) => `${path} ${form}`),
    ...parent.commands.flatMap((command) =>
      [command.name(), ...command.aliases()].flatMap((name) => commandLines(command, `${path} ${name}`)),
    ),
  ];
}

function callForms({ registeredArguments, options }: Command): string[][] {
  const forms: string[][] = [];
  const words = options.filter(({ mandatory }) => mandatory).map(({ long }) => `${long} VALUE`);
  for (const { required, variadic, argChoices = [] } of registeredArguments) {
    if (!required) forms.push([...words]);
    forms.push(...argChoices.map((choice) => [...words, choice]));
    if (variadic) forms.push([...words, 'ARG...']);
    words.push('ARG');
  }
  return [...forms, words];
}

function optionForms({ short, long, required, optional, variadic, argChoices = [], envVar }: Option): string[] {
  const endings = argChoices.map((choice) => ` ${choice}`);
  if (!required) endings.push('');
  if (required || optional) endings.push(' VALUE');
  if (variadic) endings.push(' VALUE...');
  if (envVar !== undefined) endings.push(` $${envVar}`);
  return [short, long].filter(Boolean).flatMap((flag) => endings.map((ending) => `[${flag}${ending}]`));
}

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly definitions?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
}

/** Every key of a JSON Schema by its path, and the values of enumerations. */
export function scenarioLines(schema: Schema, path = 'scenario'): string[] {
  const { properties = {}, definitions = {}, additionalProperties, items, anyOf = [], oneOf = [] } = schema;
  // `{ random: … }` may replace any value.
  const keys = Object.entries(properties).filter(([key]) => key !== 'random');
  const values = schema.enum ?? [schema.const].filter((value) => value !== undefined);
  return [
    path,
    ...values.map((value) => `${path}: ${String(value)}`),
    ...keys.flatMap(([key, value]) => scenarioLines(value, `${path}.${key}`)),
    ...[...anyOf, ...oneOf].flatMap((alternative) => scenarioLines(alternative, path)),
    ...(items === undefined ? [] : scenarioLines(items, `${path}[]`)),
    ...(typeof additionalProperties === 'object' ? scenarioLines(additionalProperties, `${path}.*`) : []),
    ...Object.entries(definitions).flatMap(([name, value]) => scenarioLines(value, `${path} ${name}`)),
  ];
}

/** The exports of a module, with the public members of its types. Other packages are not read. */
export function exportLines(moduleName: string, file: string): string[] {
  // The library hands on the types of its figures.
  const paths = { '@netreel/views': [join(__dirname, '../../../packages/cluster/views/src/index.ts')] };
  const options = { lib: ['lib.es5.d.ts'], types: [], module: ts.ModuleKind.Node16, paths };
  const host = ts.createCompilerHost(options);
  host.directoryExists = (path) => !path.includes('node_modules') && ts.sys.directoryExists(path);
  const program = ts.createProgram([file], options, host);
  const checker = program.getTypeChecker();
  const isPublic = (declaration: ts.Declaration): boolean =>
    !program.isSourceFileDefaultLibrary(declaration.getSourceFile())
    && (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0
    && !ts.getJSDocTags(declaration).some(({ tagName }) => tagName.text === 'internal');

  const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
  return checker.getExportsOfModule(module).flatMap((exported) => {
    const isType = exported.declarations!.some(ts.isTypeOnlyExportDeclaration);
    const members = checker
      .getDeclaredTypeOfSymbol(exported)
      .getProperties()
      .filter(({ name, declarations = [] }) => /^[a-z]/i.test(name) && declarations.every(isPublic));
    return [
      `import ${moduleName}: ${isType ? 'type ' : ''}${exported.name}`,
      ...members.map(({ name }) => `import ${moduleName}: ${exported.name}.${name}`),
    ];
  });
}
