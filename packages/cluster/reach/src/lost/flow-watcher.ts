// Watches the packets of a lab that runs, groups the lost ones by flow, and explains each flow at its first loss.

import { HOST_NETNS } from '@netreel/host';
import { type Decider, FLOOD_ENDS, type LinkRow } from '@netreel/kernel';
import { type Cause, type FrameBytes, SECOND, type SimTime } from '@netreel/sim';
import { type LabFold, Names, type Trace, Traces } from '@netreel/views';
import { type Address, DNS_PORT, formatAddress } from '@netreel/wire';
import type { Loss, Place } from '../explain/cause.js';
import { EXPIRED_CONNECTION } from '../explain/causes/expired-state.js';
import { explainLoss } from '../explain/explain.js';
import { type Header, formatEndpoint, hasPorts, headerOf } from '../explain/header.js';
import { Scene } from '../explain/scene.js';
import { switchPlace } from '../probe/hops.js';
import { formatTarget } from '../trace/target.js';
import { Connections, type Direction, noteLoss } from './connections.js';
import { controlTitle, messageHeader } from './control.js';
import { datagramOf } from './datagram.js';
import type { LostFlow } from './flow.js';
import { Lookups } from './lookups.js';
import type { LossTally } from './loss-tally.js';
import { DELIBERATE, isIdleGossip, isNoise } from './noise.js';

interface Moment {
  readonly at: SimTime;
  readonly cause: Cause;
}

/** A packet at a device, or at its loss. */
export interface Sighting extends Direction {
  readonly packet: Header;
  readonly place: Place;
  /** Set if it comes in there. */
  readonly link: LinkRow | undefined;
  /** It was sent from there. */
  readonly isFirst: boolean;
  readonly at: SimTime;
}

type Drop = Pick<Loss, 'node' | 'netns' | 'device' | 'reason' | 'by'>;

/** ARP and NDP give up within this time of their last request. */
const UNRESOLVED_NS = 3 * SECOND;
/** A packet that has left a device is awaited at the next one for so long. */
const IN_FLIGHT_NS = 60 * SECOND;
/** Releasing visits all that is kept, so it waits for at least so many packets. */
const RELEASE_PACKETS = 4_000;

const UNREAD: Header = {
  protocol: 'other',
  source: 0,
  target: 0,
  sourcePort: 0,
  targetPort: 0,
  sizeBytes: 0,
  isOpening: false,
};

export class FlowWatcher {
  private readonly traces = new Traces();
  private readonly connections = new Connections();
  private readonly lookups = new Lookups(() => new Scene(this.fold()));
  private readonly flows = new Map<string, LostFlow>();
  private readonly counted = new WeakSet<Trace>();
  /** The last deliberate drop of ARP or NDP, by the addresses in it. */
  private readonly neighbourDrops = new Map<Address, Drop & Pick<Moment, 'at'>>();
  private names: Names[] = [];
  private serial = 0;
  private packetsMax = RELEASE_PACKETS;

  /** `fold` gives the tables of the moment that is simulated. */
  constructor(
    private readonly fold: () => LabFold,
    private readonly onSighting?: (sighting: Sighting) => void,
  ) {}

  frame(node: number, direction: 'in' | 'out', link: LinkRow, frame: FrameBytes, { at, cause }: Moment): void {
    const hop = { at, node, direction, place: this.namesOf(node).link(link.index), reason: '' };
    const trace = this.traces.seen(frame, hop, cause);
    const packet = headerOf(frame);
    if (trace === undefined || packet === undefined) return;
    const place = { node, netns: link.netns };
    const way = this.connections.see(trace, packet, place);
    const isIn = direction === 'in';
    this.onSighting?.({
      ...way,
      packet,
      place,
      link: isIn ? link : undefined,
      isFirst: !isIn && trace.hops.length === 1,
      at,
    });
    if (trace.hops.length === 1) this.lookups.sent(trace, packet, place, at);
    if (direction === 'in' && packet.tunnel === undefined) this.lookups.received(frame, packet, place, at);
  }

