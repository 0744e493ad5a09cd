// What clients and other servers say: a line, for messages with so many bytes behind it.
// https://docs.nats.io/reference/reference-protocols/nats-protocol

const LINE_MAX = 4096;

export interface Message {
  readonly subject: string;
  readonly reply: string;
  /** With its headers in front. */
  readonly payload: string;
  /** 0: it has none. */
  readonly headerLength: number;
}

export interface Line { readonly name: string; readonly rest: string }

/** What was said, or why it cannot be understood. */
export type Heard = Line | { readonly flaw: string };

export class Operations {
  private text = '';
  private at = 0;
  private pieces: string[] = [];
  private missing = 0;

  get length(): number {
    return this.text.length - this.at + this.pieces.reduce((sum, piece) => sum + piece.length, 0);
  }

  add(piece: string): void {
    this.pieces.push(piece);
    this.missing -= piece.length;
    if (this.missing > 0) return;
    this.text = this.text.slice(this.at) + this.pieces.join('');
    this.at = 0;
    this.pieces = [];
  }

  /** The next line; undefined while it is not all there. */
  line(): Heard | undefined {
    if (this.pieces.length > 0) return undefined;
    const end = this.text.indexOf('\n', this.at);
    if (end < 0) return this.text.length - this.at > LINE_MAX ? { flaw: 'Maximum Control Line Exceeded' } : undefined;
    const line = this.text.slice(this.at, this.text[end - 1] === '\r' ? end - 1 : end);
    if (line.length > LINE_MAX) return { flaw: 'Maximum Control Line Exceeded' };
    const cut = line.search(/[ \t]/);
    const name = (cut < 0 ? line : line.slice(0, cut)).toUpperCase();
    this.start = this.at;
    this.at = end + 1;
    return { name, rest: cut < 0 ? '' : line.slice(cut + 1).trim() };
  }

  private start = 0;

  /** So many bytes and a line end after the line that was read last; undefined while they are not all there: the line
   * is
   * read again then. 'flaw': there is no line end. */
  payload(length: number): string | undefined | 'flaw' {
    const end = this.at + length + 2;
    if (end > this.text.length) {
      this.missing = end - this.text.length;
      this.at = this.start;
      return undefined;
    }
    const payload = this.text.slice(this.at, this.at + length);
    if (!this.text.startsWith('\r\n', this.at + length)) return 'flaw';
    this.at = end;
    return payload;
  }
}

/** Sizes of `PUB` and `HPUB` and what stands before them; undefined when they are none. */
export function sizesOf(words: readonly string[],
  hasHeaders: boolean): { readonly total: number; readonly header: number }
  | undefined {
  const sizes = words.slice(hasHeaders ? -2 : -1);
  if (sizes.length < (hasHeaders ? 2 : 1) || sizes.some((size) => !/^\d{1,9}$/.test(size))) return undefined;
  const [header, total] = hasHeaders ? [Number(sizes[0]), Number(sizes[1])] : [0, Number(sizes[0])];
  return header > total ? undefined : { total, header };
}

/** A message for a subscriber. */
export function delivered(id: string, { subject, reply, payload, headerLength }: Message): string {
  const to = `${subject} ${id} ${reply === '' ? '' : `${reply} `}`;
  return headerLength > 0 ? `HMSG ${to}${headerLength} ${payload.length}\r\n${payload}\r\n`
    : `MSG ${to}${payload.length}\r\n${payload}\r\n`;
}
