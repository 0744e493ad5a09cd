// Control messages as bytes: a length, a checksum, and JSON. Docker encrypts and authenticates its own, so these are
// scrambled and summed with a key that no container is given. That is no cipher.

import { bytesOf, textOf } from '@netreel/process';
import { type LabSpec, hexId, shapeOf, stringifyWithRows } from '@netreel/sim';
import { parseJson } from '@netreel/text';
import { concatBytes, read32, write32 } from '@netreel/wire';
import { GOSSIP_PORT, channelOf } from './channel.js';
import { type AddressedMessage, checkedMessage } from './message.js';
import { keepSent, takeSent } from './sent-messages.js';

const HEADER_BYTES = 8;
/** swarmkit's limit for a gRPC message. Any text that a stranger sends begins with a greater length. */
const MESSAGE_BYTES_MAX = 128 * 1_048_576;
const FNV_PRIME = 0x0100_0193;
const BLANK_HEADER = ' '.repeat(HEADER_BYTES);

export class MessageCodec {
  private readonly key: number;

  constructor(private readonly lab: Pick<LabSpec, 'seed' | 'nodes'>) {
    this.key = Number.parseInt(hexId(lab.seed, 'control messages', 8), 16);
  }

  /** Nobody may change the result. */
  encode(message: AddressedMessage): Uint8Array {
    const { from, to, body } = message;
    const bytes = this.seal(stringifyWithRows([from, to, body], shapeOf(body.type)?.rowKeys));
    if (channelOf(body.type).port === GOSSIP_PORT) keepSent(this.key, bytes, message);
    return bytes;
  }

  seal(text: string): Uint8Array {
    const bytes = bytesOf(BLANK_HEADER + text);
    write32(bytes, 0, bytes.length - HEADER_BYTES);
    write32(bytes, 4, scramble(bytes, this.key, true));
    return bytes;
  }

  /** Undefined unless the bytes are one valid message of the channel with this port. May change the bytes. */
  decode(bytes: Uint8Array, port: number): AddressedMessage | undefined {
    const sent = takeSent(this.key, bytes);
    if (sent !== undefined) return checkedMessage([sent.from, sent.to, sent.body], this.lab.nodes, port);
    if (scramble(bytes, this.key, false) !== read32(bytes, 4)) return undefined;
    return checkedMessage(parseJson(textOf(bytes.subarray(HEADER_BYTES))), this.lab.nodes, port);
  }
}

/** Finds the messages in a stream of bytes. */
export class MessageDecoder {
  private pieces: Uint8Array[] = [];
  private heldBytes = 0;
  private neededBytes = HEADER_BYTES;

  /** `port` is that of the stream's channel. */
  constructor(
    private readonly codec: MessageCodec,
    private readonly port: number,
  ) {}

  /** The messages that `piece` completes; undefined if the bytes are none. The decoder owns and changes the piece. */
  push(piece: Uint8Array): AddressedMessage[] | undefined {
    const messages: AddressedMessage[] = [];
    this.pieces.push(piece);
    this.heldBytes += piece.length;
    while (this.heldBytes >= this.neededBytes) {
      const bytes = this.joined();
      const end = (this.neededBytes = HEADER_BYTES + read32(bytes, 0));
      if (end > MESSAGE_BYTES_MAX) return undefined;
      if (end > bytes.length) break;
      const message = this.codec.decode(bytes.subarray(0, end), this.port);
      if (message === undefined) return undefined;
      messages.push(message);
      this.pieces = end < bytes.length ? [bytes.subarray(end)] : [];
      this.heldBytes -= end;
      this.neededBytes = HEADER_BYTES;
    }
    return messages;
  }

  private joined(): Uint8Array {
    if (this.pieces.length > 1) this.pieces = [concatBytes(this.pieces)];
    return this.pieces[0]!;
  }
}

/** Scrambles a plain message, or restores a scrambled one. Returns the checksum of the plain one. */
function scramble(bytes: Uint8Array, key: number, isPlain: boolean): number {
  const end = bytes.length;
  const view = new DataView(bytes.buffer, bytes.byteOffset, end);
  let hash = key | 0;
  let at = HEADER_BYTES;
  for (; at + 4 <= end; at += 4) {
    const word = view.getInt32(at, true);
    view.setInt32(at, word ^ hash, true);
    hash = Math.imul(hash + (isPlain ? word : word ^ hash), FNV_PRIME);
    hash ^= hash >>> 15;
  }
  for (; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, FNV_PRIME);
  return hash >>> 0;
}