  switched(node: number, name: string, frame: FrameBytes, { at, cause }: Moment): void {
    this.traces.seen(frame, { at, node, direction: 'in', place: switchPlace(name), reason: '' }, cause);
  }

  lost(node: number, where: string, reason: string, frame: FrameBytes | undefined, moment: Moment, by?: Decider): void {
    const [netns = '', device = ''] = where.split('/');
    const drop = { node, netns, device, reason: reason as Loss['reason'], by };
    const end = { place: this.namesOf(node).device(where), reason, ...(by && { by: by.text }) };
    this.lose(drop, end, frame, moment);
  }

  faulted(node: number, rule: string, target: number, frame: FrameBytes, moment: Moment, isMessage = false): void {
    const end = { place: `on the wire to ${this.fold().lab.nodes[target]!.name}`, reason: `fault ${rule}` };
    const drop: Drop = {
      node,
      netns: HOST_NETNS,
      device: '',
      reason: 'fault',
      by: { kind: 'fault', id: rule, text: rule },
    };
    this.lose(drop, end, frame, moment, isMessage);
  }

  messageFaulted(node: number, rule: string, target: number, type: string, moment: Moment): void {
    const packet = messageHeader(this.fold().lab, node, target, type);
    this.faulted(node, rule, target, datagramOf(packet, ++this.serial)!, moment, true);
  }

  switchedOn(): void {
    this.names = [];
  }

  /** Forgets the packets whose way has ended, and moves the lost ones from their flows into `tally`. */
  release(now: SimTime, tally: LossTally): void {
    if (this.traces.all.length < this.packetsMax) return;
    const isOver = ({ hops }: Trace): boolean =>
      now - hops.at(-1)!.at > (hops.at(-1)!.direction === 'out' ? IN_FLIGHT_NS : 2 * UNRESOLVED_NS);
    this.traces.takeIf(isOver);
    for (const flow of this.lookups.release(now)) tally.add(flow, flow.packets.splice(0));
    for (const flow of this.flows.values()) {
      const open = flow.packets.findIndex(({ at, trace }) => !isOver(trace) && now - at <= IN_FLIGHT_NS);
      tally.add(flow, flow.packets.splice(0, open < 0 ? Infinity : open));
    }
    tally.decide(now);
    this.connections.forgetEnded(now);
    this.packetsMax = RELEASE_PACKETS + 1.25 * this.traces.all.length;
  }

  /** Ends the watching at the moment `now`. */
  finish(now: SimTime): LostFlow[] {
    return [...this.lookups.finish(now), ...this.flows.values()];
  }

