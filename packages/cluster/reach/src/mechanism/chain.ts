// Follows a failed call from its client through each server that has called another one, to the first trouble.

import { MILLISECOND, NEVER, SECOND, type SimTime } from '@netreel/sim';
import type { Explanation } from '../explain/cause.js';
import { explainLoss } from '../explain/explain.js';
import { isSamePlace } from '../explain/scene.js';
import { firstOf } from '../first-of.js';
import type { LostFlow, LostPacket } from '../lost/flow.js';
import { type Call, type Calls, heldFrom } from './calls.js';
import type { End, Ends } from './ends.js';
import {
  type Finding,
  type Refusal,
  endedServer,
  failedLookup,
  lateAnswer,
  lostPackets,
  notReconnected,
  orphanedConnection,
  refusedWrite,
} from './findings.js';
import type { Held, HeldConnections } from './held.js';

/** What a watch has seen from `from` to `until`. The tables are those of `until`. */
export interface Seen {
  readonly from: SimTime;
  readonly until: SimTime;
  readonly ends: Ends;
  readonly calls: Calls;
  readonly flows: readonly LostFlow[];
  readonly held: HeldConnections;
  /** By the id of the container: the last one. */
  readonly refusals: ReadonlyMap<string, Refusal>;
  /** Why a new connection like the call's fails in a copy of the lab, if it does. */
  trace(call: Call): Explanation | undefined;
}

/** A call, or a lookup that has failed. */
export type Attempt =
  | { readonly at: SimTime; readonly call: Call; readonly flow?: undefined }
  | { readonly at: SimTime; readonly call?: undefined; readonly flow: LostFlow };

/** No program gives up sooner, so a shorter wait explains no error. */
export const WAIT_MIN_NS = 50 * MILLISECOND;
/** Docker notes the end of a container within this time after its sockets have closed. */
const EXIT_NS = 100 * MILLISECOND;

export class Chain {
  /** The containers that have taken part, the clients first. */
  readonly parties = new Set<End>();
  private readonly followed = new Set<Call>();

  constructor(private readonly seen: Seen) {}

  /** Those that began in the span, the earliest first. */
  attemptsOf({ place }: End, from: SimTime, until: SimTime): Attempt[] {
    const { calls, flows } = this.seen;
    const lookups = flows
      .filter(({ lookup }) => lookup !== undefined && isSamePlace(lookup.client, place!))
      .flatMap((flow) => flow.packets.map(({ trace }) => ({ at: trace.hops[0]!.at, flow })));
    const own = calls.all.filter((call) => isSamePlace(call.client.place!, place!) && !(isArp(call) && call.ending));
    return [...lookups, ...own.map((call) => ({ at: call.beganAt, call }))]
      .filter(({ at }) => from <= at && at <= until)
      .sort((a, b) => a.at - b.at);
  }

  /** A wait is a trouble only if it has taken `lateNs` by `latestAt`. */
  troubleOf(client: End, attempt: Attempt, lateNs: SimTime, latestAt = this.seen.until): Finding | undefined {
    this.parties.add(client);
    const { call, flow } = attempt;
    if (call === undefined) return failedLookup(client, flow);
    if (this.followed.has(call)) return undefined;
    this.followed.add(call);
    const until = Math.min(call.endedAt ?? NEVER, latestAt);
    const isLate = until - call.beganAt >= lateNs && call.connection.asked.protocol === 'tcp';
    return this.lossOf(call) ?? this.inServer(call, until, isLate) ?? (isLate ? lateAnswer(call, until) : undefined);
  }

  /** What is wrong with a container apart from any call: its disk, and the connections that it keeps. */
  stateOf(end: End): Finding | undefined {
    const own = this.seen.held.all.filter(({ client }) => client === end);
    return this.refusalOf(end, this.seen.from) ?? firstOf(own, (each) => this.stateOfHeld(each));
  }

  private stateOfHeld(each: Held): Finding | undefined {
    const { held, ends, from, until } = this.seen;
    const { client, server, port, clientStartedAt } = each;
    if (client.container!.status !== 'running' || client.container!.startedAt !== clientStartedAt) return undefined;
    if (held.isOpen(each)) return orphanedConnection(each, ends);
    const last = this.attemptsOf(client, Math.max(from, each.seenAt), until).findLast(({ call, flow }) =>
      call === undefined
        ? server.aliases.includes(flow.lookup!.name)
        : isArp(call)
          ? call.connection.asked.target === each.address
          : call.connection.asked.targetPort === port,
    );
    const idleNs = until - Math.max(from, each.seenAt);
    if (last === undefined) return idleNs < SECOND ? undefined : notReconnected(each, ends, idleNs);
    return last.call === undefined ? failedLookup(client, last.flow) : this.lossOf(last.call);
  }

