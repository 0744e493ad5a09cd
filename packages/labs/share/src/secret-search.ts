// Finds secrets in a text: whole, quoted, encoded, or cut where a line was shortened.

import { withoutIds } from '@netreel/host';
import { URL_PASSWORDS } from '@netreel/text';
import { isShortWord, randomPartsOf } from './harmless.js';
import { DSN_PASSWORD, leadsToPassword, passwordsIn } from './password-places.js';
import { VALUE_LENGTH_MIN } from './secret-values.js';
import { encodingsOf, spellingsOf } from './spellings.js';

type Span = readonly [start: number, end: number];

/** A spelling is indexed by so many characters at each of its ends. Fewer tell nothing. */
const ANCHOR = 4;
/** A beginning or an end of this length is a secret's even without a sign of a cut. */
const FRAGMENT_MIN = 16;
const AFTER_CUT = new RegExp(`…(\\S{${FRAGMENT_MIN}})`, 'g');
const CONTEXT = 24;
const [KEPT_LINES_MAX, KEPT_LINE_LENGTH_MAX] = [4096, 1024];
/** The letter or digit that ends an escape or a colour is no part of the next word. */
const BEFORE_WORD = /(^|[^a-z\d]|\\[nrt]|\\u[\da-f]{4}|%[\da-f]{2}|\[[\d;]*m| -[a-z])$/i;
/** Each level of quoting, in a shell, JSON, YAML or SQL, adds only these characters to a printable text. */
const QUOTING = /["'\\]/g;
const CREDENTIAL_SIGN = /:\/\/|Basic |bearer |@(?:tcp|unix)|:thin:/i;
/** What joins the words of a name, as in `shop_db`, `registry.example.com/shop/orders` and `shop:1`. */
const AFTER_JOINT = /(?:[a-z\d][_./-]|^\/|\s\/)$/i;
const BEFORE_JOINT = /^(?:[_./-][a-z\d]|:\d)/i;
const BASIC_AUTH = /\bBasic ([A-Za-z\d+/]{4,}={0,2})/dg;
const BEARER = /\bBearer ([\w.~+/-]+=*)/dgi;

interface Anchor {
  readonly spelling: string;
  readonly offset: number;
}

export class SecretSearch {
  private readonly anchors = new Map<string, Anchor[]>();
  /** Made anew after each new value. `anchor` finds where one begins, and `sign` anything that needs a closer look. */
  private patterns: { readonly anchor: RegExp; readonly sign: RegExp } | undefined;
  /** By a line without the values of its digits. */
  private readonly places = new Map<string, PasswordPlaces>();
  /** These are secret in a password's place. A mask in a name or among usual words would give them away. */
  private readonly ordinary = new Set<string>();
  readonly values = new Set<string>();

  /** `isOrdinary`: whether a value also occurs with another meaning, as `postgres` does. */
  constructor(private readonly isOrdinary: (value: string) => boolean) {}

  get isEmpty(): boolean {
    return this.values.size === 0;
  }

  add(value: string): void {
    if (this.values.has(value)) return;
    this.values.add(value);
    this.patterns = undefined;
    const isDistinct = this.isDistinct(value);
    const spellings = spellingsOf(value);
    for (const spelling of new Set([...spellings, ...spellings.map(withoutQuoting)])) {
      const standsAlone = isDistinct && this.isDistinct(spelling);
      if (standsAlone) this.addSpelling(spelling);
      if (spelling !== '' && (!standsAlone || isShortWord(spelling))) this.ordinary.add(spelling);
    }
    // A workload counts its reasons of failure with an N for each number of a word that varies.
    const derived = [...encodingsOf(value), ...(isDistinct ? [value.replace(/\d+/g, 'N'), ...inRoutes(value)] : [])];
    for (const each of derived) if (each.length >= VALUE_LENGTH_MIN) this.addSpelling(each);
  }

  /** Whether only its place shows this word to be a secret. */
  needsPlace(word: string): boolean {
    return this.ordinary.has(word);
  }

  /** A quick test. If it fails for the JSON of some data, no text in that data has a secret either. */
  mayFindIn(text: string): boolean {
    if (CREDENTIAL_SIGN.test(text)) return true;
    if (this.isEmpty) return false;
    const { sign } = this.compiled();
    return sign.test(text) || sign.test(withoutQuoting(text));
  }

  /** A 1 for each character that belongs to a secret; undefined if none does. */
  flagsIn(text: string): Uint8Array | undefined {
    if (!this.mayFindIn(text)) return undefined;
    const spans = [
      ...this.distinctIn(text),
      ...this.ordinaryIn(text),
      ...this.quotedIn(text),
      ...this.middlesIn(text),
      ...credentialsIn(text),
    ];
    if (spans.length === 0) return undefined;
    const flags = new Uint8Array(text.length);
    for (const [start, end] of spans) flags.fill(1, start, end);
    return flags;
  }

  replace(text: string, maskOf: (secret: string) => string): string {
    return replaceFlagged(text, this.flagsIn(text), maskOf);
  }

  private compiled(): NonNullable<typeof this.patterns> {
    const anyOf = (texts: readonly string[]): string => texts.map(RegExp.escape).join('|');
    return (this.patterns ??= {
      anchor: new RegExp(`(?=${anyOf([...this.anchors.keys()])})`, 'g'),
      sign: new RegExp(anyOf([...this.anchors.keys(), ...this.ordinary, '…'])),
    });
  }

  private isDistinct(value: string): boolean {
    return value.length >= ANCHOR && !this.isOrdinary(value);
  }

  private addSpelling(spelling: string): void {
    for (const offset of [0, spelling.length - ANCHOR]) {
      const key = spelling.slice(offset, offset + ANCHOR);
      if (!this.anchors.has(key)) this.anchors.set(key, []);
      this.anchors.get(key)!.push({ spelling, offset });
    }
  }

  /** Finds a value under any levels of quoting, by comparing both without it. */
  private quotedIn(text: string): Span[] {
    if (this.isEmpty) return [];
    const bare = withoutQuoting(text);
    const spans = bare === text ? [] : [...this.distinctIn(bare), ...this.ordinaryIn(bare)];
    if (spans.length === 0) return [];
    const offsets = new Uint32Array(bare.length);
    for (let at = 0; at < bare.length; at++) offsets[at] = text.indexOf(bare[at]!, (offsets[at - 1] ?? -1) + 1);
    return spans.map(([start, end]) => [offsets[start]!, offsets[end - 1]! + 1]);
  }

  private *distinctIn(text: string): Generator<Span> {
    if (this.anchors.size === 0) return;
    for (const { index: at } of text.matchAll(this.compiled().anchor)) {
      for (const anchor of this.anchors.get(text.slice(at, at + ANCHOR))!) {
        const span = matchAround(text, at, anchor);
        if (isSecret(text, span, anchor)) yield span;
      }
    }
  }

  /** An excerpt can begin and end within a long secret, and then has none of its anchors. */
  private *middlesIn(text: string): Generator<Span> {
    if (this.anchors.size === 0 || !text.includes('…')) return;
    for (const { index, 1: piece } of text.matchAll(AFTER_CUT)) {
      for (const { spelling } of [...this.anchors.values()].flat()) {
        const offset = spelling.indexOf(piece!);
        if (offset > 0) yield matchAround(text, index + 1, { spelling, offset });
      }
    }
  }

  private *ordinaryIn(text: string): Generator<Span> {
    const values = [...this.ordinary].filter((value) => text.includes(value));
    if (values.length === 0) return;
    for (const { index: start, 0: line } of text.matchAll(/[^\n]+/g)) {
      let places: PasswordPlaces | undefined;
      for (const value of values) {
        for (let at = line.indexOf(value); at >= 0; at = line.indexOf(value, at + 1)) {
          if (!endsWord(line, at + value.length)) continue;
          places ??= this.placesIn(line);
          if (places.has(at)) yield [start + at, start + at + value.length];
        }
      }
    }
  }

  /** Places are costly to find, and the lines of a long output differ mostly in their digits. */
  private placesIn(line: string): PasswordPlaces {
    if (line.length > KEPT_LINE_LENGTH_MAX) return new PasswordPlaces(line);
    const shape = line.replace(/\d/g, '0');
    if (this.places.size === KEPT_LINES_MAX) this.places.clear();
    if (!this.places.has(shape)) this.places.set(shape, new PasswordPlaces(line));
    return this.places.get(shape)!;
  }
}

/** What the name of a route keeps of a value with slashes. Each of its ends may share a segment with an id. */
function inRoutes(value: string): string[] {
  const [first, ...middle] = withoutIds(`/${value}`).slice(1).split('/');
  const last = middle.pop();
  if (last === undefined) return [];
  const forms = [first, '*'].flatMap((head) => [last, '*'].map((tail) => [head, ...middle, tail].join('/')));
  return [...new Set(forms)].filter((form) => form !== value && /[^*/]/.test(form));
}

/** Where a password can begin in a line. */
class PasswordPlaces {
  private readonly known: Map<number, boolean>;

  constructor(private readonly line: string) {
    this.known = new Map(passwordsIn(line).map(({ start }) => [start, true]));
  }

  has(at: number): boolean {
    if (!this.known.has(at)) this.known.set(at, leadsToPassword(before(this.line, at)));
    return this.known.get(at)!;
  }
}

export function replaceFlagged(
  text: string,
  flags: Uint8Array | undefined,
  maskOf: (secret: string) => string,
): string {
  if (flags === undefined) return text;
  let shown = '';
  let end = 0;
  for (let start = flags.indexOf(1); start >= 0; start = flags.indexOf(1, end)) {
    shown += text.slice(end, start);
    end = flags.indexOf(0, start);
    if (end < 0) end = text.length;
    shown += maskOf(text.slice(start, end));
  }
  return shown + text.slice(end);
}

/** The longest part of a spelling that the text has around its anchor. */
function matchAround(text: string, at: number, { spelling, offset }: Anchor): Span {
  const agrees = (place: number): boolean => text[place] !== undefined && text[place] === spelling[place - at + offset];
  let [start, end] = [at, at + ANCHOR];
  while (agrees(start - 1)) start--;
  while (agrees(end)) end++;
  return [start, end];
}

function isSecret(text: string, [start, end]: Span, { spelling, offset }: Anchor): boolean {
  if (end - start === spelling.length) {
    const [head, tail] = [before(text, start), text.slice(end, end + 2)];
    if (/^\d+$/.test(spelling) && (/\d\.?$/.test(head) || /^\.?\d/.test(tail))) return false;
    if (spelling.length >= VALUE_LENGTH_MIN) return true;
    const isInName = isShortWord(spelling) && (AFTER_JOINT.test(head) || BEFORE_JOINT.test(tail));
    return BEFORE_WORD.test(head) && endsWord(text, end) && !isInName;
  }
  const isCut =
    offset === 0 ? /^\\?(…|\.{3})/.test(text.slice(end, end + ANCHOR)) : /(…|\.{3})$/.test(before(text, start));
  // A URL or a path shares its ends with harmless ones.
  return isCut || (end - start >= FRAGMENT_MIN && !/^\/|:\/\//.test(spelling));
}

/** The password of a URL or a DSN, and the value of Basic or Bearer authentication, are secret, known or not. */
function credentialsIn(text: string): Span[] {
  if (!CREDENTIAL_SIGN.test(text)) return [];
  const logins = [...text.matchAll(BASIC_AUTH)].filter(([, data]) =>
    /^[ -~]*:\P{Cc}*$/u.test(Buffer.from(data!, 'base64').toString()),
  );
  // In JSON, a URL with a port can be followed by another field with an @.
  const urls = (text.includes('://') ? URL_PASSWORDS : [])
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .filter(([whole]) => !/^:\/\/[^:]*:\d+\\*["',?]/.test(whole));
  const tokens = [...text.matchAll(BEARER)].filter(([, token]) => randomPartsOf(token!).length > 0);
  const dsns = /@(?:tcp|unix)|:thin:/.test(text) ? [...text.matchAll(DSN_PASSWORD)] : [];
  return [...urls, ...dsns, ...logins, ...tokens].map(({ indices }) => indices![1] ?? indices![2]!);
}

const withoutQuoting = (text: string): string => text.replace(QUOTING, '');

const before = (text: string, at: number): string => text.slice(Math.max(0, at - CONTEXT), at);

const endsWord = (text: string, at: number): boolean => !/[a-z\d]/i.test(text[at] ?? '');
