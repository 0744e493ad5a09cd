// How the SQL clients prove that they know a password. In all texts, a character is a byte.

import { fromBase64, hmacSha256, md5, scramKey, sha1, sha256 } from '@netreel/programs';
import { Refusal, bytesIn, characters, integer, integerAt } from './connection.js';
import type { Draw } from './sql.js';

const fromHex = (hex: string): string => hex.replace(/../g, (pair) => String.fromCharCode(parseInt(pair, 16)));
const sha1Of = (text: string): string => fromHex(sha1(bytesIn(text)));
const sha256Of = (text: string): string => fromHex(sha256(bytesIn(text)));
const hmacOf = (key: string, text: string): string => characters(hmacSha256(bytesIn(key), bytesIn(text)));
const randomText = (length: number, draw: Draw): string => characters(Uint8Array.from({ length }, () => draw(256)));

/** `mask` is repeated as often as needed. */
const xor = (text: string, mask: string): string =>
  characters(bytesIn(text).map((byte, at) => byte ^ mask.charCodeAt(at % mask.length)));

/** PostgreSQL's `md5`. */
export const md5Response = (user: string, password: string, salt: string): string =>
  `md5${md5(bytesIn(md5(bytesIn(password + user)) + salt))}`;

/** The client's two messages of SCRAM-SHA-256 (RFC 5802, RFC 7677), without channel binding. */
export function scramExchange(password: string, draw: Draw): { first: string; finalFor(serverFirst: string): string } {
  const bare = `n=,r=${bytesIn(randomText(18, draw)).toBase64()}`;
  return {
    first: `n,,${bare}`,
    finalFor(serverFirst) {
      const [, nonce, salt, iterations] = /^r=([^,]+),s=([^,]+),i=([1-9]\d{0,6})(?:,|$)/.exec(serverFirst) ?? [];
      if (iterations === undefined) throw new Refusal(`Unexpected SCRAM message: ${serverFirst}`);
      const salted = characters(scramKey(bytesIn(password), fromBase64(salt!), Number(iterations)));
      const clientKey = hmacOf(salted, 'Client Key');
      const withoutProof = `c=biws,r=${nonce!}`;
      const signature = hmacOf(sha256Of(clientKey), [bare, serverFirst, withoutProof].join());
      return `${withoutProof},p=${bytesIn(xor(clientKey, signature)).toBase64()}`;
    },
  };
}

export const nativeResponse = (password: string, nonce: string): string =>
  xor(sha1Of(password), sha1Of(nonce + sha1Of(sha1Of(password))));

export const cachingSha2Response = (password: string, nonce: string): string =>
  xor(sha256Of(password), sha256Of(sha256Of(sha256Of(password)) + nonce));

/** For caching_sha2_password's first login: RSAES-OAEP with SHA-1 (RFC 8017, section 7.1.1) under the key in `pem`. */
export function encryptedPassword(password: string, nonce: string, pem: string, draw: Draw): string {
  const { modulus, exponent } = publicKeyOf(pem);
  const [labelHash, secret] = [sha1Of(''), xor(`${password}\0`, nonce)];
  const padding = modulus.length - secret.length - 2 * labelHash.length - 2;
  if (padding < 0) throw new Refusal("The password is too long for the server's key");
  const block = `${labelHash}${'\0'.repeat(padding)}\x01${secret}`;
  const seed = randomText(labelHash.length, draw);
  const maskedBlock = xor(block, mgf1(seed, block.length));
  const encoded = xor(seed, mgf1(maskedBlock, seed.length)) + maskedBlock;
  const encrypted = modularPower(numberOf(encoded), numberOf(exponent), numberOf(modulus));
  return fromHex(encrypted.toString(16).padStart(2 * modulus.length, '0'));
}

function mgf1(seed: string, length: number): string {
  let mask = '';
  for (let counter = 0; mask.length < length; counter++) mask += sha1Of(seed + integer(counter, 4));
  return mask;
}

const numberOf = (text: string): bigint => bytesIn(text).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);

function modularPower(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  for (const bit of exponent.toString(2)) result = (result * result * (bit === '1' ? base : 1n)) % modulus;
  return result;
}

/** Reads a SubjectPublicKeyInfo (RFC 5280), whose bit string has the two numbers behind its count of unused bits. */
function publicKeyOf(pem: string): { modulus: string; exponent: string } {
  const [info = ''] = derValuesOf(characters(fromBase64(pem.replace(/-----.*-----|\s/g, ''))));
  const [key = ''] = derValuesOf(derValuesOf(info)[1]?.slice(1) ?? '');
  const [modulus = '', exponent = ''] = derValuesOf(key);
  return { modulus: modulus.replace(/^\0/, ''), exponent };
}

function derValuesOf(der: string): string[] {
  const values: string[] = [];
  for (let at = 0; at + 1 < der.length;) {
    const first = der.charCodeAt(at + 1);
    const size = first < 0x80 ? 0 : first - 0x80;
    const start = at + 2 + size;
    at = start + (first < 0x80 ? first : integerAt(der, at + 2, size));
    values.push(der.slice(start, at));
  }
  return values;
}