  private lossOf(call: Call): Finding | undefined {
    const { flows, ends, calls } = this.seen;
    const { connection, beganAt, endedAt = NEVER, ending } = call;
    const { protocol, target } = connection.asked;
    const isAnswered = ending === 'answered' && protocol === 'tcp';
    if (isAnswered && !calls.isLatest(call)) return undefined;
    const isUnanswered = call.arrivedAt === undefined && call.connectedAt === undefined && ending !== 'answered';
    const isOwn = ({ connection: other, isNoticed, isOfAnswer, at }: LostPacket): boolean => {
      // TCP has made up for all losses before the last data that has come.
      const isInTime = isAnswered ? isOfAnswer === true && at > call.heardAt! : beganAt <= at && at <= endedAt;
      if (other === undefined || !isInTime) return false;
      if (other.asked.protocol === 'neighbour') return isUnanswered && other.asked.target === target;
      return calls.originOf(other) === connection && isNoticed();
    };
    // The last loss decides, as when a SYN that is sent again is refused.
    const [{ flow, lost } = {}] = flows
      .flatMap((each) => (each.isHarmless ? [] : { flow: each, lost: each.packets.findLast(isOwn) }))
      .filter((each) => each.lost !== undefined)
      .sort((a, b) => b.lost!.at - a.lost!.at);
    const vacancy = isUnanswered && flow?.cause.fault === undefined ? vacancyOf(call, ends) : undefined;
    // A packet for the wrong host ends in a flood, which is no loss.
    const isSilent = isUnanswered && ending === undefined && !isArp(call) && this.seen.until - beganAt >= WAIT_MIN_NS;
    const cause = vacancy ?? flow?.cause ?? (isSilent ? this.seen.trace(call) : undefined);
    if (cause === undefined) return undefined;
    const chosen = lost && !call.server.place && ends.behind(call.client.place!.node, lost.target!, 0);
    return lostPackets(call, cause, chosen && chosen.container ? chosen : call.server, ends);
  }

  /** What has happened to the server while it had the request. */
  private inServer(call: Call, waitedUntil: SimTime, isLate: boolean): Finding | undefined {
    const { server, client, ending } = call;
    const arrivedAt = heldFrom(call);
    if (server.container !== undefined && (arrivedAt !== undefined || ending === 'answered')) this.parties.add(server);
    if (arrivedAt === undefined) return undefined;
    const until = Math.min(call.repliedAt ?? NEVER, waitedUntil);
    // Of a host's own connections, only those to its containers can be docker-proxy's.
    const isOnward = ({ call: onward }: Attempt): boolean =>
      server.container !== undefined || onward?.server.place?.node === server.place!.node;
    // A server that gives up after its own time limit passes on an error in good time.
    const lateNsOf = ({ call: onward }: Attempt): SimTime =>
      isLate || onward?.ending !== 'answered' || onward.endedAt! > until
        ? Math.max((until - arrivedAt) / 2, isLate ? 1 : WAIT_MIN_NS)
        : NEVER;
    const attempts = this.attemptsOf(server, call.acceptedAt ?? arrivedAt, until).filter(isOnward);
    const onward = firstOf(attempts, (each) => this.troubleOf(server, each, lateNsOf(each), until));
    if (onward !== undefined) return { ...onward, text: `${client.name} called ${server.name}; ${onward.text}` };
    const refusal = this.refusalOf(server, arrivedAt);
    const diedAt = server.container?.diedAt ?? -1;
    const hasDied = ending !== 'answered' && arrivedAt <= diedAt && diedAt <= until + EXIT_NS;
    return refusal ?? (hasDied ? endedServer(call, diedAt) : undefined);
  }

  private refusalOf(end: End, from: SimTime): Finding | undefined {
    const refusal = end.container && this.seen.refusals.get(end.container.id);
    return refusal !== undefined && refusal.at >= from ? refusedWrite(end, refusal) : undefined;
  }
}

export const isArp = ({ connection }: Call): boolean => connection.asked.protocol === 'neighbour';

/** Undefined unless the client asks its own link for an address that nobody has. */
function vacancyOf({ client, connection: { asked, clientAddress } }: Call, { scene }: Ends): Explanation | undefined {
  const place = client.place!;
  const isIpv4 = typeof asked.target === 'number' && typeof clientAddress === 'number';
  const link = isIpv4 ? scene.routedLink(place, clientAddress, asked.target) : undefined;
  if (link === undefined) return undefined;
  const packet = { ...asked, source: clientAddress, sourcePort: 0, sizeBytes: 0, isOpening: true };
  const loss = { ...place, device: link.name, packet, client: place, asked, isReply: false };
  const cause = explainLoss({ ...loss, reason: 'neighbour-failed' }, scene);
  return cause.isVacant ? cause : undefined;
}
