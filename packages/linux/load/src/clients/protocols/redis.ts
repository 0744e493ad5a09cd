// Values as the members of a set in Redis or Valkey, alone or in a cluster.

import { DECLINED } from '@netreel/checkers';
import type { Operation } from '@netreel/sim';
import { type Connection, type Order, Refusal } from './connection.js';

export function* redis(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, user, password, path } = order;
  const isRead = type === 'read';
  // An application flushes its own database, which is rarely the last one. A cluster refuses
  // SELECT, and any other server READONLY.
  const commands = [
    ...(password ? [['AUTH', ...(user ? [user] : []), password]] : []),
    ['SELECT', path || '15'],
    ...(isRead ? [['READONLY'], ['SMEMBERS', name]] : [['SADD', name, value]]),
  ];
  yield* connection.send(commands.map(encode).join(''));
  let line = '';
  for (const [command] of commands) {
    line = yield* connection.line();
    const isOptional = command === 'READONLY' || (command === 'SELECT' && line.startsWith('-ERR'));
    if (isRead && line.startsWith('-MOVED')) throw new Refusal(DECLINED);
    if (line.startsWith('-') && !isOptional) throw new Refusal(line.slice(1));
  }
  if (!line.startsWith(isRead ? '*' : ':')) throw new Refusal(`Unexpected answer: ${line}`);
  const values: string[] = [];
  while (isRead && values.length < Number(line.slice(1))) {
    yield* connection.line();
    values.push(yield* connection.line());
  }
  return values;
}

const encode = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
