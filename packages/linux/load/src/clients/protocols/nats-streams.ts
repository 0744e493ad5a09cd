// A feed as a stream of JetStream. A reader is an ordered consumer, as the official clients have it, which lies on
// the reader's own member.

import type { Operation } from '@netreel/sim';
import type { Listener } from '../subscriptions/plan.js';
import { type Connection, type Order, Refusal } from './connection.js';
import { type Session, createConsumer, field, logIn, mustHave, nextMessage, request, store } from './nats-session.js';

export function* natsStreams(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, padding, position, listener } = order;
  const session = yield* logIn(connection, order);
  if (type === 'publish') return [yield* store(connection, session, order, 'event', value + padding)];
  if (listener !== undefined) return yield* consume(connection, session, order, listener);
  const purge = JSON.stringify({ seq: Number(position) });
  mustHave((yield* request(connection, `$JS.API.STREAM.PURGE.${name}`, session.inbox, purge)).body, 'success');
  return [];
}

function* consume(connection: Connection, session: Session, order: Order, listener: Listener): Operation<string[]> {
  const after = Number(order.position);
  const delivery = {
    deliver_subject: `${session.inbox}.events`,
    deliver_policy: 'by_start_sequence',
    opt_start_seq: after + 1,
  };
  const member = yield* ownMemberOf(connection, session, order.name);
  const state = yield* createConsumer(connection, session.inbox, order.name, delivery, member);
  // A replica that lacks the position begins at its own end, and says so.
  if (Number(field(state, 'delivered', 'stream_seq')) < after) throw new Refusal('The stream ends before the position');
  yield* connection.send(`SUB ${delivery.deliver_subject} 2\r\n`);
  connection.listen(listener);
  for (let count = 1; yield* listener.ready(); count++) {
    const message = yield* nextMessage(connection);
    // $JS.ACK.[DOMAIN.ACCOUNT.]STREAM.CONSUMER.DELIVERIES.STREAM_SEQUENCE.CONSUMER_SEQUENCE.TIME.PENDING
    const tokens = message.replyTo?.split('.') ?? [];
    const [position, sequence] = tokens.slice(tokens.length > 9 ? 7 : 5);
    // A route between members may drop a message, which the client has to notice.
    if (Number(sequence) !== count) throw new Refusal(message.status || 'A delivery was lost on its way');
    listener.take(message.body, position);
  }
  return [];
}

/** The name of the connection's server, if that is a member of a cluster, and has a replica of the stream. */
function* ownMemberOf(
  connection: Connection,
  { greeting, inbox }: Session,
  stream: string,
): Operation<string | undefined> {
  if (field(greeting, 'cluster') === undefined) return undefined;
  const { body } = yield* request(connection, `$JS.API.STREAM.INFO.${stream}`, inbox, '');
  mustHave(body, 'state');
  const members = [field(body, 'cluster', 'leader'), field(body, 'cluster', 'replicas', '[]', 'name')].flat();
  const server = String(field(greeting, 'server_name'));
  return members.includes(server) ? server : undefined;
}
