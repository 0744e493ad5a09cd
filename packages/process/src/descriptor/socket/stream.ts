// What TCP sockets and Unix stream sockets have in common.

import type { StreamSocket } from '@netreel/kernel';
import type { Errno } from '../../errno.js';
import { POLL } from '../description.js';
import { SocketDescription } from './socket.js';

const END = new Uint8Array(0);

export abstract class StreamDescription<S extends StreamSocket = StreamSocket> extends SocketDescription {
  readonly type = 'stream';
  /** The connection; undefined before `connect` and on a server. */
  protected stream: S | undefined = undefined;
  protected abstract listener: { readable(): boolean; close(): void } | undefined;
  private isReadShut = false;

  protected receive(mostBytes: number): Uint8Array | Errno {
    const { stream } = this;
    if (stream === undefined) return 'ENOTCONN';
    if (this.isReadShut || mostBytes === 0) return END;
    return stream.receive(mostBytes) ?? stream.takeError() ?? 'EAGAIN';
  }

  protected send(bytes: Uint8Array): number | Errno {
    if (this.stream === undefined) return 'ENOTCONN';
    // A plain view: the kernel copies by `slice`, which a Buffer of Node.js does not do.
    const count = this.stream.send(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
    return count === 0 && bytes.length > 0 ? 'EAGAIN' : count;
  }

  shutdown(how: 'read' | 'write' | 'both'): Errno | undefined {
    if (this.stream === undefined) return 'ENOTCONN';
    if (how !== 'write') this.isReadShut = true;
    const error = how === 'read' ? undefined : this.stream.shutdown();
    this.notify();
    return error;
  }

  takeError(): Errno | undefined {
    return this.stream?.takeError();
  }

  protected readiness(): number {
    const isReadable = this.isReadShut || (this.stream ?? this.listener)?.readable() === true;
    return (isReadable ? POLL.IN : 0) | (this.stream?.writable() === true ? POLL.OUT : 0);
  }

  protected close(): void {
    this.listener?.close();
    this.stream?.close();
  }
}
