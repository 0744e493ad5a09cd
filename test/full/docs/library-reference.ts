// The reference of the library: each function and class with its comment. The declarations in the package say the rest.

import { posix } from 'node:path';
import ts from 'typescript-syntax';
import { LACKING } from '../../../packages/interfaces/library/src/lacking-keys.js';
import { sourceOf } from '../../quick/tidy/tree.js';
import { code, table } from '../../support/markdown.js';

const FOLDER = 'packages/interfaces/library/src';

interface Export {
  readonly name: string;
  /** The first declaration, which has the comment. */
  readonly declaration: ts.Statement;
}

export function libraryReference(): string {
  const exports = exportedValues().sort((one, other) => one.name.localeCompare(other.name, 'en'));
  const isClass = ({ name }: Export): boolean => /^[A-Z]/.test(name);
  const rowsOf = (some: readonly Export[]): string[][] =>
    some.map(({ name, declaration }) => [code(name + parametersOf(declaration)), meaningOf(declaration)]);
  return [
    '## Functions',
    table(['Function', 'What it does'], rowsOf(exports.filter((each) => !isClass(each)))),
    '## Classes',
    table(['Class', 'What it is'], rowsOf(exports.filter(isClass))),
    '## Keys that are no options',
    lackingKeys(),
  ].join('\n\n');
}

/** The functions and classes. `Lab` and `Host` are classes, but exported as types, since only `startLab` makes them. */
function exportedValues(): Export[] {
  return sourceOf(`${FOLDER}/index.ts`)
    .statements.filter(ts.isExportDeclaration)
    .flatMap((line) => {
      const file = posix.join(FOLDER, (line.moduleSpecifier as ts.StringLiteral).text.replace(/\.js$/, '.ts'));
      return (line.exportClause as ts.NamedExports).elements.flatMap(({ name: { text: name } }) => {
        const declaration = sourceOf(file).statements.find((each) => nameOf(each) === name);
        if (line.isTypeOnly && !(declaration && ts.isClassDeclaration(declaration))) return [];
        if (declaration === undefined) throw new Error(`${file} does not declare ${name}`);
        return [{ name, declaration }];
      });
    });
}

function nameOf(statement: ts.Statement): string | undefined {
  const named = ts.isVariableStatement(statement) ? statement.declarationList.declarations[0]! : statement;
  return (named as ts.NamedDeclaration).name?.getText();
}

function parametersOf(declaration: ts.Statement): string {
  if (!ts.isFunctionDeclaration(declaration)) return '';
  const names = declaration.parameters.map(
    ({ name, questionToken, initializer }) =>
      (ts.isIdentifier(name) ? name.text : 'options')
      + (questionToken === undefined && initializer === undefined ? '' : '?'),
  );
  return `(${names.join(', ')})`;
}

/** The comment, and of a class that is no error also its public members. */
function meaningOf(declaration: ts.Statement): string {
  const comment = (ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(declaration).at(-1)?.comment) ?? '')
    .replace(/\{@link ([\w.]+) ?\}/g, '`$1`')
    .replaceAll('\n', ' ');
  if (!ts.isClassDeclaration(declaration) || declaration.name!.text.endsWith('Failed')) return comment;
  const names = declaration.members.filter(isPublic).map((member) => code(member.name!.getText()));
  return comment && `${comment} It has ${[...new Set(names)].join(', ')}.`;
}

const isPublic = (member: ts.ClassElement): boolean =>
  member.name !== undefined
  && ts.isIdentifier(member.name)
  && (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0
  && !ts.getJSDocTags(member).some(({ tagName }) => tagName.text === 'internal');

function lackingKeys(): string {
  const keysWith = (reason: string): string[] => Object.keys(LACKING).filter((key) => LACKING[key] === reason);
  return table(
    ['Key of a scenario', 'Reason'],
    [...new Set(Object.values(LACKING))].map((reason) => [keysWith(reason).map(code).join(', '), reason]),
  );
}
