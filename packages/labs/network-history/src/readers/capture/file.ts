// Reads the packets of a pcap or pcapng file, one at a time (IETF drafts opsawg-pcap and opsawg-pcapng).

import { EXIT, UserError } from '@netreel/errors';
import { TableError } from '../../table.js';
import { type Bytes, bytesOf } from '../../input.js';
import { type Account, EMPTY, USED, unread } from '../account.js';

export interface CapturedPacket {
  readonly seconds: number;
  readonly linkType: number;
  readonly bytes: Buffer;
  /** Where its record begins in the file. */
  readonly offset: number;
}

type Tally = Pick<Account, 'count'>;

const PCAP_MICROSECONDS = 0xa1b2_c3d4;
const PCAP_NANOSECONDS = 0xa1b2_3c4d;
const BYTE_ORDER = 0x1a2b_3c4d;
const BLOCK = { section: 0x0a0d_0d0a, interface: 1, packet: 6 } as const;
const TIME_RESOLUTION = 9;
/** Without packets: sections, interfaces, names, statistics, a journal, keys, and a vendor's own. */
const OTHER_BLOCKS = [BLOCK.section, BLOCK.interface, 4, 5, 9, 10, 0xbad, 0x4000_0bad];
/** The greatest snapshot length of libpcap. */
const PACKET_BYTES_MAX = 1 << 18;
const BLOCK_BYTES_MAX = 16 << 20;
/** With the header of a packet's block. */
const OPTIONS_BYTES_MAX = 128;

export const isCapture = (head: Buffer): boolean =>
  head.length >= 4
  && [head.readUInt32LE(0), head.readUInt32BE(0)].some((magic) =>
    [PCAP_MICROSECONDS, PCAP_NANOSECONDS, BLOCK.section].includes(magic),
  );

/** Throws a UserError, also for any part that is not understood. */
export function* packetsOf(file: string): Generator<CapturedPacket> {
  const count: Tally['count'] = (part, verdict, place) => {
    if (typeof verdict !== 'string') throw new TableError(`${place}, a ${part} is not understood: ${verdict.cause}`);
  };
  try {
    yield* packetsIn(bytesOf(file), { count });
  } catch (error) {
    throw error instanceof TableError ? new UserError(EXIT.wrong, error.within(file)) : error;
  }
}

/** Ends at a damaged record. A last one that is cut off, as when tcpdump is killed, is skipped. Throws a TableError. */
export function* packetsIn(bytes: Bytes, tally: Tally): Generator<CapturedPacket> {
  const input = new Input(bytes.chunks());
  try {
    const head = input.peek(24);
    const magics = head === undefined ? [] : [head.readUInt32LE(0), head.readUInt32BE(0)];
    const order = magics.findIndex((magic) => magic === PCAP_MICROSECONDS || magic === PCAP_NANOSECONDS);
    input.isLittleEndian = order === 0;
    if (magics[0] !== BLOCK.section && order < 0) throw new TableError('not a pcap or pcapng file');
    const damage = yield* order < 0
      ? pcapng(input, tally)
      : pcap(input, magics[order] === PCAP_NANOSECONDS ? 1e9 : 1e6);
    tally.count('byte', USED, '', input.offset);
    if (damage !== undefined)
      tally.count(
        'byte',
        unread(`${damage}, so the reading ends`),
        `at byte ${input.offset}`,
        bytes.size - input.offset,
      );
  } finally {
    input.close();
  }
}

/** Returns what is damaged at the input's offset, if anything. */
type Records = Generator<CapturedPacket, string | undefined>;

function* pcap(input: Input, ticksPerSecond: number): Records {
  const linkType = input.number(input.take(24), 20) & 0xffff;
  for (let head = input.peek(16); head !== undefined; head = input.peek(16)) {
    const [ticks, length] = [input.number(head, 4), input.number(head, 8)];
    if (ticks > ticksPerSecond || length === 0 || length > Math.min(input.number(head, 12), PACKET_BYTES_MAX))
      return "a packet's header is damaged";
    if (input.peek(16 + length) === undefined) break;
    const { offset } = input;
    const bytes = input.take(16 + length).subarray(16);
    yield { seconds: input.number(head, 0) + ticks / ticksPerSecond, linkType, bytes, offset };
  }
  return undefined;
}

function* pcapng(input: Input, tally: Tally): Records {
  let interfaces: { readonly linkType: number; readonly unit: number }[] = [];
  for (let head = input.peek(12); head !== undefined; head = input.peek(12)) {
    const type = input.number(head, 0);
    if (type === BLOCK.section) {
      input.isLittleEndian = head.readUInt32LE(8) === BYTE_ORDER;
      interfaces = [];
    }
    const [{ offset }, length] = [input, input.number(head, 4)];
    const least = type === BLOCK.packet ? 32 : type === BLOCK.interface ? 20 : 12;
    if (length < least || length > BLOCK_BYTES_MAX || length % 4 !== 0) return "a block's length is damaged";
    const block = input.peek(length);
    if (block === undefined) {
      // Only the rest of a packet may be missing.
      const start = input.peek(24);
      const isCutOff = start === undefined || length - input.number(start, 20) <= OPTIONS_BYTES_MAX;
      return isCutOff ? undefined : 'a block is longer than the file';
    }
    if (input.number(block, length - 4) !== length) return "a block's length is damaged";
    input.take(length);
    if (type === BLOCK.interface) interfaces.push({ linkType: input.number(block, 8, 2), unit: unitOf(input, block) });
    const source = type === BLOCK.packet ? interfaces[input.number(block, 8)] : undefined;
    const problem = type === BLOCK.packet ? 'its interface is unknown' : 'its type is not read';
    tally.count('block', source ? USED : OTHER_BLOCKS.includes(type) ? EMPTY : unread(problem), `at byte ${offset}`);
    if (source === undefined) continue;
    yield {
      seconds: (input.number(block, 12) * 2 ** 32 + input.number(block, 16)) * source.unit,
      linkType: source.linkType,
      bytes: block.subarray(28, Math.min(28 + input.number(block, 20), length - 4)),
      offset,
    };
  }
  return undefined;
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
  offset = 0;
  private buffer = Buffer.alloc(0);
  private at = 0;

  constructor(private readonly chunks: Generator<Buffer, void>) {}

  /** Undefined if the file ends sooner. */
  peek(count: number): Buffer | undefined {
    while (this.buffer.length - this.at < count) {
      const { done, value } = this.chunks.next();
      if (done) return undefined;
      this.buffer = Buffer.concat([this.buffer.subarray(this.at), value]);
      this.at = 0;
    }
    return this.buffer.subarray(this.at, this.at + count);
  }

  /** Of bytes that `peek` has found. */
  take(count: number): Buffer {
    const bytes = this.peek(count)!;
    this.at += count;
    this.offset += count;
    return bytes;
  }

  number(bytes: Buffer, at: number, width = 4): number {
    return this.isLittleEndian ? bytes.readUIntLE(at, width) : bytes.readUIntBE(at, width);
  }

  close(): void {
    this.chunks.return();
  }
}
