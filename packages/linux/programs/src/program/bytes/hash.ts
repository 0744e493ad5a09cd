// Hash functions for simulated programs and servers. This is the package's only importer of the library.

import { hmac } from '@noble/hashes/hmac.js';
import * as legacy from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import * as sha2 from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Returns the digest in lower-case hexadecimal. */
export type Hash = (bytes: Uint8Array) => string;

export const md5: Hash = (bytes) => bytesToHex(legacy.md5(bytes));
export const sha1: Hash = (bytes) => bytesToHex(legacy.sha1(bytes));
export const sha256: Hash = (bytes) => bytesToHex(sha2.sha256(bytes));

/** The digest as 64 bytes. */
export const sha512 = (bytes: Uint8Array): Uint8Array => sha2.sha512(bytes);

/** A key of 64 bytes by PBKDF2 with HMAC-SHA-512. `iterations` is at least 1. */
export function passwordKey(password: Uint8Array, salt: Uint8Array, iterations: number): Uint8Array {
  return pbkdf2(sha2.sha512, password, salt, { c: iterations, dkLen: 64 });
}

export const hmacSha256 = (key: Uint8Array, message: Uint8Array): Uint8Array => hmac(sha2.sha256, key, message);

/** The salted password of SCRAM-SHA-256. `iterations` is at least 1. */
export const scramKey = (password: Uint8Array, salt: Uint8Array, iterations: number): Uint8Array =>
  pbkdf2(sha2.sha256, password, salt, { c: iterations, dkLen: 32 });
