// Where the requests and answers of PostgreSQL's protocol 3 end. A request lasts until a query or a sync, and its
// answer until the server is ready again.

import { Framer, latin1Of, read32 } from '@netreel/wire';

const [SSL_REQUEST, GSS_REQUEST] = [80_877_103, 80_877_104];
const STARTUP_BYTES_MAX = 10_000;
const LENGTH_BYTES = 4;
/** Of a message's body. */
const KEPT_BYTES = 512;
const PREPARED_MAX = 1000;

/** Whether a connection begins with a start-up message, or asks for encryption before it. */
export function beginsPostgres(bytes: Uint8Array): boolean {
  if (bytes.length < 2 * LENGTH_BYTES || read32(bytes, 0) > STARTUP_BYTES_MAX) return false;
  const code = read32(bytes, LENGTH_BYTES);
  return code >>> 16 === 3 || code === SSL_REQUEST || code === GSS_REQUEST;
}

abstract class PostgresFramer extends Framer {
  /** Start-up messages have no type byte. */
  protected isTyped = true;
  /** The message so far, without the part of its body that is not kept. */
  private text = '';

  /** `body` may be cut short. */
  protected abstract took(type: string, body: string): void;

  protected step(bytes: Uint8Array, at: number): number {
    const headBytes = LENGTH_BYTES + Number(this.isTyped);
    const until = Math.min(bytes.length, at + this.keptBytes(headBytes) - this.text.length);
    this.text += latin1Of(bytes, at, until);
    if (this.text.length < headBytes) return until;
    this.isOpaque = this.bodyBytes(headBytes) < 0;
    if (this.isOpaque || this.text.length < this.keptBytes(headBytes)) return until;
    this.skipBytes = headBytes + this.bodyBytes(headBytes) - this.text.length;
    if (this.skipBytes === 0) this.skipped();
    return until;
  }

  protected skipped(): void {
    const { text, isTyped } = this;
    this.text = '';
    this.took(isTyped ? text[0]! : '', text.slice(LENGTH_BYTES + Number(isTyped)));
  }

  private keptBytes(headBytes: number): number {
    return headBytes + (this.text.length < headBytes ? 0 : Math.min(KEPT_BYTES, this.bodyBytes(headBytes)));
  }

  private bodyBytes(headBytes: number): number {
    return wordOf(this.text.slice(headBytes - LENGTH_BYTES, headBytes)) - LENGTH_BYTES;
  }
}

const wordOf = (text: string): number => [0, 1, 2, 3].reduce((word, place) => word * 256 + text.charCodeAt(place), 0);

export class PostgresRequestFramer extends PostgresFramer {
  protected override isTyped = false;
  /** Of the present request, without its literals. */
  statement = 'LOGIN';
  /** The server is to answer with one byte. */
  asksForEncryption = false;
  /** The present request has parsed a statement, and bound none. */
  private isPreparing = false;
  private readonly prepared = new Map<string, string>();

  protected took(type: string, body: string): void {
    // Passwords and copied rows belong to the request before them, and a termination has no answer.
    if (type !== '' && 'pdcfX'.includes(type)) return;
    const [first = '', second = ''] = body.split('\0');
    if (this.isIdle && type !== '') this.statement = '';
    this.isIdle = false;
    if (type === '') {
      this.asksForEncryption = [SSL_REQUEST, GSS_REQUEST].includes(wordOf(body));
      this.isTyped = !this.asksForEncryption;
      if (this.isTyped) this.end();
    } else if (type === 'Q') this.statement ||= withoutLiterals(first);
    else if (type === 'B') this.statement ||= this.prepared.get(second) ?? '';
    else if (type === 'P') {
      if (this.prepared.size === PREPARED_MAX) this.prepared.clear();
      this.prepared.set(first, withoutLiterals(second));
      this.statement ||= this.prepared.get(first)!;
    }
    if (type === 'S' && this.isPreparing) this.statement = `PREPARE ${this.statement}`;
    this.isPreparing = type === 'P' || (this.isPreparing && (type === 'D' || type === 'H'));
    if (type === 'Q' || type === 'S' || type === 'F') this.end();
  }
}

export class PostgresAnswerFramer extends PostgresFramer {
  /** The present answer has an error. */
  isError = false;
  isInTransaction = false;

  constructor(private readonly requests: PostgresRequestFramer) {
    super();
  }

  protected override step(bytes: Uint8Array, at: number): number {
    if (!this.requests.asksForEncryption) return super.step(bytes, at);
    this.requests.asksForEncryption = false;
    this.isOpaque = bytes[at] !== 'N'.charCodeAt(0);
    return at + 1;
  }

  protected took(type: string, body: string): void {
    if (this.isIdle) this.isError = this.isIdle = false;
    this.isError ||= type === 'E';
    this.isInTransaction = type === 'Z' && body !== 'I';
    // After a fatal error the server closes the connection.
    if (type === 'Z' || (type === 'E' && /(^|\0)V(FATAL|PANIC)\0/.test(body))) this.end();
  }
}

const COMMENT = String.raw`--[^\n]*|/\*.*?(?:\*/|$)`;
/** A backslash escapes only after an E. */
const STRING = String.raw`\bE'(?:[^'\\]|\\.|'')*(?:'|\\?$)|'(?:[^']|'')*(?:'|$)`;
const LITERAL = String.raw`${STRING}|(\$(?:[a-z_]\w*)?\$).*?(?:\2|$)|(?<![\w$])\d[\d.]*`;
const VARYING = new RegExp(`(${COMMENT})|${LITERAL}`, 'gis');

/** Equal statements then have one name, and no password stays in it. */
const withoutLiterals = (statement: string): string =>
  statement
    .replace(VARYING, (_, comment: string | undefined) => (comment === undefined ? '?' : ' '))
    .replace(/[^!-~]+/g, ' ')
    .replace(/[; ]+$/, '')
    .trim();
