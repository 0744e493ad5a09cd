// Finds failed name lookups in DNS frames, so that it does not matter whose resolver has asked.

import { EMBEDDED_DNS } from '@netreel/host';
import { type FrameBytes, MILLISECOND, SECOND, type SimTime } from '@netreel/sim';
import type { Trace } from '@netreel/views';
import { DNS_PORT, type DnsMessage, ETHERNET, IPV6, UDP, decodeDns, ipv4HeaderBytes } from '@netreel/wire';
import type { FailedLookup, Loss, Place } from '../explain/cause.js';
import { explainLookup } from '../explain/explain.js';
import type { Header } from '../explain/header.js';
import { type Scene, isSamePlace } from '../explain/scene.js';
import type { LostFlow } from './flow.js';

/** The questions of one call of a resolver: for both types, in each search domain, and repeated. */
interface Lookup {
  readonly client: Place;
  readonly trace: Trace;
  /** The shortest that was asked for. */
  name: string;
  spelling: string;
  lastAt: SimTime;
  hasAddress: boolean;
  isWaiting: boolean;
  failure?: FailedLookup['failure'];
  flow?: LostFlow;
}

/** A resolver asks its next question at once after an answer. */
const NEXT_QUESTION_NS = 10 * MILLISECOND;
/** Resolvers wait up to five seconds for an answer. */
const RETRY_NS = 6 * SECOND;
/** No resolver still waits after this time. */
const ABANDONED_NS = 60 * SECOND;

export class Lookups {
  private all: Lookup[] = [];
  /** By client and the name's first label. */
  private readonly latest = new Map<string, Lookup>();
  private readonly byId = new Map<string, Lookup>();
  private readonly flows = new Map<string, LostFlow>();

  constructor(private readonly scene: () => Scene) {}

  /** A packet was sent from `place`. */
  sent(trace: Trace, packet: Header, place: Place, at: SimTime): void {
    const message = messageIn({ buffer: trace.bytes, start: 0, end: trace.bytes.length }, packet);
    if (message === undefined || message.response) return;
    const spelling = message.questions[0]!.name;
    const name = spelling.toLowerCase();
    const key = `${place.node} ${place.netns} ${name.split('.')[0]!}`;
    // Docker's server passes a question on, which is no lookup of its own.
    const relayed = this.byId.get(idOf(message));
    if (relayed?.isWaiting === true && relayed.client.node === place.node && at - relayed.lastAt < NEXT_QUESTION_NS)
      return;
    let lookup = this.latest.get(key);
    if (lookup === undefined || at - lookup.lastAt > (lookup.isWaiting ? RETRY_NS : NEXT_QUESTION_NS)) {
      lookup = { client: place, trace, name, spelling, lastAt: at, hasAddress: false, isWaiting: true };
      this.latest.set(key, lookup);
      this.all.push(lookup);
    }
    if (name.length < lookup.name.length) [lookup.name, lookup.spelling] = [name, spelling];
    lookup.lastAt = at;
    lookup.isWaiting = true;
    this.byId.set(idOf(message), lookup);
  }

  /** A frame has come in at `place`. */
  received(frame: FrameBytes, packet: Header, place: Place, at: SimTime): void {
    const message = messageIn(frame, packet);
    const lookup = message?.response === true ? this.byId.get(idOf(message)) : undefined;
    if (lookup === undefined || !isSamePlace(lookup.client, place)) return;
    const { answers, rcode, truncated } = message!;
    lookup.lastAt = at;
    lookup.isWaiting = false;
    // A truncated answer is asked for again over TCP.
    lookup.hasAddress ||= truncated || answers.some(({ type }) => type === 'A' || type === 'AAAA');
    if (lookup.hasAddress || (rcode === 'NOERROR' && lookup.failure !== undefined)) return;
    this.fail(lookup, rcode === 'NOERROR' ? 'no-address' : rcode === 'NXDOMAIN' ? 'not-found' : 'try-again');
  }

