// Paths and names as Node.js hands them over: texts, or bytes that need not be UTF-8.

import { absolutePath, bytesOf, textOf } from '@netreel/process';
import type { NodeProcess } from '../process/node-process.js';

/** As it was typed: error messages repeat it. */
export const typedPath = (given: unknown): string => (typeof given === 'string' ? given : textOf(given as Uint8Array));

/** Where a path leads from the working directory. One that is absolute and plain stays the same text. */
export function fullPath({ sys }: NodeProcess, typed: string): string {
  return typed.startsWith('/') && !/\/(?:\/|\.|$)/.test(typed) ? typed : absolutePath(sys.cwd, typed);
}

/** A name of the tree in the encoding that somebody wants. */
export function nameAs({ realm }: NodeProcess, name: string, encoding: unknown): unknown {
  if (encoding === undefined || encoding === null || encoding === 'utf8' || encoding === 'utf-8') {
    return name.includes('\udc80') || /[\udc80-\udcff]/.test(name) ? Buffer.from(bytesOf(name)).toString() : name;
  }
  const bytes = Buffer.from(bytesOf(name));
  return encoding === 'buffer' ? realm.buffer(bytes) : bytes.toString(encoding as BufferEncoding);
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';
const RANDOM_LETTERS = 6;

/** The prefix with six random letters behind it. */
export function temporaryName(node: NodeProcess, prefix: string): string {
  const draws = new Uint8Array(RANDOM_LETTERS);
  node.drawBytes(draws);
  return prefix + [...draws].map((draw) => LETTERS[draw % LETTERS.length]).join('');
}
