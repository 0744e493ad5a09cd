// What the parts of the kernel ask of each other and of the node around them.
// Devices (device/) move Ethernet frames; a namespace's stack (ipv4/, transport/) speaks IP over them.

import type { Handler, RandomStream, SimTime, Ticket } from '@netreel/sim';
import type { Address, Frame, FramePool, Ipv4 } from '@netreel/wire';
import type { IpvlanDevice } from './device/ipvlan.js';
import type { Unheard } from './device/unheard.js';
import type { Decider } from './decider.js';
import type { DropReason } from './drop.js';
import type { KernelLog } from './log.js';
import type { KernelMeter } from './meter.js';
import type { KernelEvent } from './events.js';
import type { Doubt } from './filter/doubt.js';
import type { FlowRow } from './filter/tables.js';
import type { FlowCache } from './flow-cache/flow-cache.js';
import type { NeighbourRoom } from './network/neighbour-room.js';
import type { Path } from './network/path.js';
import type { SnmpCounters } from './network/snmp.js';
import type { StreamObserver } from './stream-observer.js';
import type { SocketFaults } from './transport/tcp/impairment.js';
import type { KernelTables, LinkRow } from './tables.js';

/** What a kernel asks of its node. A sim Machine offers all but the last. */
export interface KernelPort {
  now(): SimTime;
  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket;
  defer<A>(delayNs: number, handler: Handler<A>, argument: A): void;
  cancel(ticket: Ticket): void;
  random(purpose: string): RandomStream;
  newId(kind: string, digits?: number): string;
  /** Records the event and applies it to the tables. */
  emit(event: KernelEvent): void;
  /** A NIC's frame leaves for the underlay after `waitNs` in its queue. The callee owns the frame from here on. */
  transmit(link: LinkRow, frame: Frame, waitNs: number): void;
  /** The full queue of a device (`NETNS/NAME`) or of an underlay's link has dropped a frame. */
  overflowed?(place: string): void;
  /** Whether a router of the underlay advertises IPv6. Where none does, links spare their solicitations. */
  readonly hasAdvertisingRouter?: boolean;
}

/** What kernels of different age differ in. */
export interface KernelHabits {
  readonly countsPermanentNeighbours?: boolean;
  /** Whether vxlan devices note where frames come from. */
  readonly learnsTunnelEnds?: boolean;
}

/** Sees every frame at every device; installed for captures only, undefined otherwise. */
export interface Tap {
  frame(direction: 'in' | 'out', link: LinkRow, frame: Frame): void;
  dropped(where: string, reason: DropReason, frame: Frame | undefined, by?: Decider): void;
  /** A rule or policy has translated or accepted the first packet of a flow. `frame` starts at its IP header. */
  ruled?(netns: string, by: Decider, frame: Frame): void;
  /** A packet has met a rule that is not simulated, and that may change its fate. */
  doubted?(netns: string, doubt: Doubt, frame: Frame): void;
  /** A namespace sends a packet of its own by `path`. `frame` starts at its IP header. */
  routed?(path: Path<Address>, frame: Frame): void;
}

/** Has its way with frames that cross a veth pair; there only while somebody wants that. */
export interface Crossing {
  /**
   * A frame is on its way out of `link`: `arrive` lets it, or a copy, reach the other end after some more time,
   * `comeBack` hands an answer to whoever sent it. Returns the cause if the frame is lost, and still the caller's.
   */
  cross(link: LinkRow, frame: Frame, arrive: (frame: Frame, afterNs: number) => void,
    comeBack: (frame: Frame) => void): Decider | undefined;
}

/** What all parts of one kernel share. */
export interface KernelCore {
  readonly port: KernelPort;
  readonly tables: KernelTables;
  readonly pool: FramePool;
  readonly flowCache: FlowCache;
  readonly log: KernelLog;
  /** In a copy that is probed: by namespace, the flows of the moment that it stands for. */
  readonly formerConnections?: { readonly flows: ReadonlyMap<string, readonly FlowRow[]> } | undefined;
  tap: Tap | undefined;
  meter: KernelMeter | undefined;
  readonly crossing: Crossing | undefined;
  /** False in a copy that is probed, where each probe has to get its own answer. */
  readonly limitsIcmp: boolean;
  /** The lab's router knows the MACs of the hosts' NICs, so a frame in transit waits for no ARP. */
  readonly transitMacOf?: ((address: number | string) => number | undefined) | undefined;
  readonly streams?: StreamObserver | undefined;
  readonly socketFaults?: SocketFaults | undefined;
  /** How many rows of neighbours all namespaces have together at most (gc_thresh3). */
  readonly neighboursMost: number;
  /** Whether an ARP announcement makes a PERMANENT row: for a copy of a lab that is probed. */
  readonly keepsAnnouncements?: boolean;
  /** Whether a packet that came in ESP passes the rules again once it is decrypted. */
  readonly filtersDecrypted: boolean;
  /** What reached links that nobody has needed yet. */
  readonly unheard: Unheard;
  /** Of a link that exists. */
  device(index: number): Device | undefined;
  /** Told of each namespace in which somebody sends, listens or looks for the first time. */
  readonly onAwake: ((netns: string) => void) | undefined;
  /** Told of each connection that a program has opened at `openedAt`, and that is refused or reset. */
  readonly onRebuffed?: ((netns: string, remote: Address, port: number, openedAt: SimTime) => void) | undefined;
  stack(netns: string): Stack | undefined;
  /** How many neighbours there may be. */
  readonly neighbourRoom: NeighbourRoom;
  /** What a namespace has counted; its own object for as long as it lives. */
  snmp(netns: string): SnmpCounters;
  /** Counts a lost packet under its reason and place (a device's or a namespace's name) and releases the frame. */
  drop(where: string, reason: DropReason, frame: Frame | undefined, by?: Decider): void;
}

