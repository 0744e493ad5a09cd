// Commands out of what a client sends: lists of bulk strings, or lines that somebody typed.

const INLINE_MAX = 65_536;
const BULK_MAX = 536_870_912;
const WORDS_MAX = 1_048_576;
/** Of who has not said the password yet. */
const STRANGER = { wordsMax: 10, bulkMax: 16_384 };

/** After it nothing that the client says can be understood. */
export class ProtocolFlaw {
  constructor(readonly text: string) {}
}

export class Requests {
  private text = '';
  private at = 0;
  /** Came since; joined when there is enough to go on. */
  private pieces: string[] = [];
  private piecesLength = 0;
  /** How long `text` must be before it is worth a look. */
  private wanted = 0;
  private words: string[] = [];
  private missing = 0;
  /** Length of the bulk string that comes next; -1 before it was read. */
  private bulk = -1;

  /** Bytes that wait to be understood. */
  get length(): number {
    return this.text.length - this.at + this.piecesLength;
  }

  add(piece: string): void {
    this.pieces.push(piece);
    this.piecesLength += piece.length;
    if (this.length < this.wanted) return;
    this.text = this.at < this.text.length ? this.text.slice(this.at) + this.pieces.join('') : this.pieces.join('');
    this.at = 0;
    this.pieces = [];
    this.piecesLength = 0;
    this.wanted = 0;
  }

  /** The next command; undefined while it is not all there. */
  next(isKnown: boolean): readonly string[] | undefined | ProtocolFlaw {
    while (this.missing === 0) {
      if (this.at >= this.text.length) return undefined;
      if (this.text[this.at] !== '*') return this.inline();
      const line = this.line();
      if (line === undefined) return this.waitsForLine('too big mbulk count string');
      const count = /^-?\d+$/.test(line.slice(1)) ? Number(line.slice(1)) : Infinity;
      if (count > WORDS_MAX) return new ProtocolFlaw('invalid multibulk length');
      if (count > STRANGER.wordsMax && !isKnown) return new ProtocolFlaw('unauthenticated multibulk length');
      this.missing = Math.max(count, 0);
      this.words = [];
    }
    while (this.missing > 0) {
      const flaw = this.bulk < 0 ? this.readLength(isKnown) : undefined;
      if (flaw !== undefined) return flaw;
      if (this.bulk < 0) return this.waitsForLine('too big bulk count string');
      const end = this.at + this.bulk;
      if (end + 2 > this.text.length) {
        this.wanted = this.bulk + 2;
        return undefined;
      }
      this.words.push(this.text.slice(this.at, end));
      this.at = end + 2;
      this.bulk = -1;
      this.missing--;
    }
    return this.words;
  }

  private readLength(isKnown: boolean): ProtocolFlaw | undefined {
    const line = this.line();
    if (line === undefined) return undefined;
    if (line[0] !== '$') return new ProtocolFlaw(`expected '$', got '${line[0] ?? ' '}'`);
    const length = /^\d+$/.test(line.slice(1)) ? Number(line.slice(1)) : Infinity;
    if (length > BULK_MAX) return new ProtocolFlaw('invalid bulk length');
    if (length > STRANGER.bulkMax && !isKnown) return new ProtocolFlaw('unauthenticated bulk length');
    this.bulk = length;
    return undefined;
  }

  private waitsForLine(flaw: string): ProtocolFlaw | undefined {
    return this.text.length - this.at > INLINE_MAX ? new ProtocolFlaw(flaw) : undefined;
  }

  /** Up to the next line end; undefined when there is none yet. */
  private line(): string | undefined {
    const end = this.text.indexOf('\r\n', this.at);
    if (end < 0) return undefined;
    const line = this.text.slice(this.at, end);
    this.at = end + 2;
    return line;
  }

  private inline(): readonly string[] | undefined | ProtocolFlaw {
    const end = this.text.indexOf('\n', this.at);
    if (end < 0) return this.waitsForLine('too big inline request');
    const line = this.text.slice(this.at, end).replace(/\r$/, '');
    this.at = end + 1;
    return splitWords(line) ?? new ProtocolFlaw('unbalanced quotes in request');
  }
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

/** Words of a line, with both kinds of quotes; undefined when one is not closed. */
export function splitWords(line: string): string[] | undefined {
  const words: string[] = [];
  const rest = /[\s\0]*(?:"((?:[^"\\]|\\.)*)"(?=[\s\0]|$)|'((?:[^'\\]|\\.)*)'(?=[\s\0]|$)|([^\s\0"'][^\s\0"']*))/gy;
  const end = line.replace(/[\s\0]+$/, '').length;
  while (rest.lastIndex < end) {
    const found = rest.exec(line);
    if (found === null) return undefined;
    const [, double, single, plain] = found;
    if (plain !== undefined) words.push(plain);
    else if (single !== undefined) words.push(single.replaceAll("\\'", "'"));
    else words.push(double!.replace(/\\(?:x([0-9a-fA-F]{2})|(.))/gs, (_all, code: string | undefined, sign: string) =>
      (code !== undefined ? String.fromCharCode(parseInt(code, 16)) : ESCAPES[sign] ?? sign)));
  }
  return words;
}
