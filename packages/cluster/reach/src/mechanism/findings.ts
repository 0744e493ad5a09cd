// What went wrong with a call, or with the container that served it. Each function states only what was seen.

import { connectionsOf } from '@netreel/kernel';
import { MILLISECOND, type SimTime, writeDuration } from '@netreel/sim';
import { counted } from '@netreel/text';
import type { Mechanism, MechanismKind } from '@netreel/views';
import type { Explanation } from '../explain/cause.js';
import { traitsOf } from '../explain/ids.js';
import type { LostFlow } from '../lost/flow.js';
import { halfOpen } from '../trace/kept-connections.js';
import { type Call, heldFrom } from './calls.js';
import { type End, type Ends, serviceNameOf } from './ends.js';
import type { Held } from './held.js';

export interface Finding extends Mechanism {
  /** The rule of the fault that is to blame. */
  readonly fault?: string | undefined;
}

/** A write that a container's disk has refused. */
export interface Refusal {
  readonly at: SimTime;
  readonly isFull: boolean;
}

export function finding(kind: MechanismKind, ends: readonly Pick<End, 'service'>[], text: string): Finding {
  return { kind, services: ends.map(({ service }) => service).filter(Boolean), text };
}

function explained(cause: Explanation, usual: MechanismKind, ends: readonly Pick<End, 'service'>[], lead: string) {
  const kind = cause.id === 'no-real-server' ? 'no-backend' : (traitsOf(cause).mechanism ?? usual);
  return cause.isUnknown ? undefined : { ...finding(kind, ends, `${lead}: ${cause.text}`), fault: cause.fault };
}

export function failedLookup(client: End, { cause, lookup }: LostFlow): Finding | undefined {
  // A secret that a program has taken for a name is masked only in its own spelling.
  const { name, spelling } = lookup!;
  const spelt = { ...cause, text: cause.text.replaceAll(name, () => spelling) };
  const lead = `${client.name} got no address for ${spelling}`;
  const found = explained(spelt, 'lost-name', [client, { service: spelling }], lead);
  // A container that has ended loses its name too, and its clients see only that.
  return found?.kind === 'no-listener' ? { ...found, kind: 'lost-name' } : found;
}

/** `server`: whom the lost packets were for, as a balancer had chosen. */
export function lostPackets(call: Call, cause: Explanation, server: End, { scene }: Ends): Finding | undefined {
  const { client } = call;
  const isRemote = server.container !== undefined && server.place!.node !== client.place!.node;
  const whom = isRemote ? `${server.name} on ${scene.nodeName(server.place!.node)}` : server.name;
  const absent = scene.stoppedContainers().find(({ name }) => name === cause.absent)?.container;
  const ends = [client, absent ? { service: serviceNameOf(absent) } : server];
  return explained(cause, 'unreachable', ends, fateOf(call, whom, cause.fault !== undefined));
}

function fateOf(
  { client, connection, isOpening, openings, connectedAt, ending }: Call,
  whom: string,
  isSilent: boolean,
): string {
  const { protocol } = connection.asked;
  if (protocol === 'neighbour') return `${client.name} could not reach ${whom}`;
  if (protocol !== 'tcp') return `${client.name} lost ${protocol === 'ping' ? 'pings' : 'datagrams'} to ${whom}`;
  if (!isOpening || connectedAt !== undefined)
    return `${client.name}'s open connection to ${whom} ${ending === 'closed' ? 'was reset' : 'stalled'}`;
  const silence = isSilent && ending === undefined ? `, as ${counted(openings, 'SYN')} got no answer` : '';
  return `${client.name} could not connect to ${whom}${silence}`;
}

/** The client has waited until `until`. */
export function lateAnswer(call: Call, until: SimTime): Finding {
  const { client, server, beganAt, connectedAt, connection, isFrozen } = call;
  const [arrivedAt, repliedAt] = [heldFrom(call), call.repliedAt].map((at = until) => Math.min(at, until));
  const heldNs = repliedAt! - arrivedAt!;
  const isAnswered = call.ending === 'answered' && call.endedAt! < until + MILLISECOND;
  const wait = `${client.name} waited ${about(until - beganAt)} ${isAnswered ? '' : 'in vain '}for ${server.name}`;
  if (call.isOpening && connectedAt === undefined)
    return finding('late-answers', [client, server], `${wait} to accept its connection`);
  const ofNetwork = [
    connectedAt !== undefined && `the handshake took ${about(connectedAt - beganAt)}`,
    connectedAt === undefined && call.arrivedAt !== undefined && `the request travelled ${about(arrivedAt! - beganAt)}`,
    repliedAt! < until && `${server.name} answered within ${about(heldNs)}`,
    connection.losses > 0 && `${counted(connection.losses, 'packet')} got lost`,
  ].filter(Boolean);
  const how =
    2 * heldNs < until - beganAt
      ? `, while packets were under way${ofNetwork.length > 0 ? ': ' : ''}${ofNetwork.join(', ')}`
      : isFrozen
        ? ', which was frozen: its kernel kept the connection, and no program served it'
        : `, which held the request for ${about(heldNs)}`;
  return finding('late-answers', [client, server], `${wait}${how}`);
}

export function endedServer({ client, server }: Call, diedAt: SimTime): Finding {
  const text = `${server.name} ended at ${about(diedAt)}, before it had answered a request of ${client.name}`;
  return finding('restarted', [client, server], text);
}

export function refusedWrite(end: End, { at, isFull }: Refusal): Finding {
  const why = isFull ? 'its disk was full' : 'its disk gave I/O errors';
  return finding('full-disk', [end], `${end.name} could not write a file at ${about(at)}: ${why}`);
}

export function orphanedConnection({ client, server, address, port }: Held, { scene }: Ends): Finding | undefined {
  const kept = scene.fold.nodes.flatMap((_, node) => {
    const tables = scene.kernel(node);
    return tables ? connectionsOf({ tables }) : [];
  });
  const { node, netns } = client.place!;
  const sockets = [...scene.kernel(node)!.sockets.values()].filter((row) => row.netns === netns);
  const asked = { protocol: 'tcp', target: address, targetPort: port } as const;
  const cause = halfOpen(kept, scene, { client: client.place!, asked }, sockets);
  return cause && explained(cause, 'half-open', [client, server], `${client.name} still waited for ${server.name}`);
}

/** Undefined unless the server has started anew since, and listens. The client was watched for `watchedNs`. */
export function notReconnected(held: Held, { scene }: Ends, watchedNs: SimTime): Finding | undefined {
  const { client, server, seenAt } = held;
  const back = scene.containers.find(
    (each) =>
      serviceNameOf(each.container!) === server.service
      && each.container!.startedAt! > seenAt
      && scene.listeners(each).length > 0,
  );
  if (back === undefined) return undefined;
  const since = `${server.name} has run again since ${about(back.container!.startedAt!)}`;
  const idle = `had not tried to connect for at least ${about(watchedNs)}`;
  const text = `${client.name} had lost its connection to ${server.name}, and ${idle}; ${since}`;
  return finding('not-reconnected', [client, server], text);
}

/** To a millisecond. */
export const about = (ns: SimTime): string => writeDuration(Math.max(1, Math.round(ns / MILLISECOND)) * MILLISECOND);