/** One network device. It owns a frame that it is handed until it hands it on, drops it or releases it. */
export interface Device {
  readonly row: LinkRow;
  /** Counters as `ip -s link` shows them. */
  readonly counters: DeviceCounters;
  /** Sends a complete Ethernet frame out of this device. */
  transmit(frame: Frame): void;
  /** A complete Ethernet frame arrives at this device from its other side. */
  receive(frame: Frame): void;
  /** A frame that its ingress qdisc had taken goes on. */
  resume?(frame: Frame): void;
  /** The ipvlan device in mode l3s that stands on this one and has `address`. */
  upperOf?(address: Address): IpvlanDevice | undefined;
  /** The device is being deleted: cancel timers, let go of peers. */
  close(): void;
}

export interface DeviceCounters {
  rxPackets: number; rxBytes: number; rxDropped: number;
  txPackets: number; txBytes: number; txDropped: number;
}

/** What a bridge asks before a packet, at whose IP header `frame.start` is, crosses it. */
export interface BridgeFilter {
  readonly active: boolean;
  mayCross(frame: Frame, bridge: LinkRow): boolean;
  whyNotCross(): Decider | undefined;
}

/** One namespace's protocols, seen from its devices. */
export interface Stack {
  /** The rules of iptables and of ip6tables. */
  readonly filter: BridgeFilter | undefined;
  readonly filter6: BridgeFilter | undefined;
  /** A frame for this namespace came in through `device`: for its MAC, for all or for a group. Owns the frame. */
  receive(device: Device, frame: Frame): void;
  /**
   * Sends a UDP datagram whose payload stands ready at `frame.start`..`frame.end` with headroom before it: the headers
   * are prepended in place. For tunnels. UDP checksum 0 (RFC 7348 section 4.3). What is too large for the way goes in
   * fragments, unless `sender` has a better idea.
   */
  sendUdpInPlace(frame: Frame, source: Ipv4, sourcePort: number, target: Address, targetPort: number,
    sender: TunnelSender): void;
  sendMarked(payload: Uint8Array, datagram: MarkedDatagram): void;
  /** Tells the sender of the packet at `frame.start` that its host is unreachable. The frame stays the caller's. */
  reportUnreachable(frame: Frame): void;
  /** Routes the packet in an ipvlan device's Ethernet frame out of `link`, as one of its own. Owns the frame. */
  sendThrough(link: LinkRow, frame: Frame): void;
  /** The way to `target` takes packets of `mtu` bytes at the most. */
  learnMtu(target: Ipv4, mtu: number): void;
  /** Gives the payload of datagrams to a port of this namespace to the kernel itself. False when the port is taken. */
  bindTunnel(port: number, receiver: TunnelReceiver): boolean;
  unbindTunnel(port: number): void;
  /** A link of this namespace changed (address, up, carrier, MAC): drop what depended on it. */
  linkChanged(link: LinkRow): void;
  /** Deletes neighbours that rest and have not changed since `before`, `most` of them; how many there were. */
  forgetOld(before: SimTime, most: number): number;
  /** The namespace is being deleted. */
  close(): void;
}

/** A UDP datagram of the kernel's own. */
export interface MarkedDatagram {
  /** The route chooses the source unless this is an address of the namespace. */
  readonly source: Address | undefined;
  readonly sourcePort: number;
  readonly target: Address;
  readonly targetPort: number;
  readonly mark: number;
  /** See `Frame.sender`. */
  readonly sender: string;
}

export interface TunnelSender {
  /** Datagrams are sealed where the namespace has an association to send with. */
  readonly encrypted: boolean;
  /**
   * The datagram whose payload `frame` holds is larger than the way takes, which is `mtu` bytes. True when it need not
   * go: the frame is the callee's then.
   */
  doesNotFit(frame: Frame, mtu: number): boolean;
}

export interface TunnelReceiver {
  /** `frame.start` is at the UDP payload, and `headerAt` at the IP header. Owns the frame. */
  receive(frame: Frame, source: Address, sealed: boolean, sourcePort: number, target: Address, headerAt: number): void;
}
