// bash opens a connection for a redirection to /dev/tcp/HOST/PORT.

import { Pipe, type Sys, TextForwarder, bytesOf } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { resolve } from '../dns/resolver.js';
import { Connection } from '../program/stream/connections.js';
import { connectTo } from '../program/stream/stream.js';
import { errorText } from '../usage.js';
import type { OpenFile } from './descriptors.js';

export const TCP_PATH = /^\/dev\/tcp\/([^/]+)\/([^/]+)$/;

/** The connection, or the reason why there is none. */
export function* openTcp(sys: Sys, path: string): Operation<OpenFile | string> {
  const [, host = '', port = ''] = TCP_PATH.exec(path)!;
  if (!/^\d+$/.test(port) || Number(port) > 0xffff) return `${port}: Servname not supported for ai_socktype`;
  const found = yield* resolve(sys, host);
  if (!found.ok) return `${host}: Name or service not known`;
  const socket = sys.tcpSocket();
  const release = (): void => {
    socket.onReadable = socket.onWritable = undefined;
    socket.close();
    sys.disown(socket);
  };
  const connected = yield* connectTo(sys, found.addresses[0]!, Number(port), undefined, socket);
  if (typeof connected === 'string') {
    release();
    return `${path}: ${errorText(connected === 'timeout' ? 'ETIMEDOUT' : connected)}`;
  }
  const source = new Pipe();
  const received = new TextForwarder((text) => source.write(text));
  const pump = (): void => {
    const isBroken = !connection.flush();
    if (connection.isClosing) return isBroken || connection.pendingBytes === 0 ? release() : undefined;
    while (!source.full && socket.readable()) {
      const piece = socket.receive();
      if (piece === undefined || piece.length === 0) {
        received.close();
        return source.end();
      }
      received.write(sys, piece);
    }
    source.onRoom = source.full ? pump : undefined;
  };
  const connection = new Connection(socket, pump);
  pump();
  const sink = (text: string): boolean => {
    connection.send(bytesOf(text));
    sys.memory.hold(connection, connection.pendingBytes);
    return connection.flush();
  };
  return { source, sink, close: () => connection.hangUp(), references: 0 };
}
