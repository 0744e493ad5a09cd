// Reads the packets of a pcap or pcapng file, one at a time (IETF drafts opsawg-pcap and opsawg-pcapng).

import { EXIT, UserError } from '@netreel/errors';
import { TableError } from '../../../links/table.js';
import { type Bytes, bytesOf } from '../../input.js';

export interface CapturedPacket {
  readonly seconds: number;
  readonly linkType: number;
  readonly bytes: Buffer;
}

const PCAP_MICROSECONDS = 0xa1b2_c3d4;
const PCAP_NANOSECONDS = 0xa1b2_3c4d;
const BYTE_ORDER = 0x1a2b_3c4d;
const BLOCK = { section: 0x0a0d_0d0a, interface: 1, packet: 6 } as const;
const TIME_RESOLUTION = 9;
const RECORD_BYTES_MAX = 16 << 20;

export const isCapture = (head: Buffer): boolean =>
  head.length >= 4
  && [head.readUInt32LE(0), head.readUInt32BE(0)].some((magic) =>
    [PCAP_MICROSECONDS, PCAP_NANOSECONDS, BLOCK.section].includes(magic),
  );

/** Throws a UserError. */
export function* packetsOf(file: string): Generator<CapturedPacket> {
  try {
    yield* packetsIn(bytesOf(file));
  } catch (error) {
    throw error instanceof TableError ? new UserError(EXIT.wrong, error.within(file)) : error;
  }
}

/** A last packet that is cut off, as when tcpdump is killed, is skipped. Throws a TableError. */
export function* packetsIn(bytes: Bytes): Generator<CapturedPacket> {
  const input = new Input(bytes.chunks());
  try {
    const head = input.peek(24);
    const magics = head === undefined ? [] : [head.readUInt32LE(0), head.readUInt32BE(0)];
    const order = magics.findIndex((magic) => magic === PCAP_MICROSECONDS || magic === PCAP_NANOSECONDS);
    input.isLittleEndian = order === 0;
    if (magics[0] === BLOCK.section) yield* pcapng(input);
    else if (order >= 0) yield* pcap(input, magics[order] === PCAP_NANOSECONDS ? 1e-9 : 1e-6);
    else throw new TableError('not a pcap or pcapng file');
  } finally {
    input.close();
  }
}

function* pcap(input: Input, unit: number): Generator<CapturedPacket> {
  const linkType = input.number(input.take(24)!, 20) & 0xffff;
  for (let head = input.take(16); head !== undefined; head = input.take(16)) {
    const bytes = input.take(input.number(head, 8));
    if (bytes === undefined) return;
    yield { seconds: input.number(head, 0) + input.number(head, 4) * unit, linkType, bytes };
  }
}

function* pcapng(input: Input): Generator<CapturedPacket> {
  let interfaces: { readonly linkType: number; readonly unit: number }[] = [];
  for (let head = input.peek(12); head !== undefined; head = input.peek(12)) {
    const type = input.number(head, 0);
    if (type === BLOCK.section) {
      input.isLittleEndian = head.readUInt32LE(8) === BYTE_ORDER;
      interfaces = [];
    }
    const block = input.take(input.number(head, 4));
    if (block === undefined) return;
    if (block.length < (type === BLOCK.packet ? 32 : type === BLOCK.interface ? 20 : 12)) throw new TableError('damaged: a block is too short');
    if (type === BLOCK.interface) interfaces.push({ linkType: input.number(block, 8, 2), unit: unitOf(input, block) });
    if (type !== BLOCK.packet) continue;
    const source = interfaces[input.number(block, 8)];
    if (source === undefined) throw new TableError('damaged: a packet refers to an unknown interface');
    yield {
      seconds: (input.number(block, 12) * 2 ** 32 + input.number(block, 16)) * source.unit,
      linkType: source.linkType,
      bytes: block.subarray(28, 28 + input.number(block, 20)),
    };
  }
}

/** Seconds for each tick of an interface's timestamps. */
function unitOf(input: Input, block: Buffer): number {
  for (let at = 16; at + 8 < block.length; at += 4 + Math.ceil(input.number(block, at + 2, 2) / 4) * 4) {
    const value = block[at + 4]!;
    if (input.number(block, at, 2) === TIME_RESOLUTION) return (value & 0x80 ? 2 : 10) ** -(value & 0x7f);
  }
  return 1e-6;
}

class Input {
  isLittleEndian = true;
  private buffer = Buffer.alloc(0);
  private at = 0;

  constructor(private readonly chunks: Generator<Buffer, void>) {}

  /** Undefined if the file ends sooner. */
  peek(count: number): Buffer | undefined {
    if (count > RECORD_BYTES_MAX) throw new TableError('damaged: a record is larger than 16 MB');
    while (this.buffer.length - this.at < count) {
      const { done, value } = this.chunks.next();
      if (done) return undefined;
      this.buffer = Buffer.concat([this.buffer.subarray(this.at), value]);
      this.at = 0;
    }
    return this.buffer.subarray(this.at, this.at + count);
  }

  take(count: number): Buffer | undefined {
    const bytes = this.peek(count);
    this.at += count;
    return bytes;
  }

  number(bytes: Buffer, at: number, width = 4): number {
    return this.isLittleEndian ? bytes.readUIntLE(at, width) : bytes.readUIntBE(at, width);
  }

  close(): void {
    this.chunks.return();
  }
}
