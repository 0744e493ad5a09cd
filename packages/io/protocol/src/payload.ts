// Payloads: the bulky field of an envelope, such as its frame. A record holds the size and the digest of its payload.
// The bytes follow from the run's inputs, so a commit may carry them or not.

import { type AnyRecord, type FrameBytes, type RecordShape, stringifyWithRows } from '@netreel/sim';
import { Frame } from '@netreel/wire';
import { Flaw } from './fields.js';
import { xxh32 } from './xxh32.js';

/** Shorter values stay in their record. Part of the format. */
const PAYLOAD_BYTES_MIN = 32;
const NO_BYTES = new Uint8Array(0);

/** The payload of a body; undefined if it has none. */
export function payloadOf(body: AnyRecord, { payload: field, fields, rowKeys }: RecordShape): FrameBytes | undefined {
  if (field === undefined) return undefined;
  const value: unknown = body[field as keyof AnyRecord];
  const bytes =
    value instanceof Frame || fields[field] === 'frame'
      ? (value as FrameBytes)
      : rangeOf(Buffer.from(stringifyWithRows(value, rowKeys)));
  return bytes.end - bytes.start < PAYLOAD_BYTES_MIN ? undefined : bytes;
}

export function digestOf(bytes: FrameBytes): number {
  const { buffer, start, end } = bytes;
  return xxh32(bytes instanceof Frame ? bytes.view : new DataView(buffer.buffer, buffer.byteOffset, end), start, end);
}

/** A body that was read without its payload, as `EnvelopeRecord.omitted` describes it. */
export function withPlaceholder(
  body: AnyRecord,
  { payload: field, fields }: RecordShape,
  sizeBytes: number,
): AnyRecord {
  if (field === undefined) throw new Flaw(`${body.type} has no payload: written by a newer version?`);
  return fields[field] === 'frame' ? { ...body, [field]: { buffer: NO_BYTES, start: 0, end: sizeBytes } } : body;
}

/** The body with a copy of `bytes` as its payload. */
export function withPayload(body: AnyRecord, { payload: field, fields }: RecordShape, bytes: FrameBytes): AnyRecord {
  const copy = Buffer.from(bytes.buffer.subarray(bytes.start, bytes.end));
  return { ...body, [field!]: fields[field!] === 'frame' ? rangeOf(copy) : (JSON.parse(copy.toString()) as unknown) };
}

function rangeOf(buffer: Uint8Array): FrameBytes {
  return { buffer, start: 0, end: buffer.length };
}
