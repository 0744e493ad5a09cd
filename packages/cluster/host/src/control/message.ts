// What a control message is, and the check of one that has come through a socket.

import { pluginMessages } from '@netreel/network-plugins';
import { gossipMessages } from '@netreel/networkdb';
import type { AnyRecord, FieldKind, NodeSpec, RecordShape } from '@netreel/sim';
import { CLUSTER_PORT, swarmMessages } from '@netreel/swarm';
import type { Address } from '@netreel/wire';
import { channelOf } from './channel.js';

/** `from` and `to` are nodes of the lab. They stand for the names in Docker's certificates and gossip. */
export interface AddressedMessage {
  readonly from: number;
  readonly to: number;
  readonly body: AnyRecord;
}

/** Stands for the TLS handshake, in which a caller learns who has an address. */
export type Greeting = { readonly type: 'Hello' } | { readonly type: 'Welcome'; readonly seen: Address };

/** The receiver of a `Hello`. */
export const ANY_NODE = -1;

type Fields = Readonly<Record<string, unknown>>;

const SHAPES = new Map<unknown, RecordShape>(
  Object.entries({ ...gossipMessages, ...swarmMessages, ...pluginMessages }),
);
/** The numbers in these fields are indexes of nodes. */
const NODE_FIELDS: ReadonlySet<string> = new Set(['node', 'from', 'nodes', 'managers', 'voters']);

/** A body from the wire, before `isBody` has compared it with its table. */
type UncheckedBody = Fields & AnyRecord;

const isText = (value: unknown): boolean => typeof value === 'string';
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);

/** Undefined unless `value` is a known message of the channel with this port, between two daemons of the lab. */
export function checkedMessage(value: unknown, nodes: readonly NodeSpec[], port: number): AddressedMessage | undefined {
  if (!Array.isArray(value) || typeof value[2] !== 'object' || value[2] === null) return undefined;
  const [from, to, body] = value as [number, number, UncheckedBody];
  const isDaemon = (node: unknown): boolean => isCount(node) && node < nodes.length && nodes[node]!.kind !== 'router';
  const isAddressed = isDaemon(from) && (body.type === 'Hello' ? to === ANY_NODE : isDaemon(to));
  return isAddressed && isBody(body, port, isDaemon) ? { from, to, body } : undefined;
}

function isBody(body: UncheckedBody, port: number, isDaemon: (node: unknown) => boolean): boolean {
  if (body.type === 'Hello') return port === CLUSTER_PORT;
  if (body.type === 'Welcome') return port === CLUSTER_PORT && (isCount(body['seen']) || isText(body['seen']));
  const fields = SHAPES.get(body.type)?.fields;
  if (fields === undefined || channelOf(body.type).port !== port) return false;
  for (const name in fields) {
    if (!isOfKind(body[name], fields[name]!, NODE_FIELDS.has(name) ? isDaemon : isCount)) return false;
  }
  return true;
}

function isOfKind(value: unknown, kind: FieldKind, isNumber: (value: unknown) => boolean): boolean {
  switch (kind) {
    case 'json':
      return true;
    case 'text':
      return isText(value);
    case 'texts':
      return isListOf(value, isText);
    case 'flag':
      return typeof value === 'boolean';
    case 'ints':
      return isListOf(value, isNumber);
    default:
      return isNumber(value);
  }
}
