// A connection to a server, as the options of a client program name it.

import { connect } from 'node:net';
import { Connection, ConnectionFailure, type Line, type Ports } from './connection.js';
import type { Options } from './options.js';

export type Place = Pick<Options, 'host' | 'port' | 'user' | 'password' | 'database' | 'serverOptions'>;

/** Connects and logs in. */
export async function open(
  { host = '127.0.0.1', port, user, password, database, serverOptions }: Place,
  ports: Ports,
  program = 'psql',
): Promise<Connection> {
  const place = `connection to server at "${host}"`;
  const socket = connect({ host, port });
  await new Promise<void>((done, failed) => {
    socket.once('connect', done);
    socket.once('error', (error) =>
      failed(
        new ConnectionFailure(
          `${place}, port ${port} failed: ${reasonOf(error)}\n`
            + '\tIs the server running on that host and accepting TCP/IP connections?',
        ),
      ),
    );
  });
  const connection = new Connection(socket as Line, ports);
  try {
    await connection.logIn(user, password, {
      database,
      application_name: program,
      client_encoding: 'UTF8',
      ...(serverOptions && { options: serverOptions }),
    });
  } catch (error) {
    const { message } = error as Error;
    throw new ConnectionFailure(`${place} (${socket.remoteAddress ?? host}), port ${port} failed: ${message}`);
  }
  return connection;
}

const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Connection refused',
  ETIMEDOUT: 'Connection timed out',
  EHOSTUNREACH: 'No route to host',
  ENETUNREACH: 'Network is unreachable',
};

const reasonOf = (error: Error & { code?: string }): string => REASONS[error.code ?? ''] ?? error.message;
