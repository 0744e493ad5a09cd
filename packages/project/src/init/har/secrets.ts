// Keeps the passwords, tokens and cookies of a recording out of the scenario.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathError } from '@netreel/errors';
import { SECRETS_FILE, headerOf, readSecrets } from '@netreel/scenario';
import { stringify } from 'yaml';
import type { Exchange } from './select.js';
import { pairsOf } from './sources.js';
import { type Piece, slotsOf } from './template.js';
import { type Slot, isOpaque, isPassword, isToken, wordsOf } from './values.js';

/** A shorter secret is sought only as a whole value, as a part may mean something else. */
const SOUGHT_LENGTH_MIN = 8;
/** A name and its value within a text, as in GraphQL, XML, JSON or a URL. */
const INNER_PAIR = /\b([\w-]{1,40})(?=\\?["']?\s?[:=]\s?\\?(?:"([^"]+)"|'([^']+)')|>([^<]+)<|=([^\s&;"']+))/g;

export const innerSlots = ({ value }: Slot): Slot[] => [...value.matchAll(INNER_PAIR)]
  .map(([, name, ...values]) => ({ part: 'form', name: name!, value: values.join('') }));

const isSecret = (slot: Slot): boolean => isPassword(slot) || isToken(slot);

export class Secrets {
  /** The values that the requests need, by the names of their placeholders. */
  readonly used = new Map<string, string>();
  private readonly sought: readonly Slot[];

  /** `stored`: the secrets of other scenarios, whose names are taken. */
  constructor(exchanges: readonly Exchange[], private readonly stored: ReadonlyMap<string, string>) {
    const cookies = exchanges.flatMap(({ request }) => pairsOf(headerOf(request, 'cookie') ?? ''))
      .filter(({ value }) => isOpaque(value)).map(({ value }): Slot => ({ part: 'header', name: 'cookie', value }));
    const all = [...cookies, ...exchanges.flatMap(({ request }) => slotsOf(request)).filter(isSecret)];
    this.sought = [...new Map(all.map((slot) => [slot.value, slot])).values()];
  }

  /** The value, with a placeholder for each secret in it. */
  hide(slot: Slot): Piece[] {
    if (isSecret(slot)) return [this.placeholderOf(slot)];
    const isWithin = ({ value }: Slot): boolean =>
      (value.length >= SOUGHT_LENGTH_MIN ? slot.value.includes(value) : slot.part !== 'path' && slot.value === value);
    const inner = [...innerSlots(slot).filter(isSecret), ...this.sought.filter(isWithin)]
      .sort((a, b) => b.value.length - a.value.length);
    let pieces: Piece[] = [slot.value];
    for (const secret of inner) {
      const split = (whole: string): Piece[] =>
        whole.split(secret.value).flatMap((text, index) => (index === 0 ? text : [this.placeholderOf(secret), text]));
      pieces = pieces.flatMap((piece) => (typeof piece === 'string' ? split(piece) : piece));
    }
    return pieces.filter((piece) => piece !== '');
  }

  private placeholderOf(slot: Slot): Piece {
    const known = [...this.used].find(([, value]) => value === slot.value)?.[0];
    const words = slot.part === 'path' ? '' : wordsOf(slot.name);
    const stem = `HAR_${isPassword(slot) ? 'password' : words || 'token'}`.toUpperCase().replaceAll(' ', '_');
    const placeholder = known
      ?? freeName(stem, (name) => this.used.has(name) || (this.stored.get(name) ?? slot.value) !== slot.value);
    this.used.set(placeholder, slot.value);
    return { placeholder };
  }
}

export function freeName(stem: string, isTaken: (name: string) => boolean): string {
  let name = stem;
  for (let number = 2; isTaken(name); number++) name = `${stem}_${number}`;
  return name;
}

/** Adds them to the file of secrets, in a folder that Git ignores. */
export function storeSecrets(secrets: ReadonlyMap<string, string>): void {
  if (secrets.size === 0) return;
  const ignoreFile = join(dirname(SECRETS_FILE), '.gitignore');
  const text = stringify(new Map([...readSecrets(SECRETS_FILE), ...secrets]),
    { defaultKeyType: 'PLAIN', defaultStringType: 'QUOTE_DOUBLE', lineWidth: 0 });
  try {
    mkdirSync(dirname(SECRETS_FILE), { recursive: true, mode: 0o700 });
    if (!existsSync(ignoreFile)) writeFileSync(ignoreFile, '*\n');
    writeFileSync(SECRETS_FILE, text, { mode: 0o600 });
  } catch (error) {
    throw pathError(error, 'written') ?? error;
  }
}
