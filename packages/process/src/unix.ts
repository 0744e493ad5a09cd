// Unix sockets with a path, unix(7): connecting to one, and listening on one within a container.

import type { Errno, StreamSocket, UnixListeners } from '@netreel/kernel';
import type { Sys } from './contract.js';

/** A connection, or the error that prevented it. */
export type UnixEnd = StreamSocket | Errno;

type Files = Pick<Sys, 'files' | 'own'>;

/**
 * `scope` names the file system in which the path lies. The tree itself resolves sockets that are the same everywhere.
 */
export function connectedTo(path: string, sys: Files, listeners: UnixListeners | undefined, scope: string): UnixEnd {
  const stat = sys.files.stat(path);
  if (stat === undefined) return 'ENOENT';
  const name = sys.files.socketAt?.(path);
  if (name === undefined && stat.kind === 'socket') return 'EACCES';
  const socket = listeners?.connect(name ?? nameOf(scope, path)) ?? 'ECONNREFUSED';
  return typeof socket === 'string' ? socket : sys.own(socket);
}

/** Waits for connections at a socket file. */
export class UnixListener {
  onReadable: (() => void) | undefined = undefined;
  private readonly waiting: StreamSocket[] = [];

  private constructor(private readonly listeners: UnixListeners, private readonly name: string) {}

  /** Creates the socket file, which remains after the listener is closed. */
  static at(path: string, sys: Files, listeners: UnixListeners | undefined, scope: string): UnixListener | Errno {
    if (listeners === undefined) return 'EACCES';
    if (sys.files.stat(path) !== undefined) return 'EADDRINUSE';
    if (sys.files.write(path, '') !== undefined) return 'EACCES';
    const listener = new UnixListener(listeners, nameOf(scope, path));
    const refused = listeners.listen(listener.name, (socket) => listener.take(socket));
    return refused ?? sys.own(listener);
  }

  readable(): boolean {
    return this.waiting.length > 0;
  }

  accept(): StreamSocket | undefined {
    return this.waiting.shift();
  }

  close(): void {
    this.listeners.close(this.name);
    for (const socket of this.waiting.splice(0)) socket.close();
  }

  private take(socket: StreamSocket): undefined {
    this.waiting.push(socket);
    this.onReadable?.();
  }
}

const nameOf = (scope: string, path: string): string => `${scope}:${path}`;
