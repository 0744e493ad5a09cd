// Values as the subjects of messages in a JetStream stream, or as the messages of a work queue.

import type { Operation } from '@netreel/sim';
import { type Connection, NOT_LEADER, type Order, Refusal } from './connection.js';
import {
  NO_RESPONDERS,
  REPLICAS_MAX,
  createConsumer,
  field,
  logIn,
  mustHave,
  nextMessage,
  request,
  store,
} from './nats-session.js';

const BATCH_MAX = 1_000_000;
const [NO_CONSUMER, NO_STREAM] = [10_014, 10_059];
const CONSUMER = 'netreel';
export function* nats(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, padding } = order;
  connection.mayHaveEffect = type !== 'enqueue' && type !== 'dequeue';
  const session = yield* logIn(connection, order);
  const { greeting, inbox } = session;
  if (type === 'enqueue') return yield* enqueue(connection, inbox, order);
  if (type === 'dequeue') return yield* dequeue(connection, inbox, order);
  function* ask(subject: string, body: object): Operation<string> {
    return (yield* request(connection, subject, inbox, JSON.stringify(body))).body;
  }
  if (type === 'add') {
    yield* store(connection, session, order, value, `{}${padding}`);
    return [];
  }
  const isRead = type === 'read';
  const info = yield* ask(`$JS.API.STREAM.INFO.${name}`, isRead ? { subjects_filter: '>' } : {});
  if (isRead && field(info, 'error', 'err_code') === NO_STREAM) return [];
  mustHave(info, 'state');
  const server = field(greeting, 'server_name');
  if (!isRead && field(info, 'cluster', 'leader') !== server) throw new Refusal(NOT_LEADER);
  // The leader answers for every member, and knows which of them lag.
  const ofReplicas = (key: string) => [field(info, 'cluster', 'replicas', '[]', key)].flat();
  if (ofReplicas('current')[ofReplicas('name').indexOf(server)] === false) {
    throw new Refusal('Its replica of the stream is not current');
  }
  if (order.isLocal && (field(info, 'cluster', 'leader') ?? server) !== server) {
    if (!ofReplicas('name').includes(server)) throw new Refusal('It has no replica of the stream');
    return yield* readReplica(connection, inbox, name, String(server));
  }
  return Object.keys(field(info, 'state', 'subjects') ?? {}).map((each) => each.slice(name.length + 1));
}

function* readReplica(connection: Connection, inbox: string, stream: string, server: string): Operation<string[]> {
  const state = yield* createConsumer(connection, inbox, stream, {}, server);
  const consumer = `${stream}.${String(field(state, 'name'))}`;
  const values: string[] = [];
  const next = JSON.stringify({ batch: BATCH_MAX, no_wait: true });
  let message = yield* request(connection, `$JS.API.CONSUMER.MSG.NEXT.${consumer}`, inbox, next);
  for (; message.status === ''; message = yield* nextMessage(connection))
    values.push(message.subject.slice(stream.length + 1));
  if (!/^40[48]/.test(message.status)) throw new Refusal(message.status);
  yield* request(connection, `$JS.API.CONSUMER.DELETE.${consumer}`, inbox, '');
  return [...new Set(values)];
}

function* enqueue(connection: Connection, inbox: string, order: Order): Operation<string[]> {
  const { name, value, padding } = order;
  const send = () => request(connection, name, inbox, value + padding);
  connection.mayHaveEffect = true;
  let { body } = yield* send();
  if (body === '') {
    connection.mayHaveEffect = false;
    yield* createQueue(connection, inbox, order);
    connection.mayHaveEffect = true;
    ({ body } = yield* send());
  }
  mustHave(body, 'seq');
  return [];
}

function* dequeue(connection: Connection, inbox: string, order: Order): Operation<string[]> {
  const consumer = `${order.name}.${CONSUMER}`;
  const askForState = () => request(connection, `$JS.API.CONSUMER.INFO.${consumer}`, inbox, '');
  let { body: state } = yield* askForState();
  if ([NO_STREAM, NO_CONSUMER].includes(Number(field(state, 'error', 'err_code')))) {
    state = yield* createQueue(connection, inbox, order);
  }
  mustHave(state, 'config');
  const next = JSON.stringify({ batch: 1, no_wait: true });
  const { body, status, replyTo } = yield* request(connection, `$JS.API.CONSUMER.MSG.NEXT.${consumer}`, inbox, next);
  if (replyTo !== undefined) {
    [connection.mayHaveEffect, connection.received] = [true, body];
    if ((yield* request(connection, replyTo, inbox, '+ACK')).status !== '') throw new Refusal(NO_RESPONDERS);
    return [body];
  }
  if (!/^40[48]/.test(status)) throw new Refusal(status.startsWith('503') ? NO_RESPONDERS : status);
  // A message that awaits its redelivery is not lost.
  if (order.isAudit && Number(field(state, 'num_ack_pending')) > 0)
    throw new Refusal('A message awaits its redelivery');
  return [];
}

/** Makes a work queue and its durable consumer, unless they exist. Returns the consumer's state. */
function* createQueue(connection: Connection, inbox: string, { name, copies, timeoutNs }: Order): Operation<string> {
  const stream = { name, subjects: [name], retention: 'workqueue', num_replicas: Math.min(copies, REPLICAS_MAX) };
  // No message is delivered again while its first client may still acknowledge it.
  const config = { durable_name: CONSUMER, ack_policy: 'explicit', ack_wait: 2 * timeoutNs };
  let answer = '';
  for (const [subject, body] of [
    [`STREAM.CREATE.${name}`, stream],
    [`CONSUMER.DURABLE.CREATE.${name}.${CONSUMER}`, { stream_name: name, config }],
  ] as const) {
    answer = (yield* request(connection, `$JS.API.${subject}`, inbox, JSON.stringify(body))).body;
    mustHave(answer, 'config');
  }
  return answer;
}
