// Values as the members of a set in Redis or Valkey, alone or in a cluster.

import { DECLINED } from '@netreel/checkers';
import type { Operation } from '@netreel/sim';
import { type Connection, type Order, Refusal } from './connection.js';

export function* redis(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, padding, command: own } = order;
  const isRead = type === 'read';
  // A cluster refuses SELECT, and any other server READONLY.
  const commands = [
    ...loginOf(order),
    ...(isRead ? [['READONLY'], ['SMEMBERS', name]] : own === undefined ? [['SADD', name, value + padding]] : []),
  ];
  // Redis splits an inline command into words, with the quotes of redis-cli.
  const inline = own === undefined ? '' : `${own.trim().replace(/\s*\n/g, ' ')}\r\n`;
  yield* connection.send(commands.map(encode).join('') + inline);
  let line = '';
  for (const [command] of own === undefined ? commands : [...commands, [own]]) {
    line = yield* connection.line();
    const isOptional = command === 'READONLY' || (command === 'SELECT' && line.startsWith('-ERR'));
    if (isRead && line.startsWith('-MOVED')) throw new Refusal(DECLINED);
    if (line.startsWith('-') && !isOptional) throw new Refusal(line.slice(1));
  }
  if (own !== undefined) return [];
  if (!line.startsWith(isRead ? '*' : ':')) throw new Refusal(`Unexpected answer: ${line}`);
  const values: string[] = [];
  while (isRead && values.length < Number(line.slice(1))) {
    yield* connection.line();
    values.push(yield* connection.line());
  }
  return values;
}

/** An application flushes its own database, which is rarely the last one. */
export const loginOf = ({ user, password, path }: Order): string[][] => [
  ...(password ? [['AUTH', ...(user ? [user] : []), password]] : []),
  ['SELECT', path || '15'],
];

export const encode = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
