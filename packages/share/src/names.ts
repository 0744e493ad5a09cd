// Names of files as bytes where they are no UTF-8, and as the simulated trees have them: a byte that is no part of a
// character as one lone surrogate.

import { readdirSync } from 'node:fs';
import { textOf } from '@netreel/docker-api';

/** Bytes only where a text would lose some. */
export type Path = string | Buffer;

interface Child {
  readonly name: string;
  readonly path: Path;
}

const SLASH = Buffer.from('/');
const LOST = '\ufffd';

/** What is in a folder, by name. */
export function childrenOf(folder: Path): readonly Child[] {
  const names = readdirSync(folder);
  const children = names.some((name) => name.includes(LOST))
    ? readdirSync(folder, 'buffer').map((path): Child => ({ name: textOf(path), path }))
    : names.map((name): Child => ({ name, path: name }));
  return children.sort((a, b) => (a.name < b.name ? -1 : 1));
}

export function inside(folder: Path, name: Path): Path {
  if (typeof folder === 'string' && typeof name === 'string') return folder === '/' ? `/${name}` : `${folder}/${name}`;
  return Buffer.concat([Buffer.from(folder), SLASH, Buffer.from(name)]);
}

export const isClosed = (error: unknown): boolean =>
  ['EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '');

/** For people. */
export const shown = (path: Path): string => path.toString();
