// Values as confirmed messages in a queue of RabbitMQ, by AMQP 0-9-1.

import { type Operation, SECOND } from '@netreel/sim';
import { type Connection, type Order, Refusal, integer, integerAt, sized } from './connection.js';

const FRAME = { method: 1, header: 2, body: 3 } as const;
const FRAME_BYTES_MAX = 131_072;
const BASIC = 60;
const id = (group: number, method: number): string => integer(group, 2) + integer(method, 2);
const METHOD = {
  startOk: id(10, 11),
  tuneOk: id(10, 31),
  open: id(10, 40),
  close: id(10, 50),
  closeOk: id(10, 51),
  openChannel: id(20, 10),
  closeChannel: id(20, 40),
  declare: id(50, 10),
  qos: id(BASIC, 10),
  consume: id(BASIC, 20),
  publish: id(BASIC, 40),
  return: id(BASIC, 50),
  get: id(BASIC, 70),
  getOk: id(BASIC, 71),
  getEmpty: id(BASIC, 72),
  ack: id(BASIC, 80),
  confirm: id(85, 10),
};
const [RESERVED, EMPTY, NO_FLAGS, NO_FIELDS] = ['\0\0', '\0', '\0', '\0\0\0\0'];
const [MANDATORY, PASSIVE, DURABLE, PERSISTENT] = ['\x01', '\x01', '\x02', '\x10\0\x02'];
const [PREFETCH_MAX, HEARTBEAT_SECONDS_MAX] = [65_535, 65_535];
/** Each read counts as a delivery, and RabbitMQ 4 drops a message after 20 by default. */
const QUORUM_QUEUE = sized(
  `${sized('x-queue-type', 1)}S${sized('quorum', 4)}${sized('x-delivery-limit', 1)}I${integer(10_000, 4)}`,
  4,
);
const CLASSIC_QUEUE = sized(`${sized('x-queue-type', 1)}S${sized('classic', 4)}`, 4);
/** Without this capability, the broker gives no reason for a refused login. */
const PROPERTIES = sized(
  `${sized('capabilities', 1)}F${sized(`${sized('authentication_failure_close', 1)}t\x01`, 4)}`,
  4,
);

export function* amqp(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, padding, options } = order;
  connection.mayHaveEffect = type !== 'enqueue' && type !== 'dequeue';
  // The broker holds an unacknowledged message until it notices that its client is gone, which heartbeats hasten.
  const heartbeatSeconds = type === 'dequeue' ? Math.ceil(order.timeoutNs / SECOND) + 1 : 0;
  yield* logIn(connection, order, Math.min(heartbeatSeconds, HEARTBEAT_SECONDS_MAX));
  const queue = sized(options['queue'] ?? name, 1);
  const settings =
    'queue' in options ? PASSIVE + NO_FIELDS : DURABLE + (options['type'] === 'classic' ? CLASSIC_QUEUE : QUORUM_QUEUE);
  const declared = yield* call(connection, 1, METHOD.declare + RESERVED + queue + settings);
  const values: string[] = [];
  if (type === 'add' || type === 'enqueue') yield* publish(connection, queue, value + padding);
  else if (type === 'dequeue') values.push(...(yield* get(connection, queue)));
  else {
    const counts = declared.slice(-8);
    if (integerAt(counts, 4, 4) > 0) throw new Refusal('An earlier reader still holds messages');
    yield* call(connection, 1, METHOD.qos + integer(PREFETCH_MAX, 6) + NO_FLAGS);
    yield* call(connection, 1, METHOD.consume + RESERVED + queue + EMPTY + NO_FLAGS + NO_FIELDS);
    while (values.length < integerAt(counts, 0, 4)) values.push(yield* receive(connection, FRAME.body));
  }
  try {
    // The broker puts back all messages that were read, since none is acknowledged.
    let answer = yield* call(connection, 0, METHOD.close + integer(200, 2) + EMPTY + id(0, 0));
    while (answer !== METHOD.closeOk) answer = yield* receive(connection, FRAME.method);
  } catch (error) {
    // A confirmed message counts, whatever becomes of the connection.
    if (type !== 'enqueue' || !(error instanceof Refusal)) throw error;
  }
  return values;
}

function* logIn(connection: Connection, { user, password, path }: Order, heartbeatSeconds: number): Operation<void> {
  yield* connection.send('AMQP\0\0\x09\x01');
  yield* receive(connection, FRAME.method);
  const login = sized('PLAIN', 1) + sized(`\0${user || 'guest'}\0${password || 'guest'}`, 4);
  const offer = yield* call(connection, 0, METHOD.startOk + PROPERTIES + login + sized('en_US', 1));
  const limits = integer(1, 2) + integer(integerAt(offer, 6, 4) || FRAME_BYTES_MAX, 4) + integer(heartbeatSeconds, 2);
  yield* connection.send(frame(FRAME.method, 0, METHOD.tuneOk + limits));
  yield* call(connection, 0, METHOD.open + sized(path || '/', 1) + RESERVED);
  yield* call(connection, 1, METHOD.openChannel + EMPTY);
}

function* publish(connection: Connection, queue: string, value: string): Operation<void> {
  yield* call(connection, 1, METHOD.confirm + NO_FLAGS);
  connection.mayHaveEffect = true;
  yield* connection.send(
    frame(FRAME.method, 1, METHOD.publish + RESERVED + EMPTY + queue + MANDATORY)
      + frame(FRAME.header, 1, id(BASIC, 0) + integer(value.length, 8) + PERSISTENT)
      + frame(FRAME.body, 1, value),
  );
  const answer = yield* receive(connection, FRAME.method);
  if (!answer.startsWith(METHOD.ack)) throw new Refusal('The broker did not confirm the message');
}

/** Takes the next message, if there is one. */
function* get(connection: Connection, queue: string): Operation<string[]> {
  const answer = yield* call(connection, 1, METHOD.get + RESERVED + queue + NO_FLAGS);
  if (answer.startsWith(METHOD.getEmpty)) return [];
  if (!answer.startsWith(METHOD.getOk)) throw new Refusal('The broker did not answer basic.get');
  const length = integerAt(yield* receive(connection, FRAME.header), 4, 8);
  let body = '';
  while (body.length < length) body += yield* receive(connection, FRAME.body);
  [connection.mayHaveEffect, connection.received] = [true, body];
  const deliveryTag = answer.slice(4, 12);
  yield* connection.send(frame(FRAME.method, 1, METHOD.ack + deliveryTag + NO_FLAGS));
  // An acknowledgement has no answer, but a channel handles its methods in their order.
  yield* call(connection, 1, METHOD.closeChannel + integer(200, 2) + EMPTY + id(0, 0));
  return [body];
}

const frame = (type: number, channel: number, payload: string): string =>
  `${integer(type, 1)}${integer(channel, 2)}${sized(payload, 4)}\xce`;

function* call(connection: Connection, channel: number, method: string): Operation<string> {
  yield* connection.send(frame(FRAME.method, channel, method));
  return yield* receive(connection, FRAME.method);
}

/** The payload of the next frame of that type. */
function* receive(connection: Connection, wanted: number): Operation<string> {
  for (;;) {
    const head = yield* connection.take(7);
    const type = integerAt(head, 0, 1);
    const payload = (yield* connection.take(integerAt(head, 3, 4) + 1)).slice(0, -1);
    const isError = [METHOD.close, METHOD.closeChannel, METHOD.return].includes(payload.slice(0, 4));
    if (type === FRAME.method && isError) throw new Refusal(payload.slice(7, 7 + integerAt(payload, 6, 1)));
    if (type === wanted) return payload;
  }
}
