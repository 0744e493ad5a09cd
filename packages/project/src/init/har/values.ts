// What the name and the look of a value in a request say about it.

/** A value in a request. */
export interface Slot {
  readonly part: 'path' | 'query' | 'header' | 'form' | 'json';
  /** In a path, the segment before. */
  readonly name: string;
  readonly value: string;
}

const PASSWORD = /passw|passphrase|passcode|pwd|\b(?:pass|pw|psw|pin|kennwort|senha|contrasena|mdp|passe)\b/;
const FORM_TOKEN = /[cx]srf|nonce|authenticity|verification token|viewstate|eventvalidation|^token$/;
const CREDENTIAL = /token|secret|credential|authoriz|authentic|signature|apikey|session|sessid|card number/;
const CREDENTIAL_WORD = /\b(?:auth|bearer|jwt|t?otp|sid|sig|cv[cv]|(?:api|access|private) key)\b/;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** `user[apiKey2]` becomes `user api key`. */
export const wordsOf = (name: string): string =>
  name.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase().replace(/[^a-z]+/g, ' ').trim();

/** A checkbox such as `show_password` holds no secret. */
const isNamed = ({ part, name, value }: Slot, ...patterns: readonly RegExp[]): boolean =>
  part !== 'path' && !/^(?:|[01]|on|true|false)$/.test(value) && patterns.some((each) => each.test(wordsOf(name)));

export const isPassword = (slot: Slot): boolean => isNamed(slot, PASSWORD);
/** Such a token is valid only in the session that got it. */
export const isFormToken = (slot: Slot): boolean => isNamed(slot, FORM_TOKEN);

/** It looks as if a program had made it. */
export const isOpaque = (value: string): boolean => /^[\w+/=.:|~-]{8,}$/.test(value) && /\d/.test(value)
  && /[a-z]/i.test(value) && !/^(?:\d{4}-\d\d-\d\d|https?:|\/[a-z-]+\/)/.test(value);

export function isToken(slot: Slot): boolean {
  const { part, name, value } = slot;
  if (isNamed(slot, FORM_TOKEN, CREDENTIAL, CREDENTIAL_WORD)) return true;
  if (part === 'header' && name.endsWith('key') && value !== '') return true;
  if (!isOpaque(value)) return false;
  if (part === 'header' || /\b(?:key|code)$/.test(wordsOf(name))) return true;
  return !UUID.test(value) && /[a-z\d]{20}/i.test(value);
}

export const isIdName = (name: string): boolean => /\b(?:ids?|pk|uuid|slug)$/.test(wordsOf(name));
