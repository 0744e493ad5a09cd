// The client's side of the WebSocket protocol, without extensions. RFC 6455.

import { bytesOf, textOf } from '@netreel/process';
import { fromBase64, sha1 } from '@netreel/programs';
import { concatBytes } from '@netreel/wire';
import { MESSAGE_LENGTH_MAX, MESSAGE_TOO_LONG } from './plan.js';

export const OPCODE = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;
const FINAL = 0x80;
const MASKED = 0x80;
const LENGTH_16 = 126;
const LENGTH_64 = 127;
const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';

export function acceptsKey(key: string, accept: string): boolean {
  return fromBase64(accept).toHex() === sha1(bytesOf(key + GUID));
}

export class FrameDecoder {
  private unread: Uint8Array = new Uint8Array();
  private message: Uint8Array = new Uint8Array();

  constructor(
    private readonly deliver: (text: string) => void,
    private readonly answer: (opcode: number, payload: Uint8Array) => void,
  ) {}

  /** Returns why the connection ends. */
  push(piece: Uint8Array): string | undefined {
    this.unread = concatBytes([this.unread, piece]);
    while (this.unread.length >= 2) {
      const bytes = this.unread;
      const short = bytes[1]!;
      if (short & MASKED) return 'Not a WebSocket frame';
      const start = short === LENGTH_64 ? 10 : short === LENGTH_16 ? 4 : 2;
      const length = start === 2 ? short : numberOf(bytes.subarray(2, start));
      if (this.message.length + length > MESSAGE_LENGTH_MAX) return MESSAGE_TOO_LONG;
      if (bytes.length < start + length) break;
      this.unread = bytes.subarray(start + length);
      const end = this.take(bytes[0]!, bytes.subarray(start, start + length));
      if (end !== undefined) return end;
    }
    return undefined;
  }

  private take(first: number, payload: Uint8Array): string | undefined {
    const opcode = first & ~FINAL;
    if (opcode === OPCODE.close) {
      const code = payload.subarray(0, 2);
      this.answer(OPCODE.close, code);
      return `WebSocket closed${code.length > 0 ? ` with ${numberOf(code)}` : ''}`;
    }
    if (opcode === OPCODE.ping) this.answer(OPCODE.pong, payload);
    else if (opcode <= OPCODE.binary) {
      const message = concatBytes([this.message, payload]);
      this.message = first & FINAL ? new Uint8Array() : message;
      if (first & FINAL) this.deliver(textOf(message));
    } else if (opcode !== OPCODE.pong) return 'Not a WebSocket frame';
    return undefined;
  }
}

export function encodeFrame(opcode: number, payload: Uint8Array, mask: Uint8Array): Uint8Array {
  const { length } = payload;
  const digits = [24, 16, 8, 0].map((shift) => (length >>> shift) & 0xff);
  const size =
    length < LENGTH_16
      ? [MASKED | length]
      : length <= 0xffff
        ? [MASKED | LENGTH_16, ...digits.slice(2)]
        : [MASKED | LENGTH_64, 0, 0, 0, 0, ...digits];
  const head = Uint8Array.of(FINAL | opcode, ...size, ...mask);
  return concatBytes([head, payload.map((byte, at) => byte ^ mask[at % mask.length]!)]);
}

const numberOf = (bytes: Uint8Array): number => bytes.reduce((sum, byte) => sum * 256 + byte, 0);
