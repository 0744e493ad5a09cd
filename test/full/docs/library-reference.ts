// The reference of the library: the declaration of each export, with its comments, as editors show it.

import { posix } from 'node:path';
import ts from 'typescript-syntax';
import { files, read, sourceOf } from '../../quick/tidy/tree.js';

const FOLDER = 'packages/interfaces/library/src';

function declarationsOf(file: string): readonly ts.Statement[] {
  const { outputText } = ts.transpileDeclaration(read(file), { compilerOptions: { stripInternal: true } });
  return ts.createSourceFile('module.d.ts', outputText, ts.ScriptTarget.Latest, true).statements;
}

function nameOf(statement: ts.Statement): string | undefined {
  const named = ts.isVariableStatement(statement) ? statement.declarationList.declarations[0]! : statement;
  return (named as ts.NamedDeclaration).name?.getText();
}

const publicText = (statement: ts.Statement): string =>
  statement
    .getFullText()
    .trim()
    .replace(/^export (declare )?/m, '')
    .replace(/^( *\/\*\*.*\*\/\n)? *private .*\n/gm, '')
    .replace(/^( {4})+/gm, (indent) => ' '.repeat(indent.length / 2));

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
        const texts = (own.length > 0 ? own : handedOn(file, name)).map(publicText);
        return `## ${name}\n\n\`\`\`ts\n${texts.join('\n')}\n\`\`\``;
      });
    });
  return sections.sort((a, b) => a.localeCompare(b, 'en')).join('\n\n');
}
