// Reads one HTTP/1.1 response (RFC 9112) from the bytes of a connection. Loading and warming up Node's own client takes
// a tenth of a `docker ps`.

export interface ResponseHead {
  readonly status: number;
  /** By names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
}

export interface ResponseListener {
  head(head: ResponseHead): void;
  /** A piece of the body; after status 101, of whatever the connection carries. */
  data(bytes: Buffer): void;
  end(): void;
}

const NOTHING = Buffer.alloc(0);

export class ResponseReader {
  /** What the next bytes are. */
  private state: 'head' | 'body' | 'chunk size' | 'chunk' | 'chunk end' | 'done' = 'head';
  /** Bytes left of the body or the chunk; infinite where the connection's end is the body's. */
  private left = 0;
  private unread: Buffer = NOTHING;

  constructor(private readonly method: string, private readonly listener: ResponseListener) {}

  /** Throws where the bytes are no response. */
  take(bytes: Buffer): void {
    this.unread = this.unread.length === 0 ? bytes : Buffer.concat([this.unread, bytes]);
    while (this.unread.length > 0 && this.state !== 'done') {
      if (this.state === 'body' || this.state === 'chunk') {
        this.readData();
        continue;
      }
      const mark = this.state === 'head' ? '\r\n\r\n' : '\r\n';
      const end = this.unread.indexOf(mark);
      if (end < 0) return;
      const text = this.unread.toString('latin1', 0, end);
      this.unread = this.unread.subarray(end + mark.length);
      if (this.state === 'head') this.readHead(text);
      else if (this.state === 'chunk size') this.expect('chunk', /^[\da-f]+/i.test(text) ? parseInt(text, 16) : NaN);
      else this.state = 'chunk size';
    }
  }

  /** The connection has ended. Returns whether the response was whole. */
  close(): boolean {
    if (this.state === 'body' && this.left === Infinity) this.finish();
    return this.state === 'done';
  }

  private readHead(text: string): void {
    const [first = '', ...lines] = text.split('\r\n');
    const status = Number(/^HTTP\/1\.[01] (\d{3})\b/.exec(first)?.[1]);
    if (Number.isNaN(status)) throw new Error('the answer is no HTTP');
    if (status < 200 && status !== 101) return;
    const fields = new Map<string, string>();
    for (const line of lines) {
      const colon = line.indexOf(':');
      const name = line.slice(0, colon).toLowerCase();
      const value = line.slice(colon + 1).trim();
      fields.set(name, fields.has(name) ? `${fields.get(name)}, ${value}` : value);
    }
    this.listener.head({ status, headers: Object.fromEntries(fields) });
    if (status === 101) this.expect('body', Infinity);
    else if (this.method === 'HEAD' || status === 204 || status === 304) this.finish();
    else if (fields.get('transfer-encoding') === 'chunked') this.state = 'chunk size';
    else this.expect('body', Number(fields.get('content-length') ?? Infinity));
  }

  private expect(state: 'body' | 'chunk', sizeBytes: number): void {
    if (!(sizeBytes >= 0)) throw new Error('the answer has a length that is no number');
    if (sizeBytes === 0) return this.finish();
    this.state = state;
    this.left = sizeBytes;
  }

  private readData(): void {
    const piece = this.unread.subarray(0, Math.min(this.left, this.unread.length));
    this.unread = this.unread.subarray(piece.length);
    this.left -= piece.length;
    this.listener.data(piece);
    if (this.left > 0) return;
    if (this.state === 'chunk') this.state = 'chunk end';
    else this.finish();
  }

  private finish(): void {
    this.state = 'done';
    this.listener.end();
  }
}
