// The text of an answer's body, without its content coding. RFC 9110 section 8.4.

import { TextReader, textOf } from '@netreel/process';
import { Inflate } from 'pako';

const INFLATED = /^(?:(?:x-)?gzip|deflate)$/i;
/** Browsers ignore names that are no codings, such as `utf-8`. */
const CODING = /\b(?:gzip|deflate|br|zstd|compress)\b/i;

export class BodyDecoder {
  text = '';
  private hasBytes = false;
  private readonly reader = new TextReader();
  private readonly inflate: Inflate | undefined;

  /** The text is collected until it is longer than `lengthMax`; with 0 not at all. */
  constructor(
    private readonly coding: string,
    private readonly lengthMax: number,
  ) {
    if (this.isFull || !INFLATED.test(coding)) return;
    this.inflate = new Inflate({ chunkSize: 16_384 });
    this.inflate.onData = (bytes) => this.append(bytes);
  }

  push(bytes: Uint8Array): void {
    if (this.isFull) return;
    this.hasBytes = true;
    if (this.inflate === undefined) this.append(bytes);
    else this.inflate.push(bytes);
  }

  /** Returns why the text is not the body's. */
  end(): string | undefined {
    const problem = this.endCoding();
    this.text += this.reader.end();
    return problem;
  }

  private endCoding(): string | undefined {
    if (!this.hasBytes || !CODING.test(this.coding)) return undefined;
    if (this.inflate === undefined) return `Unsupported Content-Encoding: ${this.coding}`;
    return this.isFull || this.inflate.push(new Uint8Array(), true) ? undefined : `Damaged ${this.coding} data`;
  }

  private get isFull(): boolean {
    return this.lengthMax === 0 || this.text.length > this.lengthMax;
  }

  private append(bytes: Uint8Array): void {
    if (!this.isFull) this.text += this.reader.read(bytes);
  }
}

/** The text that a body with these bytes would have, also if they are no UTF-8. */
export const decodedText = (bytes: Uint8Array): string => textOf(bytes);
