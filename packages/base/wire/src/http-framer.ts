// Where the messages of HTTP/1.x end: RFC 9112, sections 2 to 7.

import { Framer } from './framer.js';

export interface RequestLine {
  readonly method: string;
  /** Without the query, and without the scheme and authority that a proxy is sent. */
  readonly path: string;
}

/** What matters of a message's fields. */
interface Fields {
  length?: number;
  isChunked?: boolean;
  expectsContinue?: boolean;
  isLast?: boolean;
  traceparent?: string;
}

export const HTTP_LINE_BYTES_MAX = 64 * 1024;
const [CONTINUE, SWITCHING, OK, NO_CONTENT, NOT_MODIFIED] = [100, 101, 200, 204, 304];

export function readRequestLine(line: string): RequestLine | undefined {
  const match = /^([A-Z][A-Z-]*) (?:https?:\/\/[^/? ]*(?![^/? ]))?([^? ]*)(?:\?\S*)? HTTP\/1\.[01]$/.exec(line);
  return match === null ? undefined : { method: match[1]!, path: match[2]! || '/' };
}

abstract class HttpFramer extends Framer {
  /** Of the present message, or of the one that has just ended. */
  fields: Fields = {};
  private part: 'start' | 'fields' | 'body' | 'size' | 'gap' | 'trailer' = 'start';

  /** Whether the head of the present message is whole. */
  get isInBody(): boolean {
    return this.part !== 'start' && this.part !== 'fields';
  }

  /** False for a line that begins no message. */
  protected abstract start(line: string): boolean;

  /** The length of a body that no field gives. */
  protected abstract bodyBytes(): number | 'interim' | undefined;

  protected step(bytes: Uint8Array, at: number): number {
    if (this.isIdle && this.part === 'start') {
      // Empty lines may stand before a message, and a binary protocol may never send a line's end.
      if (bytes[at] === 0x0d || bytes[at] === 0x0a) return at + 1;
      this.isOpaque = bytes[at]! < 0x41 || bytes[at]! > 0x5a;
      if (this.isOpaque) return at;
      this.isIdle = false;
    }
    return this.line(bytes, at, HTTP_LINE_BYTES_MAX, this.take);
  }

  protected skipped(): void {
    if (this.part === 'body') this.end();
  }

  protected override end(): void {
    super.end();
    this.part = 'start';
  }

  private readonly take = (line: string): void => {
    switch (this.part) {
      case 'start':
        this.fields = {};
        this.isOpaque = !this.start(line);
        this.part = 'fields';
        return;
      case 'fields':
        return line === '' ? this.beginBody() : this.takeField(line);
      case 'size':
        this.isOpaque = !/^[\da-f]{1,12}\s*(;|$)/i.test(line);
        this.skipBytes = Number.parseInt(line, 16) || 0;
        this.part = this.skipBytes === 0 ? 'trailer' : 'gap';
        return;
      case 'gap':
        this.part = 'size';
        return;
      case 'trailer':
      case 'body':
        if (line === '') this.end();
    }
  };

  private takeField(line: string): void {
    const match = /^(content-length|transfer-encoding|expect|connection|traceparent):(.*)$/is.exec(line);
    if (match === null) return;
    const { fields } = this;
    const [name, value] = [match[1]!.toLowerCase(), match[2]!.trim()];
    if (name === 'transfer-encoding') fields.isChunked = /\bchunked$/i.test(value);
    else if (name === 'expect') fields.expectsContinue = /^100-continue$/i.test(value);
    else if (name === 'connection') fields.isLast = /\bclose\b/i.test(value);
    else if (name === 'traceparent') fields.traceparent = value;
    else if (/^\d{1,15}$/.test(value)) fields.length = Number(value);
    else this.isOpaque = true;
  }

  private beginBody(): void {
    const given = this.bodyBytes();
    if (given === 'interim') this.part = 'start';
    else if (given === undefined && this.fields.isChunked) this.part = 'size';
    else {
      this.part = 'body';
      this.skipBytes = given ?? this.fields.length ?? 0;
      if (this.skipBytes === 0) this.end();
    }
  }
}

export class HttpRequestFramer extends HttpFramer {
  /** Of the present request, or of the one that has just ended. */
  request: RequestLine | undefined;
  /** How many request lines it has read. */
  count = 0;

  protected start(line: string): boolean {
    this.request = readRequestLine(line);
    if (this.request === undefined) return false;
    this.fields.isLast = line.endsWith('0');
    this.count++;
    return true;
  }

  protected bodyBytes(): undefined {
    return undefined;
  }
}

export class HttpAnswerFramer extends HttpFramer {
  /** Of the present answer, or of the one that has just ended. Interim answers are part of the final one. */
  status = 0;
  private isTunnel = false;

  /** `methodOf` gives the method of the oldest request without a whole answer. */
  constructor(private readonly methodOf: () => string | undefined) {
    super();
  }

  /** Whether only the end of the connection ends the present answer. */
  get lastsUntilClose(): boolean {
    return this.skipBytes === Infinity;
  }

  protected start(line: string): boolean {
    this.status = Number(/^HTTP\/1\.[01] (\d{3})\b/.exec(line)?.[1] ?? 0);
    return this.status > 0;
  }

  protected bodyBytes(): number | 'interim' | undefined {
    const { status, fields } = this;
    const method = this.methodOf();
    this.isTunnel = status === SWITCHING || (method === 'CONNECT' && Math.floor(status / 100) === 2);
    if (this.isTunnel || method === 'HEAD' || status === NO_CONTENT || status === NOT_MODIFIED) return 0;
    if (status >= CONTINUE && status < OK) return 'interim';
    return fields.isChunked || fields.length !== undefined ? undefined : Infinity;
  }

  protected override end(): void {
    super.end();
    this.isOpaque ||= this.isTunnel;
  }
}
