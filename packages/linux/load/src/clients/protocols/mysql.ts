// The text protocol of MySQL and MariaDB, without TLS.

import type { Operation } from '@netreel/sim';
import { type Connection, Refusal, integer, integerAt, sized } from './connection.js';
import { cachingSha2Response, encryptedPassword, nativeResponse } from './passwords.js';
import type { Draw, QueryResult, SqlLogin, SqlProtocol } from './sql.js';

/** LONG_PASSWORD, PROTOCOL_41, TRANSACTIONS, SECURE_CONNECTION, MULTI_STATEMENTS, MULTI_RESULTS and PLUGIN_AUTH. */
const CAPABILITIES = 0x1 | 0x200 | 0x2000 | 0x8000 | 0x1_0000 | 0x2_0000 | 0x8_0000;
const CONNECT_WITH_DB = 0x8;
const IN_TRANSACTION = 0x1;
const MORE_RESULTS_EXISTS = 0x8;
const PACKET_MAX = 0xff_ffff;
const UTF8MB4 = '\x2d';
const COM_QUIT = '\x01';
const COM_QUERY = '\x03';
/** The first bytes of packets. EOF also asks for another plugin during the login. */
const [OK, MORE_DATA, NULL, EOF, ERR] = ['\0', '\x01', '\xfb', '\xfe', '\xff'];
/** The turns of caching_sha2_password. */
const [SEND_PUBLIC_KEY, FAST_LOGIN_SUCCEEDED, FULL_LOGIN_NEEDED] = ['\x02', '\x03', '\x04'];
const NATIVE = 'mysql_native_password';
const RESPONSES = new Map([
  [NATIVE, nativeResponse],
  ['caching_sha2_password', cachingSha2Response],
]);

export const mysql: SqlProtocol = { port: 3306, goodbye: `\x01\0\0\0${COM_QUIT}`, logIn, query };

function* logIn(connection: Connection, { user, password, database }: SqlLogin, draw: Draw): Operation<void> {
  const packets = new Packets(connection);
  const greeting = yield* packets.receive();
  if (greeting[0] === ERR) throw new Refusal(errorOf(greeting));
  // The server's version and the connection's number come before the two parts of the nonce.
  const rest = greeting.slice(greeting.indexOf('\0') + 5);
  let nonce = rest.slice(0, 8) + rest.slice(27, 39);
  const offered = rest.slice(40).split('\0')[0]!;
  const plugin = RESPONSES.has(offered) ? offered : NATIVE;
  const responseOf = (name: string): string => {
    const respond = RESPONSES.get(name);
    if (respond === undefined) throw new Refusal(`The server asks for the login plugin ${name}`);
    return password && respond(password, nonce);
  };
  yield* packets.send(
    littleEndian(CAPABILITIES | (database ? CONNECT_WITH_DB : 0), 4)
      + `${littleEndian(PACKET_MAX, 4)}${UTF8MB4}${'\0'.repeat(23)}${user}\0${sized(responseOf(plugin), 1)}`
      + `${database && `${database}\0`}${plugin}\0`,
  );
  for (;;) {
    const packet = yield* packets.receive();
    const data = packet.slice(1);
    if (packet[0] === OK) return;
    if (packet[0] === EOF) {
      nonce = data.slice(data.indexOf('\0') + 1).slice(0, 20);
      yield* packets.send(responseOf(data.split('\0')[0]!));
    } else if (packet[0] !== MORE_DATA) throw new Refusal(errorOf(packet));
    else if (data === FULL_LOGIN_NEEDED) yield* packets.send(SEND_PUBLIC_KEY);
    else if (data !== FAST_LOGIN_SUCCEEDED) yield* packets.send(encryptedPassword(password, nonce, data, draw));
  }
}

function* query(connection: Connection, sql: string): Operation<QueryResult> {
  const packets = new Packets(connection);
  yield* packets.send(COM_QUERY + sql);
  const result: QueryResult = {};
  let status = MORE_RESULTS_EXISTS;
  while (status & MORE_RESULTS_EXISTS) {
    let packet = yield* packets.receive();
    if (packet[0] === OK) {
      const affected = lengthAt(packet, 1);
      (result.tags ??= []).push(`${affected.value} affected`);
      status = littleEndianAt(packet, lengthAt(packet, affected.end).end, 2);
      continue;
    }
    // The columns' descriptions and the rows each end with EOF.
    while (!endsList(packet)) packet = yield* packets.receive();
    if (packet[0] === EOF) {
      result.rows ??= [];
      while (!endsList((packet = yield* packets.receive()))) result.rows.push(columnsOf(packet));
    }
    if (packet[0] === ERR) return { ...result, error: errorOf(packet) };
    status = littleEndianAt(packet, 3, 2);
  }
  return { ...result, isInTransaction: (status & IN_TRANSACTION) !== 0 };
}

/** The numbered packets of one command, or of the login. */
class Packets {
  private sequence = 0;

  constructor(private readonly connection: Connection) {}

  send(payload: string): Operation<void> {
    return this.connection.send(littleEndian(payload.length, 3) + integer(this.sequence++, 1) + payload);
  }

  *receive(): Operation<string> {
    const head = yield* this.connection.take(4);
    this.sequence = head.charCodeAt(3) + 1;
    return yield* this.connection.take(littleEndianAt(head, 0, 3));
  }
}

const reversed = (text: string): string => [...text].reverse().join('');
const littleEndian = (value: number, size: number): string => reversed(integer(value, size));
const littleEndianAt = (text: string, at: number, size: number): number =>
  integerAt(reversed(text.slice(at, at + size)), 0, size);

const endsList = (packet: string): boolean => packet[0] === ERR || (packet[0] === EOF && packet.length < 9);

/** A length-encoded integer. */
function lengthAt(packet: string, at: number): { value: number; end: number } {
  const size = { '\xfc': 2, '\xfd': 3, '\xfe': 8 }[packet[at]!];
  return size === undefined
    ? { value: packet[at] === NULL ? 0 : packet.charCodeAt(at), end: at + 1 }
    : { value: littleEndianAt(packet, at + 1, size), end: at + 1 + size };
}

function columnsOf(row: string): string[] {
  const columns: string[] = [];
  for (let at = 0; at < row.length;) {
    const { value, end } = lengthAt(row, at);
    at = end + value;
    columns.push(row.slice(end, at));
  }
  return columns;
}

/** An error before the login has no SQLSTATE. */
function errorOf(packet: string): string {
  const [state, text] = packet[3] === '#' ? [` (${packet.slice(4, 9)})`, packet.slice(9)] : ['', packet.slice(3)];
  return `ERROR ${littleEndianAt(packet, 1, 2)}${state}: ${text}`;
}
