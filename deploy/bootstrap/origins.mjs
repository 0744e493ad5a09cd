// Which file of a package has a name that its index hands on. Who asks an index gets all that anybody needs of it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolders } from './places.mjs';
import { Rewrite } from './rewrites.mjs';

const exportsFrom = new Rewrite('`export { … } from` in an index');
const exportedConstants = new Rewrite('`export const { … }` in an index');
const exportedImports = new Rewrite('`export import` in an index');
const packageImports = new Rewrite('import from a package of Netreel');

/** By package: the file of each name, as `package/file`. */
const known = new Map();

const words = (names) =>
  names
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');

function originsOf(room) {
  if (!known.has(room)) known.set(room, readIndex(room));
  return known.get(room);
}

/** The three ways in which an index hands names on. */
function readIndex(room) {
  const index = readFileSync(join(packageFolders.get(room), 'src', 'index.ts'), 'utf8');
  const files = new Map(
    [...index.matchAll(/^import \* as (\w+) from '\.\/(.*)\.js';$/gm)].map(([, alias, file]) => [
      alias,
      `${room}/${file}`,
    ]),
  );
  return new Map([
    ...exportsFrom
      .matchAll(index, /^export \{([^}]*)\}\s*from '(.*)';$/gm)
      .flatMap(([, names, from]) =>
        words(names).map((name) => [
          name,
          from.startsWith('.') ? `${room}/${from.slice(2, -3)}` : originOf(from.replace('@netreel/', ''), name),
        ]),
      ),
    ...exportedConstants
      .matchAll(index, /^export const \{([^}]*)\}\s*= (\w+);$/gm)
      .flatMap(([, names, alias]) => words(names).map((name) => [name, files.get(alias)])),
    ...exportedImports
      .matchAll(index, /^export import (\w+) = (\w+)\.\1;$/gm)
      .map(([, name, alias]) => [name, files.get(alias)]),
  ]);
}

const originOf = (room, name) => originsOf(room).get(name) ?? `${room}/index`;

/** The text of a source that asks each file for its names, no index. Lines keep their numbers. */
export function withoutIndexes(text) {
  return packageImports.replace(
    text,
    /^(import|export) \{([^}]*)\}\s*from '@netreel\/([\w-]+)';$/gm,
    (statement, keyword, names, room) =>
      words(names)
        .filter((name) => !name.startsWith('type '))
        .map((name) => `${keyword} { ${name} } from '@netreel/${originOf(room, name.split(' ')[0])}';`)
        .join(' ') + statement.replace(/[^\n]/g, ''),
  );
}
