// The client protocol of NATS, and requests to JetStream.

import type { Operation } from '@netreel/sim';
import { extracted } from '../answer.js';
import { type Connection, type Order, Refusal } from './connection.js';

export const REPLICAS_MAX = 5;
const PLACEMENTS_MAX = 40;
export const NO_RESPONDERS = 'No responders: JetStream is off, or the stream has no leader';

interface Message {
  readonly subject: string;
  /** Empty if nobody listens to the request's subject. */
  readonly body: string;
  /** Such as `404 No Messages`; empty for a message with content. */
  readonly status: string;
  readonly replyTo: string | undefined;
}

export const field = (json: string, ...path: string[]) => extracted(json, { path }) ?? undefined;

export interface Session {
  /** The JSON of the server's INFO. */
  readonly greeting: string;
  /** The subject of replies. */
  readonly inbox: string;
}

export function* logIn(connection: Connection, { user, password }: Order): Operation<Session> {
  const greeting = (yield* connection.line()).slice('INFO '.length);
  const inbox = `_INBOX.${String(field(greeting, 'server_id'))}.${Number(field(greeting, 'client_id'))}`;
  const login = user ? { user, pass: password } : password && { auth_token: password };
  const options = { verbose: false, headers: true, no_responders: true, ...login };
  yield* connection.send(`CONNECT ${JSON.stringify(options)}\r\nSUB ${inbox} 1\r\n`);
  return { greeting, inbox };
}

/** Puts a message into the order's stream, which it makes if need be. Returns the message's sequence number. */
export function* store(
  connection: Connection,
  { greeting, inbox }: Session,
  { name, copies }: Order,
  token: string,
  text: string,
): Operation<string> {
  const send = () => request(connection, `${name}.${token}`, inbox, text);
  let { body } = yield* send();
  if (body === '') {
    // Several targets may be addresses of one server.
    const replicas = field(greeting, 'cluster') === undefined ? 1 : Math.min(copies, REPLICAS_MAX);
    const stream = JSON.stringify({ name, subjects: [`${name}.*`], num_replicas: replicas });
    mustHave((yield* request(connection, `$JS.API.STREAM.CREATE.${name}`, inbox, stream)).body, 'config');
    ({ body } = yield* send());
  }
  mustHave(body, 'seq');
  return String(field(body, 'seq'));
}

/**
 * Makes a consumer that reads the store of the member `server`, or of any member, and returns its state. The cluster
 * places a consumer with one replica on a random member of the stream, so they are made until one lies on `server`.
 */
export function* createConsumer(
  connection: Connection,
  inbox: string,
  stream: string,
  delivery: object,
  server: string | undefined,
): Operation<string> {
  const config = { ...delivery, ack_policy: 'none', num_replicas: 1, mem_storage: true };
  const creation = JSON.stringify({ stream_name: stream, config });
  for (let attempt = 0; attempt < PLACEMENTS_MAX; attempt++) {
    const { body } = yield* request(connection, `$JS.API.CONSUMER.CREATE.${stream}`, inbox, creation);
    mustHave(body, 'config');
    if (server === undefined || field(body, 'cluster', 'leader') === server) return body;
    yield* request(connection, `$JS.API.CONSUMER.DELETE.${stream}.${String(field(body, 'name'))}`, inbox, '');
  }
  throw new Refusal('No consumer was placed on it');
}

export function* request(connection: Connection, subject: string, inbox: string, text: string): Operation<Message> {
  yield* connection.send(`PUB ${subject} ${inbox} ${text.length}\r\n${text}\r\n`);
  return yield* nextMessage(connection);
}

export function* nextMessage(connection: Connection): Operation<Message> {
  for (;;) {
    const line = yield* connection.line();
    if (line.startsWith('-ERR')) throw new Refusal(line);
    if (line === 'PING') yield* connection.send('PONG\r\n');
    const [verb, subject = '', , ...rest] = line.split(/\s+/);
    if (verb !== 'MSG' && verb !== 'HMSG') continue;
    const whole = yield* connection.take(Number(rest.pop()));
    const headerLength = verb === 'HMSG' ? Number(rest.pop()) : 0;
    const status = /^NATS\/1\.0 (.*)/.exec(whole.slice(0, headerLength))?.[1] ?? '';
    return { subject, body: whole.slice(headerLength), status, replyTo: rest[0] };
  }
}

export function mustHave(answer: string, key: string): void {
  const error = field(answer, 'error', 'description');
  if (typeof error === 'string') throw new Refusal(error);
  if (!field(answer, key)) throw new Refusal(answer || NO_RESPONDERS);
}
