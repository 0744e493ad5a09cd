// How events write down what files hold. Of one byte repeated, as `dd if=/dev/zero` makes them, and of what came from
// outside they tell in a few words.

import type { Json } from '@netreel/sim';
import { fromBase64, isText, textOf } from './bytes.js';
import { type FileContent, type KeptContent, bytesIn } from './content.js';

const LEAST = 4096;

type Packed = { readonly repeated: string; readonly count: number } | { readonly base64: string } | KeptContent;

/** How a content is written down. */
export function packed(content: FileContent): Json {
  if (typeof content === 'string') return packedText(content);
  if ('digest' in content) return content;
  const bytes = bytesIn(content);
  return isText(bytes) ? packedText(textOf(bytes)) : { base64: bytes.toBase64() };
}

export function packedText(text: string): Json {
  // Only one character repeated equals itself moved by one. Slices copy nothing, and are compared as memory.
  if (text.length < LEAST || text.slice(1) !== text.slice(0, -1)) return text;
  return { repeated: text[0]!, count: text.length };
}

export function unpacked(written: Json): FileContent {
  if (typeof written === 'string') return written;
  const known = written as Packed;
  if ('repeated' in known) return known.repeated.repeat(known.count);
  return 'base64' in known ? fromBase64(known.base64) : known;
}
