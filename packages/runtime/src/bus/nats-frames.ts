// Cuts what a NATS server sends into frames: a line, and after `MSG` and `HMSG` a payload whose size ends that line.

const CRLF = '\r\n';

export class FrameReader {
  /** The start of a frame, and how many more bytes it needs at least. */
  private held: Buffer[] = [];
  private missing = 0;

  /** `onMessage` gets each `MSG`, `onOther` every other frame as it came. */
  constructor(private readonly onMessage: (sid: string, subject: string, payload: Uint8Array) => void,
    private readonly onOther: (frame: Uint8Array) => void) {}

  /** Payloads are views of `chunk`. */
  take(chunk: Buffer): void {
    let bytes = chunk;
    if (this.held.length > 0) {
      this.held.push(chunk);
      this.missing -= chunk.length;
      if (this.missing > 0) return;
      bytes = Buffer.concat(this.held);
      this.held = [];
    }
    const text = bytes.toString('latin1');
    for (let start = 0; start < text.length;) {
      const lineEnd = text.indexOf(CRLF, start);
      if (lineEnd < 0) return this.hold(bytes.subarray(start), 1);
      const isMessage = text.startsWith('MSG ', start);
      const payloadAt = lineEnd + CRLF.length;
      const end = !isMessage && !text.startsWith('HMSG ', start) ? payloadAt
        : payloadAt + (Number(text.slice(text.lastIndexOf(' ', lineEnd), lineEnd)) >>> 0) + CRLF.length;
      if (end > text.length) return this.hold(bytes.subarray(start), end - text.length);
      if (isMessage) {
        const subjectAt = start + 'MSG '.length;
        const sidAt = text.indexOf(' ', subjectAt) + 1;
        this.onMessage(text.slice(sidAt, text.indexOf(' ', sidAt)), text.slice(subjectAt, sidAt - 1),
          new Uint8Array(bytes.buffer, bytes.byteOffset + payloadAt, end - CRLF.length - payloadAt));
      } else {
        this.onOther(bytes.subarray(start, end));
      }
      start = end;
    }
  }

  private hold(bytes: Buffer, missing: number): void {
    this.held = [bytes];
    this.missing = missing;
  }
}
