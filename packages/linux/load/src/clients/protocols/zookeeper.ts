// Values as the children of a ZooKeeper node.

import type { Operation } from '@netreel/sim';
import { type Connection, NOT_LEADER, type Order, Refusal, integer, integerAt, sized } from './connection.js';

const OPCODE = { create: 1, getChildren: 8, close: -11 } as const;
const REPLY = { ERROR: 12, BODY: 16 } as const;
const NO_NODE = -101;
const SESSION_TIMEOUT_MS = 10_000;
const NEW_SESSION = integer(0, 12) + integer(SESSION_TIMEOUT_MS, 4) + integer(0, 8) + sized(integer(0, 16), 4);
const OPEN_ACL = integer(1, 4) + integer(31, 4) + sized('world', 4) + sized('anyone', 4);
const [PERSISTENT, NO_WATCH] = [integer(0, 4), '\0'];

export function* zookeeper(connection: Connection, { type, name, value, padding }: Order): Operation<string[]> {
  if (type === 'leader') {
    yield* connection.send('srvr');
    let line = '';
    while (!line.startsWith('Mode:')) line = yield* connection.line();
    if (line !== 'Mode: leader') throw new Refusal(NOT_LEADER);
    return [];
  }
  yield* exchange(connection, NEW_SESSION);
  let count = 0;
  const call = (opcode: number, body: string) => exchange(connection, integer(++count, 4) + integer(opcode, 4) + body);
  const create = (path: string) => call(OPCODE.create, sized(path, 4) + sized(padding, 4) + OPEN_ACL + PERSISTENT);
  const isRead = type === 'read';
  let reply = yield* isRead ? call(OPCODE.getChildren, sized(`/${name}`, 4) + NO_WATCH) : create(`/${name}/${value}`);
  if (!isRead && errorOf(reply) === NO_NODE) {
    yield* create(`/${name}`);
    reply = yield* create(`/${name}/${value}`);
  }
  yield* call(OPCODE.close, '');
  if (errorOf(reply) === 0) return isRead ? childrenOf(reply) : [];
  if (isRead && errorOf(reply) === NO_NODE) return [];
  throw new Refusal(`ZooKeeper's error ${errorOf(reply)}`);
}

function* exchange(connection: Connection, message: string): Operation<string> {
  yield* connection.send(sized(message, 4));
  return yield* connection.take(integerAt(yield* connection.take(4), 0, 4));
}

const errorOf = (reply: string): number => integerAt(reply, REPLY.ERROR, 4) | 0;

function childrenOf(reply: string): string[] {
  const children: string[] = [];
  for (let at = REPLY.BODY + 4; at < reply.length; at += 4 + children.at(-1)!.length) {
    children.push(reply.slice(at + 4, at + 4 + integerAt(reply, at, 4)));
  }
  return children;
}
