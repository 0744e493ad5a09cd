// Keys and values are bytes. Here they are texts of one code unit a byte, from 0 to 255: cheap to keep, to compare and
// to look up. Files and terminals have texts of characters, as everywhere among programs.

import { bytesOf, textOf } from '@netreel/process';

/** Arguments that a call takes at once. */
const PORTION = 4096;

export function packed(bytes: Uint8Array): string {
  if (bytes.length <= PORTION) return String.fromCharCode(...bytes);
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += PORTION) {
    parts.push(String.fromCharCode(...bytes.subarray(at, at + PORTION)));
  }
  return parts.join('');
}

export function unpacked(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

const BEYOND_ASCII = /[^\0-\x7f]/;

/** Characters to the bytes of their UTF-8. */
export function packedText(text: string): string {
  return BEYOND_ASCII.test(text) ? packed(bytesOf(text)) : text;
}

/** Bytes to the characters that they are in UTF-8. */
export function shownText(text: string): string {
  return BEYOND_ASCII.test(text) ? textOf(unpacked(text)) : text;
}