  lost({ bytes }: Trace, loss: Loss): void {
    const message = messageIn({ buffer: bytes, start: 0, end: bytes.length }, loss.packet);
    const lookup = message && this.byId.get(idOf(message));
    if (lookup?.hasAddress === false) this.fail(lookup, 'try-again', loss);
  }

  /** Ends the watching at the moment `now`. */
  finish(now: SimTime): LostFlow[] {
    return this.conclude(this.all, now);
  }

  /** Forgets the lookups that are over, and adds the failed ones to their flows. */
  release(now: SimTime): LostFlow[] {
    const isOver = ({ lastAt }: Lookup): boolean => now - lastAt > ABANDONED_NS;
    const over = this.all.filter(isOver);
    this.all = this.all.filter((lookup) => !isOver(lookup));
    for (const index of [this.latest, this.byId])
      for (const [key, lookup] of index) if (isOver(lookup)) index.delete(key);
    return this.conclude(over, now);
  }

  private conclude(lookups: readonly Lookup[], now: SimTime): LostFlow[] {
    for (const lookup of lookups.filter(({ hasAddress }) => !hasAddress)) {
      if (lookup.flow === undefined && now - lookup.lastAt > RETRY_NS) this.fail(lookup, 'try-again');
      if (lookup.flow === undefined) continue;
      const { client, lastAt: at, failure, trace } = lookup;
      const end = { at, node: client.node, place: trace.hops[0]!.place, reason: `lookup ${failure!}` };
      const hops = [
        ...trace.hops.filter(({ direction }) => direction !== 'lost'),
        { ...end, direction: 'lost' as const },
      ];
      lookup.flow.packets.push({ at, trace: { ...trace, hops }, isNoticed: () => true });
    }
    return [...this.flows.values()].filter(({ packets }) => packets.length > 0);
  }

  private fail(lookup: Lookup, failure: FailedLookup['failure'], loss?: Loss): void {
    // A server's error after a loss says less than the loss.
    if (failure === 'try-again' && lookup.failure === failure && loss === undefined) return;
    const { client, name } = lookup;
    const key = `${client.node} ${client.netns} ${name} ${failure} ${loss?.reason ?? ''}`;
    let flow = this.flows.get(key);
    if (flow === undefined) {
      const scene = this.scene();
      const cause = explainLookup({ client, name, failure, port: 0, loss }, scene);
      flow = {
        title: `${scene.nameOf(client)} looks up ${name}`,
        sender: scene.nameOf(client),
        ends: scene.containerAt(client) && { from: scene.nameOf(client), target: name },
        kind: 'lookups',
        lookup: { client, name, spelling: lookup.spelling },
        cause,
        isHarmless: false,
        packets: [],
      };
      this.flows.set(key, flow);
    }
    lookup.failure = failure;
    lookup.flow = flow;
  }
}

const idOf = ({ id, questions }: DnsMessage): string => `${id} ${questions[0]!.name.toLowerCase()}`;

/** A question for an address, or its answer, in an Ethernet frame. NAT gives Docker's server another port than 53. */
function messageIn({ buffer, start, end }: FrameBytes, packet: Header): DnsMessage | undefined {
  const { protocol, source, sourcePort, target, targetPort } = packet;
  const isDns =
    sourcePort === DNS_PORT || targetPort === DNS_PORT || source === EMBEDDED_DNS || target === EMBEDDED_DNS;
  if (protocol !== 'udp' || !isDns || end === start) return undefined;
  const ip = start + ETHERNET.LENGTH;
  const payload = ip + (typeof source === 'number' ? ipv4HeaderBytes(buffer, ip) : IPV6.LENGTH) + UDP.LENGTH;
  const decoded = payload < end ? decodeDns(buffer.subarray(payload, end)) : undefined;
  return decoded?.ok === true && ['A', 'AAAA'].includes(decoded.packet.questions[0]?.type ?? '')
    ? decoded.packet
    : undefined;
}
