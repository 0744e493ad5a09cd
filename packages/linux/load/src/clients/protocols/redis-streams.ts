// A feed as a stream of Redis or Valkey.

import { DECLINED } from '@netreel/checkers';
import type { Operation } from '@netreel/sim';
import { type Connection, type Order, Refusal } from './connection.js';
import { encode, loginOf } from './redis.js';

type Value = string | Value[];
type ReadReply = [stream: string, entries: [id: string, fields: [name: string, value: string]][]][];

const BATCH = '100';

export function* redisStreams(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, padding, position, listener } = order;
  connection.mayHaveEffect = false;
  const opening = [...loginOf(order), ['READONLY']];
  yield* connection.send(opening.map(encode).join(''));
  for (const [command] of opening) {
    const line = yield* connection.line();
    if (command === 'AUTH' && line.startsWith('-')) throw new Refusal(line.slice(1));
  }
  connection.mayHaveEffect = true;
  function* ask(...words: string[]): Operation<Value> {
    yield* connection.send(encode(words));
    return yield* readValue(connection, listener !== undefined);
  }
  if (type === 'publish') return [String(yield* ask('XADD', name, '*', 'value', value + padding))];
  if (listener === undefined) return [String(yield* ask('XTRIM', name, 'MINID', position))];
  // The first read does not block, and so shows that the server answers.
  for (let after = position, block: string[] = []; yield* listener.ready(); block = ['BLOCK', '0']) {
    const [stream] = (yield* ask('XREAD', 'COUNT', BATCH, ...block, 'STREAMS', name, after)) as ReadReply;
    connection.listen(listener);
    for (const [id, [, text]] of stream?.[1] ?? []) listener.take(text, (after = id));
  }
  return [];
}

function* readValue(connection: Connection, isRead: boolean): Operation<Value> {
  const line = yield* connection.line();
  const [mark, rest] = [line[0], line.slice(1)];
  if (mark === '-') throw new Refusal(isRead && rest.startsWith('MOVED') ? DECLINED : rest);
  if (mark === '+' || mark === ':') return rest;
  if (mark === '$') return Number(rest) < 0 ? '' : (yield* connection.take(Number(rest) + 2)).slice(0, -2);
  if (mark !== '*') throw new Refusal(`Unexpected answer: ${line}`);
  const items: Value[] = [];
  while (items.length < Number(rest)) items.push(yield* readValue(connection, isRead));
  return items;
}
