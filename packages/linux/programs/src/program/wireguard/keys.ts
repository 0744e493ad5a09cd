// WireGuard's keys: 32 bytes in base64, with X25519 (RFC 7748) between a private and a public one.

import { x25519 } from '@noble/curves/ed25519.js';
import type { Sys } from '@netreel/process';
import { fromBase64 } from '../bytes/base64.js';

const KEY_BYTES = 32;

export const isKey = (text: string): boolean => /^[A-Za-z\d+/]{42}[AEIMQUYcgkosw048]=$/.test(text);

/** Follows from the lab's seed, so it is of no use outside the lab. */
export const randomKey = ({ draws }: Sys): string =>
  Uint8Array.from({ length: KEY_BYTES }, () => draws.below(256)).toBase64();

export const publicKeyOf = (privateKey: string): string => x25519.getPublicKey(fromBase64(privateKey)).toBase64();

/** RFC 7748 section 5. */
export function clamped(key: string): string {
  const bytes = fromBase64(key);
  bytes[0] = bytes[0]! & 248;
  bytes[31] = (bytes[31]! & 127) | 64;
  return bytes.toBase64();
}
