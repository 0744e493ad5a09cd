// Bytes from letters (RFC 4648, section 4).

import { NO_BASE64_DIGIT, bytesOfDigits } from '@netreel/text';

/** A bad letter sets its own bits, and all those of the byte that it completes. */
export function fromBase64(text: string): Uint8Array {
  const letters = text.replace(/=+$/, '').replace(NO_BASE64_DIGIT, '?');
  const bytes = bytesOfDigits(letters.replaceAll('?', '/'));
  for (const { index } of letters.matchAll(/\?/g)) if (index % 4 > 0) bytes[(3 * index) >> 2] = 0xff;
  return bytes;
}
