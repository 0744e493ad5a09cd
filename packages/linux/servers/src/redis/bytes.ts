// Keys and values are bytes. They are held as strings with one code unit from 0 to 255 for each byte, which are cheap
// to store, compare and look up. Files and terminals use ordinary text, as in all programs.

import { bytesOf, textOf } from '@netreel/process';

/** The number of arguments that are passed in one call. */
const PORTION = 4096;

export function packed(bytes: Uint8Array): string {
  // A spread would go through the array's iterator, which is far slower.
  if (bytes.length <= PORTION) return Reflect.apply(String.fromCharCode, undefined, bytes) as string;
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += PORTION) {
    parts.push(packed(bytes.subarray(at, at + PORTION)));
  }
  return parts.join('');
}

export function unpacked(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

const BEYOND_ASCII = /[^\0-\x7f]/;

/** Encodes text as UTF-8, one code unit for each byte. */
export function packedText(text: string): string {
  return BEYOND_ASCII.test(text) ? packed(bytesOf(text)) : text;
}

/** Decodes bytes as UTF-8. */
export function shownText(text: string): string {
  return BEYOND_ASCII.test(text) ? textOf(unpacked(text)) : text;
}
