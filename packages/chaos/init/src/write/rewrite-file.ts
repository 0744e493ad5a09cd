// Replaces the text of a user's file, whole or not at all.

import { readFileSync } from 'node:fs';
import { writeUserFile } from '@netreel/errors';

const BYTE_ORDER_MARK = '\uFEFF';

const ENCODERS: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text, 'utf8'),
  (text) => Buffer.from(text, 'utf16le'),
  (text) => Buffer.from(text, 'utf16le').swap16(),
];

/** The file keeps its encoding, its mode, its owner and the links to it. */
export function rewriteFile(file: string, text: string): void {
  writeUserFile(file, encodedLike(readFileSync(file), text), { flush: true });
}

function encodedLike(old: Buffer, text: string): Buffer {
  const encode = ENCODERS.find((each) => old.indexOf(each(BYTE_ORDER_MARK)) === 0);
  return encode === undefined ? Buffer.from(text) : encode(BYTE_ORDER_MARK + text);
}
