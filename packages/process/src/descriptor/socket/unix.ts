// A stream socket of the Unix domain, unix(7).

import { type StreamSocket, UnixSocket } from '@netreel/kernel';
import type { Errno } from '../../errno.js';
import { absolutePath } from '../../files.js';
import type { UnixListener } from '../../unix.js';
import type { SocketAddress, SocketSys } from './socket.js';
import { StreamDescription } from './stream.js';

/** socketpair(2). */
export function createSocketPair(sys: SocketSys): readonly [UnixDescription, UnixDescription] {
  const [near, far] = UnixSocket.pair();
  return [UnixDescription.of(sys, near), UnixDescription.of(sys, far)];
}

export class UnixDescription extends StreamDescription {
  isListening = false;
  protected listener: UnixListener | undefined = undefined;
  private path = '';

  constructor(sys: SocketSys) { super(sys, 'unix'); }

  /** A description of a connection that exists. */
  static of(sys: SocketSys, socket: StreamSocket): UnixDescription {
    const description = new UnixDescription(sys);
    description.stream = description.adopt(socket);
    return description;
  }

  bind(address: SocketAddress): Errno | undefined {
    if (!('path' in address) || this.listener !== undefined) return 'EINVAL';
    const listener = this.sys.unixListener(absolutePath(this.sys.cwd, address.path));
    if (typeof listener === 'string') return listener;
    this.path = address.path;
    this.listener = this.adopt(listener);
    return undefined;
  }

  listen(): Errno | undefined {
    if (this.listener === undefined || this.stream !== undefined) return 'EINVAL';
    this.isListening = true;
    return undefined;
  }

  accept(): UnixDescription | Errno {
    if (!this.isListening) return 'EINVAL';
    const socket = this.listener!.accept();
    return socket === undefined ? 'EAGAIN' : UnixDescription.of(this.sys, socket);
  }

  connect(address: SocketAddress): Errno | undefined {
    if (!('path' in address)) return 'EINVAL';
    if (this.stream !== undefined) return 'EISCONN';
    const socket = this.sys.unixSocket(absolutePath(this.sys.cwd, address.path));
    if (typeof socket === 'string') return socket;
    this.stream = this.adopt(socket);
    return undefined;
  }

  get localAddress(): SocketAddress { return { path: this.path }; }
  get peerAddress(): SocketAddress | undefined { return this.stream === undefined ? undefined : { path: '' }; }
}
