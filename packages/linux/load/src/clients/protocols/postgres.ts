// Version 3.0 of PostgreSQL's protocol, with simple queries and without TLS.

import type { Operation } from '@netreel/sim';
import type { DatabaseLogin } from '../plan.js';
import { type Connection, Refusal, integer, integerAt } from './connection.js';
import { md5Response, scramExchange } from './passwords.js';
import type { Draw, QueryResult, SqlLogin, SqlProtocol } from './sql.js';

const VERSION = 3 << 16;
const AUTHENTICATION = { ok: 0, cleartext: 3, md5: 5, sasl: 10, saslContinue: 11, saslFinal: 12 };
const SCRAM = 'SCRAM-SHA-256';
/** A notice's fields for severity and source file. That file warns only of a commit that may not be replicated. */
const UNREPLICATED = /\0VWARNING\0.*\0Fsyncrep\.c\0/s;
const NULL_LENGTH = 0xffff_ffff;

export const postgres: SqlProtocol = { port: 5432, goodbye: `X${integer(4, 4)}`, logIn, query };

function* logIn(
  connection: Connection,
  { user, password, database, settings: given }: SqlLogin,
  draw: Draw,
): Operation<void> {
  const settings = { user, database: database || user, application_name: 'netreel', client_encoding: 'UTF8', ...given };
  yield* connection.send(message('', `${integer(VERSION, 4)}${Object.entries(settings).flat().join('\0')}\0\0`));
  const scram = scramExchange(password, draw);
  for (;;) {
    const { type, body } = yield* receive(connection);
    if (type === 'Z') return;
    if (type === 'E') throw new Refusal(errorOf(body).text);
    const [method, data] = [integerAt(body, 0, 4), body.slice(4)];
    if (type !== 'R' || method === AUTHENTICATION.ok || method === AUTHENTICATION.saslFinal) continue;
    if (password === '') throw new Refusal('The server asks for a password, and the URL has none');
    yield* connection.send(message('p', responseTo(method, data)));
  }

  function responseTo(method: number, data: string): string {
    if (method === AUTHENTICATION.cleartext) return `${password}\0`;
    if (method === AUTHENTICATION.md5) return `${md5Response(user, password, data)}\0`;
    if (method === AUTHENTICATION.saslContinue) return scram.finalFor(data);
    if (method === AUTHENTICATION.sasl && data.split('\0').includes(SCRAM)) {
      return `${SCRAM}\0${integer(scram.first.length, 4)}${scram.first}`;
    }
    throw new Refusal('The server asks for a login other than password, md5 and scram-sha-256');
  }
}

function* query(connection: Connection, sql: string): Operation<QueryResult> {
  yield* connection.send(message('Q', `${sql}\0`));
  const result: QueryResult = {};
  for (;;) {
    const { type, body } = yield* receive(connection);
    if (type === 'Z') return { ...result, isInTransaction: body !== 'I' };
    if (type === 'T') result.rows ??= [];
    else if (type === 'D') result.rows?.push(columnsOf(body));
    else if (type === 'C') (result.tags ??= []).push(body.slice(0, -1));
    else if (type === 'N' && UNREPLICATED.test(body)) result.error = errorOf(body).text;
    else if (type === 'E') {
      const { text, isFatal } = errorOf(body);
      if (isFatal) throw new Refusal(text);
      result.error = text;
    }
  }
}

/** Refuses a server that libpq would skip for this value of `target_session_attrs`. */
export function* demandServerKind(
  connection: Connection,
  kind: NonNullable<DatabaseLogin['serverKind']>,
): Operation<void> {
  const sql = kind.startsWith('read-') ? 'show transaction_read_only' : 'select pg_is_in_recovery()';
  const isReadOnly = ['on', 't'].includes((yield* query(connection, sql)).rows?.[0]?.[0] ?? '');
  if (isReadOnly !== (kind === 'read-only' || kind === 'standby')) throw new Refusal(`The server is not ${kind}`);
}

/** The payload of a NotificationResponse, which follows the sender's process ID and the channel. */
export function* nextNotification(connection: Connection): Operation<string> {
  for (;;) {
    const { type, body } = yield* receive(connection);
    if (type === 'A') return body.slice(4).split('\0')[1] ?? '';
    if (type === 'E') throw new Refusal(errorOf(body).text);
  }
}

const message = (type: string, body: string): string => type + integer(body.length + 4, 4) + body;

function* receive(connection: Connection): Operation<{ type: string; body: string }> {
  const head = yield* connection.take(5);
  return { type: head[0]!, body: yield* connection.take(Math.max(0, integerAt(head, 1, 4) - 4)) };
}

function columnsOf(row: string): string[] {
  const columns: string[] = [];
  for (let at = 2; at < row.length; at += 4 + columns.at(-1)!.length) {
    const length = integerAt(row, at, 4);
    columns.push(length === NULL_LENGTH ? '' : row.slice(at + 4, at + 4 + length));
  }
  return columns;
}

/** The field V has the severity in English, C the SQLSTATE and M the message. */
function errorOf(body: string): { text: string; isFatal: boolean } {
  const fields = new Map(body.split('\0').map((field) => [field[0], field.slice(1)]));
  const severity = fields.get('V') ?? fields.get('S') ?? 'ERROR';
  return { text: `${severity} ${fields.get('C') ?? ''}: ${fields.get('M') ?? ''}`, isFatal: severity !== 'ERROR' };
}
