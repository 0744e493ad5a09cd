// An operation by a built-in client, which needs no program in an image and starts no process.

import { DATA_TYPES } from '@netreel/checkers';
import type { TcpSocket } from '@netreel/kernel';
import type { Sys } from '@netreel/process';
import { parseAddress } from '@netreel/programs';
import type { Operation, SimTime } from '@netreel/sim';
import { Dialer, discard } from '../dialer.js';
import type { Reply } from './answer.js';
import type { ClientsPlan, ProtocolOperation } from './plan.js';
import { amqp } from './protocols/amqp.js';
import { Connection, Refusal, utf8 } from './protocols/connection.js';
import { nats } from './protocols/nats.js';
import { natsStreams } from './protocols/nats-streams.js';
import { redisStreams } from './protocols/redis-streams.js';
import { redis } from './protocols/redis.js';
import { zookeeper } from './protocols/zookeeper.js';
import { type Call, filledFor, placeholdersOf } from './runtime.js';
import type { Listener } from './subscriptions/plan.js';

const CLIENTS = { amqp, nats, redis, zookeeper };
const FEED_CLIENTS = { ...CLIENTS, nats: natsStreams, redis: redisStreams };
const USUAL_PORTS = { amqp: 5672, nats: 4222, redis: 6379, zookeeper: 2181 };

/** Redis and ZooKeeper read locally anyway, and AMQP cannot. Where NATS cannot do so in time, its leader answers. */
export function* byProtocol(
  sys: Sys,
  plan: ClientsPlan,
  operation: ProtocolOperation,
  call: Call,
  until: SimTime,
  listener?: Listener,
): Operation<Reply> {
  const { scheme, address } = operation;
  const isLocal = call.wantsLocal === true && scheme !== 'amqp' && !address.includes(',');
  const reply = yield* converse(sys, plan, operation, { ...call, isLocal }, until, listener);
  if (!isLocal || scheme !== 'nats' || !('reason' in reply) || !reply.wasSent) return reply;
  return yield* converse(sys, plan, operation, { ...call, isLocal: false }, sys.now() + plan.timeoutNs);
}

function* converse(
  sys: Sys,
  plan: ClientsPlan,
  { scheme, user, password, address, path, command, options = {} }: ProtocolOperation,
  call: Call & { readonly isLocal: boolean },
  until: SimTime,
  listener?: Listener,
): Operation<Reply> {
  const values = placeholdersOf(call, plan);
  const socket = yield* firstOf(sys, filledFor(call, plan, address), until, (server, by) =>
    connectTo(sys, server, by, USUAL_PORTS[scheme], listener?.receiveBufferBytes),
  );
  if (typeof socket === 'string') return { reason: socket, wasSent: false };
  const filled = (part: string): string => loginPart(sys, part, plan.session?.secrets ?? []);
  const connection = new Connection(sys, socket, until);
  // A workload would drain the messages of another one from a shared queue.
  const key = plan.feed ? 'feed' : values['key']!;
  const name = plan.feed || DATA_TYPES[plan.data].hasNoRead ? `${plan.name}-${key}` : key;
  const client = (plan.feed && command === undefined ? FEED_CLIENTS : CLIENTS)[scheme];
  try {
    const found = yield* client(connection, {
      type: call.type,
      name: `netreel-${name.replace(/[.:/]/g, (sign) => `=${sign.charCodeAt(0)}`)}`,
      value: values['value']!,
      padding: ' '.repeat(call.shape?.sizeBytes ?? plan.feed?.size ?? 0),
      position: call.position ?? call.after ?? '',
      listener,
      command: command && utf8(filledFor(call, plan, command)),
      user: filled(user),
      password: filled(password),
      path: filled(path),
      copies: Math.max(1, plan.targets.length, address.split(',').length),
      options: Object.fromEntries(
        Object.entries(options).map(([option, text]) => [option, utf8(filledFor(call, plan, text))]),
      ),
      timeoutNs: plan.timeoutNs,
      isAudit: call.client === 0,
      isLocal: call.isLocal,
    });
    return { status: 0, text: JSON.stringify(found), errorText: '', isLocal: call.isLocal };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const { mayHaveEffect, received } = connection;
    return { reason: error.message, wasSent: mayHaveEffect, ...(received !== undefined && { received }) };
  } finally {
    discard(sys, socket);
  }
}

/** Tries a URL's servers in turn, each with its share of the time. A text says why the last one failed. */
export function* firstOf<Opened extends object>(
  sys: Sys,
  address: string,
  until: SimTime,
  open: (server: string, until: SimTime) => Operation<Opened | string>,
): Operation<Opened | string> {
  for (const servers = address.split(','); ;) {
    const shareNs = Math.floor((until - sys.now()) / servers.length);
    const opened = yield* open(servers.shift()!, sys.now() + shareNs);
    if (typeof opened !== 'string' || servers.length === 0) return opened;
  }
}

/** A text says why there is no connection to `server`, which is HOST:PORT or HOST. */
export function* connectTo(
  sys: Sys,
  server: string,
  until: SimTime,
  usualPort: number,
  receiveBufferBytes?: number,
): Operation<TcpSocket | string> {
  const address = /:\d+$/.test(server) ? server : `${server}:${usualPort}`;
  const place = parseAddress(`http://${address}/`);
  return place === undefined
    ? `Expected HOST:PORT, not ${server}`
    : yield* new Dialer().connect(sys, place, until, receiveBufferBytes);
}

/** The bytes of a part of a URL, or of the secret that it names. */
export function loginPart(sys: Sys, part: string, secrets: readonly string[]): string {
  const secret = secrets.find((name) => part === `$${name}`);
  return utf8(secret === undefined ? part : (sys.privateVariable(secret) ?? ''));
}
