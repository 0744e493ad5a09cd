// Writes a JSON list of immutable objects as repeated protobuf messages. Gossip repeats each object hundreds of times,
// so both directions remember their results.

import type { Json, RowField, RowShape } from '@netreel/sim';
import { Reader } from 'protobufjs/minimal.js';
import { Flaw, READERS, WRITERS, readEnd, tagOf } from './fields.js';
import { Writer } from './writer.js';

type Row = Record<string, unknown>;
type Scalar = Extract<RowField, string>;

/** A protobuf field. Each alternative of a `oneof` has its own. */
export interface Column {
  readonly key: string;
  readonly kind: Scalar | RowShape;
  readonly number: number;
}

/** The last field number with a tag of one byte. A record's own fields can grow up to it. */
export const ROWS_NUMBER = 15;

const DECODED_ROWS_MAX = 65_536;
const DEFAULTS = { text: '', hex: '', texts: [], int: 0, ns: 0, ipv4: 0, mac: 0, flag: false } as const;

export function columnsOf({ fields }: RowShape): readonly Column[] {
  return Object.entries(fields)
    .flatMap(([key, field]) => (typeof field === 'string' ? [field] : field).map((kind) => ({ key, kind })))
    .map((column, index) => ({ ...column, number: index + 1 }));
}

class MessageCodec {
  private readonly keys: string;
  private readonly defaults: Row = {};
  private readonly byTag = new Map<number, { readonly key: string; readonly kind: Scalar | MessageCodec }>();

  constructor(private readonly shape: RowShape) {
    this.keys = Object.keys(shape.fields).join();
    for (const { key, kind, number } of columnsOf(shape)) {
      const isScalar = typeof kind === 'string';
      const tag = tagOf(number, isScalar && kind !== 'hex' ? kind : 'bytes');
      this.byTag.set(tag, { key, kind: isScalar ? kind : new MessageCodec(kind) });
      this.defaults[key] = isScalar ? DEFAULTS[kind] : null;
    }
  }

  hasKeysOf(value: unknown): value is Row {
    return typeof value === 'object' && value !== null && Object.keys(value).join() === this.keys;
  }

  write(writer: Writer, row: Row): void {
    for (const [tag, { key, kind }] of this.byTag) {
      const value = row[key];
      if (kind === 'hex') WRITERS.bytes(writer, tag, Buffer.from(String(value), 'hex') as never, key);
      else if (typeof kind === 'string') WRITERS[kind](writer, tag, value as never, key);
      else if (kind.hasKeysOf(value)) {
        kind.write(writer.uint32(tag).fork(), value);
        writer.ldelim();
      }
    }
  }

  read(reader: Reader, end: number): Row {
    const row = { ...this.defaults };
    while (reader.pos < end) {
      const tag = reader.uint32();
      const column = this.byTag.get(tag);
      if (!column) throw new Flaw(`${this.shape.name} has no field ${tag >>> 3}: written by a newer version?`);
      const { key, kind } = column;
      if (kind === 'hex') row[key] = Buffer.from(reader.bytes()).toString('hex');
      else if (kind === 'texts') row[key] = [...(row[key] as string[]), reader.string()];
      else row[key] = typeof kind === 'string' ? READERS[kind](reader) : kind.read(reader, readEnd(reader));
    }
    if (reader.pos !== end) throw new Flaw(`${this.shape.name} reads ${reader.pos - end} bytes past its end`);
    return row;
  }
}

export class RowCodec {
  private static readonly byShape = new Map<RowShape, RowCodec>();
  private readonly scratch = new Writer(1024);
  /** Null for an object that the shape cannot hold. */
  private readonly encoded = new WeakMap<object, Uint8Array | null>();
  private readonly decoded = new Map<string, Row>();

  private constructor(private readonly message: MessageCodec) {}

  /** Records with one shape of rows share their codec, and so its caches. */
  static of(shape: RowShape): RowCodec {
    const codec = RowCodec.byShape.get(shape) ?? new RowCodec(new MessageCodec(shape));
    RowCodec.byShape.set(shape, codec);
    return codec;
  }

  /** The messages of a list. None if it must stay JSON text, because an item would not be read back as it is. */
  encode(list: Json): readonly Uint8Array[] {
    if (!Array.isArray(list)) return [];
    const messages: Uint8Array[] = [];
    for (const row of list as readonly unknown[]) {
      if (typeof row !== 'object' || row === null) return [];
      let bytes = this.encoded.get(row);
      if (bytes === undefined) this.encoded.set(row, (bytes = this.encodeExactly(row)));
      if (bytes === null) return [];
      messages.push(bytes);
    }
    return messages;
  }

  /** Reads one message, behind its tag. */
  read(reader: Reader): Row {
    const end = readEnd(reader);
    const { buf, pos } = reader;
    const buffer = Buffer.isBuffer(buf) ? buf : Buffer.from(buf.buffer, buf.byteOffset, buf.length);
    const key = buffer.toString('latin1', pos, end);
    let row = this.decoded.get(key);
    if (row === undefined) {
      if (this.decoded.size === DECODED_ROWS_MAX) this.decoded.clear();
      this.decoded.set(key, (row = this.message.read(reader, end)));
    }
    reader.pos = end;
    return row;
  }

  private encodeExactly(row: object): Uint8Array | null {
    if (!this.message.hasKeysOf(row)) return null;
    this.scratch.begin();
    try {
      this.message.write(this.scratch, row);
    } catch {
      // A value has another type than its field.
      return null;
    }
    const bytes = this.scratch.finish();
    const again = this.message.read(Reader.create(bytes), bytes.length);
    return JSON.stringify(again) === JSON.stringify(row) ? bytes : null;
  }
}
