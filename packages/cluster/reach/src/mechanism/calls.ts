// Divides connections into calls: what a client sends, and its wait for the first answer.

import { CLUSTER_PORT, EMBEDDED_DNS, GOSSIP_PORT, HOST_NETNS } from '@netreel/host';
import type { LinkRow } from '@netreel/kernel';
import type { SimTime } from '@netreel/sim';
import { DNS_PORT } from '@netreel/wire';
import type { Place } from '../explain/cause.js';
import { type Header, hasPorts } from '../explain/header.js';
import { isSamePlace } from '../explain/scene.js';
import type { Connection } from '../lost/connections.js';
import type { Sighting } from '../lost/flow-watcher.js';
import type { End, Ends } from './ends.js';

export interface Call {
  readonly connection: Connection;
  readonly client: End;
  /** Whom the client means, and then who has got its data. */
  server: End;
  readonly beganAt: SimTime;
  /** It begins with the connection's handshake. */
  readonly isOpening: boolean;
  /** The SYNs that the client has sent. */
  openings: number;
  /** When the server and the client have each got the other's SYN. */
  acceptedAt?: SimTime;
  connectedAt?: SimTime;
  /** The client has sent data. Some servers speak first. */
  hasAsked: boolean;
  /** When the client's data reached the server. */
  arrivedAt?: SimTime;
  /** The server was paused then, or when the client gave up. */
  isFrozen?: boolean;
  /** When the server sent data, or closed the connection. */
  repliedAt?: SimTime;
  /** When the client got data, or either end closed the connection. */
  endedAt?: SimTime;
  /** When the client last got data. */
  heardAt?: SimTime;
  ending?: 'answered' | 'given-up' | 'closed';
}

const OF_DOCKER: ReadonlySet<number> = new Set([DNS_PORT, GOSSIP_PORT, CLUSTER_PORT]);

/** From when the client has waited for the server's program, and no longer for the network. */
export const heldFrom = ({ hasAsked, arrivedAt, acceptedAt }: Call): SimTime | undefined =>
  hasAsked ? arrivedAt : acceptedAt;

export class Calls {
  /** In the order of their beginnings. */
  readonly all: Call[] = [];
  private readonly latest = new Map<Connection, Call>();
  /** A NAT that changes both addresses, as a balancer's does, seems to begin a connection. This has the client's. */
  private readonly origins = new Map<Connection, Connection>();
  /** The last packet that has come in at a host or a balancer. */
  private passing: Sighting | undefined;

  constructor(private readonly ends: Ends) {}

  /** The client's own connection. */
  originOf(connection: Connection): Connection {
    return this.origins.get(connection) ?? connection;
  }

  isLatest(call: Call): boolean {
    return this.latest.get(call.connection) === call;
  }

  see(sighting: Sighting): void {
    const { isReply, isFirst, packet, place, link, at } = sighting;
    // A container that only looks up a name may be gone when its failure is explained.
    if (isFirst && packet.protocol === 'udp') this.ends.at(place);
    if (!isOfProgram(sighting)) return;
    if (isFirst && !isReply && this.passing !== undefined && isPassedOn(this.passing, sighting))
      this.origins.set(sighting.connection, this.originOf(this.passing.connection));
    const connection = this.originOf(sighting.connection);
    const call = this.latest.get(connection);
    const hasData = packet.protocol !== 'tcp' || packet.hasData === true;
    if (isReply) {
      if (call?.isOpening && call.acceptedAt === undefined && isFirst && !hasData && !packet.isClosing)
        this.accept(call, place, at);
      return call && seeReply(call, sighting, hasData);
    }
    if (link !== undefined) {
      if (link.kind !== 'loopback' && !this.ends.at(place).container) this.passing = sighting;
      const isAtServer = call?.acceptedAt !== undefined && isSamePlace(call.server.place!, place);
      if (call !== undefined && hasData && (isAtServer || isAddressee(link, packet))) this.arrive(call, place, at);
    } else if (isFirst && connection === sighting.connection) {
      this.seeSent(call, sighting, hasData);
    }
  }

  private seeSent(call: Call | undefined, { connection, packet, place, at }: Sighting, hasData: boolean): void {
    const { isOpening, protocol } = packet;
    if (call === undefined || call.ending === 'answered') {
      const client = this.ends.at(place);
      if (!(hasData || isOpening) || (protocol === 'neighbour' && client.container === undefined)) return;
      const server = call?.server ?? this.ends.behind(place.node, packet.target, packet.targetPort);
      const next = { connection, client, server, beganAt: at, isOpening, openings: 1, hasAsked: hasData };
      this.all.push(next);
      this.latest.set(connection, next);
    } else if (isOpening) {
      call.openings++;
    } else if (call.ending === undefined && packet.isClosing === true) {
      end(call, 'given-up', at);
      call.isFrozen ||= isPaused(call.server);
    } else {
      call.hasAsked ||= hasData;
    }
  }

  /** A host accepts the connection for a published port that docker-proxy serves. */
  private accept(call: Call, place: Place, at: SimTime): void {
    call.server = this.ends.at(place);
    call.acceptedAt = at;
    call.isFrozen = isPaused(call.server);
  }

  /** A host and a balancer have the address too, before their NAT passes the packet on. */
  private arrive(call: Call, place: Place, at: SimTime): void {
    const server = this.ends.at(place);
    const isSettled = call.arrivedAt !== undefined && call.server.container !== undefined;
    const isGateway = call.server.service !== server.service || place.netns !== HOST_NETNS;
    if (isSettled || call.repliedAt !== undefined || (server.container === undefined && isGateway)) return;
    call.server = server;
    call.arrivedAt = at;
    call.isFrozen = isPaused(server);
  }
}

/** ARP counts, since a client may give up while its first packet still waits for the answer. */
function isOfProgram({ connection: { asked, clientAddress }, packet }: Sighting): boolean {
  const { protocol, target, targetPort } = asked;
  if (packet.tunnel !== undefined) return false;
  if (protocol === 'neighbour') return typeof target === 'number' && target !== clientAddress;
  return (hasPorts(asked) || protocol === 'ping') && !OF_DOCKER.has(targetPort) && target !== EMBEDDED_DNS;
}

const isPassedOn = (came: Sighting, { connection, packet, place, at }: Sighting): boolean =>
  came.at === at
  && came.connection !== connection
  && isSamePlace(came.place, place)
  && came.packet.protocol !== 'neighbour'
  && came.packet.sizeBytes === packet.sizeBytes
  && came.packet.isOpening === packet.isOpening;

function seeReply(call: Call, { isFirst, packet, place, link, at }: Sighting, hasData: boolean): void {
  const isAnswer = hasData || packet.isClosing === true;
  if (isFirst && isAnswer) call.repliedAt ??= at;
  if (!isSamePlace(place, call.client.place!) || link === undefined) return;
  if (call.isOpening && !isAnswer) call.connectedAt ??= at;
  if (hasData) call.heardAt = at;
  // A client that has only closed its own half still gets its answer.
  if (hasData && call.ending !== 'answered') end(call, 'answered', at);
  else if (isAnswer && call.ending === undefined) end(call, 'closed', at);
}

function end(call: Call, ending: Call['ending'] & string, at: SimTime): void {
  call.ending = ending;
  call.endedAt = at;
}

const isPaused = ({ container }: End): boolean => container?.status === 'paused';

const isAddressee = (link: LinkRow, { target }: Header): boolean =>
  link.kind === 'loopback' || [...link.addresses, ...link.addresses6].some(({ address }) => address === target);
