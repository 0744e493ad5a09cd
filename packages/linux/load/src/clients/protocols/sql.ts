// What the built-in SQL clients share. In their texts, a character is a byte.

import type { Operation } from '@netreel/sim';
import type { Connection } from './connection.js';

export interface SqlLogin {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly settings: Readonly<Record<string, string>>;
}

/** Of all statements of a query, up to the first that failed. */
export interface QueryResult {
  /** Absent if no statement returns rows. NULL is an empty text. */
  rows?: string[][];
  /** What the other statements did, such as `UPDATE 1`. */
  tags?: string[];
  /** As the server's own client begins it: `ERROR`, the codes, and the message. */
  error?: string;
  isInTransaction?: boolean;
}

/** A random whole number below `bound`. */
export type Draw = (bound: number) => number;

/** Its methods throw a `Refusal` when the connection is of no further use. */
export interface SqlProtocol {
  readonly port: number;
  /** The message that ends a connection. */
  readonly goodbye: string;
  logIn(connection: Connection, login: SqlLogin, draw: Draw): Operation<void>;
  query(connection: Connection, sql: string): Operation<QueryResult>;
}
