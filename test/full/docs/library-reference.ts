// The reference of the library: the declaration of each export, with its comments, as editors show it.

import { posix } from 'node:path';
import ts from 'typescript-syntax';
import { LACKING } from '../../../packages/interfaces/library/src/lacking-keys.js';
import { files, read, sourceOf } from '../../quick/tidy/tree.js';
import { code, table } from '../../support/markdown.js';
import { originOf } from './library-types.js';

const FOLDER = 'packages/interfaces/library/src';

function declarationsOf(file: string): readonly ts.Statement[] {
  const { outputText } = ts.transpileDeclaration(read(file), { compilerOptions: { stripInternal: true } });
  return ts.createSourceFile('module.d.ts', outputText, ts.ScriptTarget.Latest, true).statements;
}

function nameOf(statement: ts.Statement): string | undefined {
  const named = ts.isVariableStatement(statement) ? statement.declarationList.declarations[0]! : statement;
  return (named as ts.NamedDeclaration).name?.getText();
}

const publicText = (declaration: string): string =>
  declaration
    .trim()
    .replace(/^export (declare )?/m, '')
    .replace(/^( *\/\*\*.*\*\/\n)? *private .*\n/gm, '')
    .replace(/^( {4})+/gm, (indent) => ' '.repeat(indent.length / 2));

/** An interface that is made from a scenario's shape names its key, and shows only the members that differ. */
function textOf(statement: ts.Statement): string {
  const origin = originOf(nameOf(statement)!);
  if (origin === undefined || !ts.isInterfaceDeclaration(statement)) return publicText(statement.getFullText());
  const head = statement.getSourceFile().text.slice(statement.pos, statement.members.pos);
  const own = statement.members.filter((member) => origin.ownMembers.includes(member.name!.getText()));
  const keys = origin.key === '' ? 'The top-level keys' : `The keys below \`${origin.key.replace('*', 'NAME')}\``;
  const note = `    // ${keys} of a scenario${own.length > 0 ? ', with these differences:' : '.'}`;
  return publicText(`${head}\n${note}${own.map((member) => member.getFullText()).join('')}\n}`);
}

/** The interface that a file of the library hands on from another package. */
function handedOn(file: string, name: string): ts.Statement[] {
  const [, from] = new RegExp(`^export type \\{.*\\b${name}\\b.*'@netreel/(.*)';`, 'm').exec(read(file)) ?? [];
  const origin = files.find(
    (path) => path.includes(`/${from!}/src/`) && read(path).includes(`export interface ${name} `),
  );
  if (origin === undefined) throw new Error(`${file} does not declare ${name}`);
  return declarationsOf(origin).filter((each) => nameOf(each) === name);
}

export function libraryReference(): string {
  const sections = sourceOf(`${FOLDER}/index.ts`)
    .statements.filter(ts.isExportDeclaration)
    .flatMap((line) => {
      const file = posix.join(FOLDER, (line.moduleSpecifier as ts.StringLiteral).text.replace(/\.js$/, '.ts'));
      const declarations = declarationsOf(file);
      return (line.exportClause as ts.NamedExports).elements.map(({ name: { text: name } }) => {
        const own = declarations.filter((each) => nameOf(each) === name);
        const texts = (own.length > 0 ? own : handedOn(file, name)).map(textOf);
        return `## ${name}\n\n\`\`\`ts\n${texts.join('\n')}\n\`\`\``;
      });
    });
  return [...sections.sort((a, b) => a.localeCompare(b, 'en')), '## Keys that are no options', lackingKeys()].join(
    '\n\n',
  );
}

function lackingKeys(): string {
  const keysWith = (reason: string): string[] => Object.keys(LACKING).filter((key) => LACKING[key] === reason);
  return table(
    ['Key of a scenario', 'Reason'],
    [...new Set(Object.values(LACKING))].map((reason) => [keysWith(reason).map(code).join(', '), reason]),
  );
}
