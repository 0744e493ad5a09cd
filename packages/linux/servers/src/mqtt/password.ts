// Passwords as mosquitto_passwd writes them: `$7$ITERATIONS$SALT$KEY`, and the older `$6$SALT$HASH`.

import { fromBase64, passwordKey, sha512 } from '@netreel/programs';

const ITERATIONS_MAX = 1000;

/** Caches successful checks, because each costs as much as a thousand messages. */
const known = new Map<string, string>();
const KNOWN_MAX = 1000;

function keyOf(hash: string, password: Uint8Array): string | undefined {
  const [, kind, first = '', second = '', third = ''] = hash.split('$');
  if (kind === '6')
    return sha512(Uint8Array.of(...password, ...fromBase64(first))).toBase64() === second ? second : undefined;
  const iterations = Number(first);
  if (kind !== '7' || !Number.isInteger(iterations) || iterations < 1 || iterations > ITERATIONS_MAX) return undefined;
  return passwordKey(password, fromBase64(second), iterations).toBase64() === third ? third : undefined;
}

export function passwordMatches(hash: string, password: Uint8Array): boolean {
  const question = `${hash}:${String.fromCharCode(...password)}`;
  let answer = known.get(question);
  if (answer === undefined) {
    answer = keyOf(hash, password) ?? '';
    if (known.size >= KNOWN_MAX) known.clear();
    known.set(question, answer);
  }
  return answer !== '';
}

/** The hash of a new password, as it follows the user's name in the file. */
export function hashedPassword(password: Uint8Array, salt: Uint8Array): string {
  return `$7$101$${salt.toBase64()}$${passwordKey(password, salt, 101).toBase64()}`;
}
