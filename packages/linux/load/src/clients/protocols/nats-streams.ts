// A feed as a stream of JetStream. A reader is an ordered consumer, as the official clients have it.

import type { Operation } from '@netreel/sim';
import type { Listener } from '../subscriptions/plan.js';
import { type Connection, type Order, Refusal } from './connection.js';
import { field, logIn, mustHave, nextMessage, request, store } from './nats-session.js';

export function* natsStreams(connection: Connection, order: Order): Operation<string[]> {
  const { type, name, value, position, listener } = order;
  const session = yield* logIn(connection, order);
  if (type === 'publish') return [yield* store(connection, session, order, 'event', value)];
  if (listener !== undefined) return yield* consume(connection, session.inbox, order, listener);
  const purge = JSON.stringify({ seq: Number(position) });
  mustHave((yield* request(connection, `$JS.API.STREAM.PURGE.${name}`, session.inbox, purge)).body, 'success');
  return [];
}

function* consume(connection: Connection, inbox: string, order: Order, listener: Listener): Operation<string[]> {
  const after = Number(order.position);
  const config = {
    deliver_subject: `${inbox}.events`,
    deliver_policy: 'by_start_sequence',
    opt_start_seq: after + 1,
    ack_policy: 'none',
    num_replicas: 1,
    mem_storage: true,
  };
  const creation = JSON.stringify({ stream_name: order.name, config });
  const { body } = yield* request(connection, `$JS.API.CONSUMER.CREATE.${order.name}`, inbox, creation);
  mustHave(body, 'config');
  // A replica that lacks the position begins at its own end, and says so.
  if (Number(field(body, 'delivered', 'stream_seq')) < after) throw new Refusal('The stream ends before the position');
  yield* connection.send(`SUB ${config.deliver_subject} 2\r\n`);
  connection.listen(listener);
  for (let count = 1; yield* listener.ready(); count++) {
    const message = yield* nextMessage(connection);
    // $JS.ACK.[DOMAIN.ACCOUNT.]STREAM.CONSUMER.DELIVERIES.STREAM_SEQUENCE.CONSUMER_SEQUENCE.TIME.PENDING
    const tokens = message.replyTo?.split('.') ?? [];
    const [position, delivery] = tokens.slice(tokens.length > 9 ? 7 : 5);
    // A route between members may drop a message, which the client has to notice.
    if (Number(delivery) !== count) throw new Refusal(message.status || 'A delivery was lost on its way');
    listener.take(message.body, position);
  }
  return [];
}
