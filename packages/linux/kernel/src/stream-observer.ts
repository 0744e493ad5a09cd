// Hears what programs read and write on their sockets. It only looks on, so it can also watch a re-execution.

import type { Address } from '@netreel/wire';
import type { Errno } from './sockets.js';
import type { Connection } from './transport/tcp/connection.js';

export interface StreamObserver {
  /** A program has called connect. */
  connecting(connection: Connection): void;
  /** The same call has failed at once. */
  unrouted(netns: string, address: Address, port: number, error: Errno): void;
  /** `iss` and `irs` now pair the two ends, whatever a NAT does. */
  established(connection: Connection): void;
  wrote(connection: Connection, bytes: Uint8Array): void;
  read(connection: Connection, bytes: Uint8Array): void;
  /** A segment with data leaves, with this TCP timestamp. A retransmission has no new bytes. */
  transmitted(connection: Connection, newBytes: number, stamp: number): void;
  /** So many more bytes can be read, by a segment with this timestamp. */
  arrived(connection: Connection, count: number, stamp: number | undefined): void;
  /** The program has read the stream's end, or has closed the socket, or the connection has failed. */
  ended(connection: Connection, how: 'eof' | 'closed' | Errno): void;
  /** An imitated proxy says for which of its clients it uses a connection. */
  relays(upstream: Connection, client: Connection): void;
  /** A program has sent a datagram to port 53, or has read one from there. */
  resolving(netns: string, socket: object, server: Address, message: Uint8Array): void;
  /** It has closed a UDP socket. */
  datagramsEnded(socket: object): void;
  /** All sockets are gone, and none of them has ended. */
  powerLost(): void;
}
