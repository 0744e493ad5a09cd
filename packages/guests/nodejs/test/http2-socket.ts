// An HTTP/2 connection of ours on a real socket, for tests against Node's own.

import type { Socket } from 'node:net';
import { Connection, type Role } from '../src/http2/connection.js';
import type { Limits } from '../src/http2/limits.js';
import type { Listener } from '../src/http2/listener.js';

const silent: Listener = {
  headers: () => {},
  data: () => {},
  ended: () => {},
  closed: () => {},
  wantsTrailers: () => {},
  settings: () => {},
  settingsAcknowledged: () => {},
  ping: () => {},
  pingAcknowledged: () => false,
  goaway: () => {},
  alternative: () => {},
  origins: () => {},
  refused: () => {},
  failed: () => {},
};

export interface Driven {
  readonly connection: Connection;
  /** Sends what waits, at the end of this turn. */
  flush(): void;
}

export function drive(
  socket: Socket,
  role: Role,
  listener: (driven: Driven) => Partial<Listener>,
  limits: Partial<Limits> = {},
): Driven {
  let scheduled = false;
  const heard = { ...silent };
  const connection = new Connection(role, heard, () => 0, limits);
  const flush = (): void => {
    if (scheduled) return;
    scheduled = true;
    setImmediate(() => {
      scheduled = false;
      const { bytes, written } = connection.take();
      if (bytes.length > 0 && socket.writable) socket.write(bytes);
      for (const told of written) told();
      if (connection.wantsToSend) flush();
    });
  };
  const driven = { connection, flush };
  Object.assign(heard, listener(driven));
  socket.on('data', (bytes: Buffer) => {
    connection.receive(bytes);
    flush();
  });
  socket.on('error', () => {});
  connection.set([]);
  flush();
  return driven;
}