  private lose(
    drop: Drop,
    end: Pick<Trace['hops'][number], 'place' | 'reason' | 'by'>,
    frame: FrameBytes | undefined,
    { at, cause }: Moment,
    isMessage = false,
  ): void {
    const { node, reason } = drop;
    const trace = this.traces.lost(frame, { at, node, direction: 'lost', ...end }, cause);
    if (FLOOD_ENDS.has(reason) || this.counted.has(trace)) return;
    const read = (frame && headerOf(frame)) ?? firstHeaderOf(trace);
    const fold = this.fold();
    const live = fold.nodes[node]!;
    const packet = read ?? UNREAD;
    const direction = this.connections.see(trace, packet, drop);
    const { connection, isReply } = direction;
    if (trace.hops.length === 1)
      this.onSighting?.({ ...direction, packet, place: drop, link: undefined, isFirst: true, at });
    // A container that gives up and exits takes with it the packets that still wait for ARP.
    const isLeftOver = reason === 'link-down' && connection.isUnresolved;
    connection.isUnresolved ||= reason === 'neighbour-failed';
    const kernel = live.kind === 'overlay' ? undefined : live.tables.kernel;
    const isHarmless = isLeftOver || isNoise(reason, read, frame, kernel) || (!isMessage && isIdleGossip(packet, fold));
    if (!isHarmless) this.counted.add(trace);
    if (trace.hops.length === 1) this.lookups.sent(trace, packet, drop, at);
    const { client = drop, clientAddress, asked } = connection;
    const loss: Loss = { ...this.decidingDrop(drop, packet, at), packet, client, asked, isReply };
    const control = controlTitle(fold, packet, isMessage);
    const ends = control ?? [clientAddress, asked.protocol, asked.target, asked.targetPort, isReply].join(' ');
    const key = [client.node, client.netns, ends, node, end.place, reason, drop.by?.text, isHarmless].join(' ');
    let flow = this.flows.get(key);
    if (flow === undefined) {
      const scene = new Scene(fold);
      const sender = connection.client ?? scene.holders(clientAddress, node)[0];
      const name = sender ? scene.nameOf(sender) : formatEndpoint(clientAddress, 0);
      flow = {
        title: control ?? titleOf(name, asked),
        sender: control === undefined ? name : undefined,
        ends: control === undefined ? endsOf(sender && scene.containerAt(sender)?.name, asked) : undefined,
        kind: control === undefined ? 'packets' : 'messages',
        cause: explainLoss({ ...loss, client: sender ?? client, isReply: isReply && control === undefined }, scene),
        isHarmless,
        packets: [],
      };
      this.flows.set(key, flow);
    }
    // The program gets a reset for the first segment that it sends.
    const isReset = flow.cause.id === EXPIRED_CONNECTION;
    flow.packets.push({
      at,
      trace,
      connection,
      isOfAnswer: isReply && packet.hasData === true,
      target: isReply ? packet.source : packet.target,
      isNoticed: isHarmless || control !== undefined || isReset ? () => isReset : noteLoss(direction),
    });
    if (!isHarmless) this.lookups.lost(trace, loss);
  }

  /** An address stays unresolved because a fault or a rule has dropped ARP, or because nobody has it. */
  private decidingDrop(drop: Drop, { protocol, source, target }: Header, at: SimTime): Drop {
    if (protocol === 'neighbour' && DELIBERATE.has(drop.reason)) {
      for (const address of [source, target]) this.neighbourDrops.set(address, { ...drop, at });
    }
    const earlier = drop.reason === 'neighbour-failed' ? this.neighbourDrops.get(target) : undefined;
    const isHeld = (): boolean => new Scene(this.fold()).holders(target, drop.node).length > 0;
    return earlier !== undefined && at - earlier.at <= UNRESOLVED_NS && isHeld() ? earlier : drop;
  }

  private namesOf(node: number): Names {
    return (this.names[node] ??= new Names(this.fold(), node));
  }
}

const firstHeaderOf = ({ bytes }: Trace): Header | undefined =>
  bytes.length === 0 ? undefined : headerOf({ buffer: bytes, start: 0, end: bytes.length });

function titleOf(sender: string, asked: Loss['asked']): string {
  const { protocol, target, targetPort } = asked;
  if (protocol === 'other' && target === 0) return `from ${sender}`;
  const what = protocol === 'neighbour' ? (typeof target === 'number' ? 'ARP' : 'NDP') : protocol;
  const suffix = hasPorts(asked) ? `/${protocol}` : protocol === 'other' ? '' : ` (${what})`;
  return `${sender} → ${formatEndpoint(target, targetPort)}${suffix}`;
}

/** A failed lookup is a flow of its own. */
function endsOf(from: string | undefined, { protocol, target, targetPort: port }: Loss['asked']): LostFlow['ends'] {
  if (from === undefined || port === DNS_PORT || (protocol !== 'tcp' && protocol !== 'udp' && protocol !== 'ping'))
    return undefined;
  return { from, target: formatTarget({ protocol, host: formatAddress(target), port }) };
}
