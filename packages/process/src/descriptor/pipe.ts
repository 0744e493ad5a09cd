// The two ends of a pipe, pipe(7).

import type { Errno } from '../errno.js';
import { ByteQueue, copyOf } from './byte-queue.js';
import { Description, POLL } from './description.js';

const CAPACITY_BYTES = 65_536;
/** PIPE_BUF: a write of at most this size is never split. */
const ATOMIC_BYTES = 4096;

/** What both ends share. An end is undefined once it is closed. */
interface Channel {
  readonly queue: ByteQueue;
  reader: Description | undefined;
  writer: Description | undefined;
}

/** pipe(2). */
export function createPipe(): readonly [reader: Description, writer: Description] {
  const channel: Channel = { queue: new ByteQueue(), reader: undefined, writer: undefined };
  channel.reader = new PipeReader(channel);
  channel.writer = new PipeWriter(channel);
  return [channel.reader, channel.writer];
}

class PipeReader extends Description {
  readonly kind = 'pipe';

  constructor(private readonly channel: Channel) { super(); }

  protected receive(mostBytes: number): Uint8Array | Errno {
    const { queue, writer } = this.channel;
    if (queue.sizeBytes === 0 && writer !== undefined && mostBytes > 0) return 'EAGAIN';
    const bytes = queue.take(mostBytes);
    writer?.notify();
    return bytes;
  }

  protected send(): Errno { return 'EBADF'; }

  protected readiness(): number {
    const { queue, writer } = this.channel;
    return (queue.sizeBytes > 0 ? POLL.IN : 0) | (writer === undefined ? POLL.HUP : 0);
  }

  protected close(): void {
    this.channel.reader = undefined;
    this.channel.queue.clear();
    this.channel.writer?.notify();
  }
}

class PipeWriter extends Description {
  readonly kind = 'pipe';

  constructor(private readonly channel: Channel) { super(); }

  protected receive(): Errno { return 'EBADF'; }

  protected send(bytes: Uint8Array): number | Errno {
    const { queue, reader } = this.channel;
    if (bytes.length === 0) return 0;
    if (reader === undefined) return 'EPIPE';
    const room = CAPACITY_BYTES - queue.sizeBytes;
    if (room < (bytes.length <= ATOMIC_BYTES ? bytes.length : 1)) return 'EAGAIN';
    const piece = copyOf(bytes.subarray(0, room));
    queue.push(piece);
    reader.notify();
    return piece.length;
  }

  protected readiness(): number {
    const { queue, reader } = this.channel;
    return (CAPACITY_BYTES - queue.sizeBytes >= ATOMIC_BYTES ? POLL.OUT : 0) | (reader === undefined ? POLL.ERR : 0);
  }

  protected close(): void {
    this.channel.writer = undefined;
    this.channel.reader?.notify();
  }
}
