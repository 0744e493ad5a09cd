// A fault as data: who suffers it, which traffic, what happens to it, until when. Rules are asked where a message
// leaves its node, and at the veths inside of a host for those that name a container or a network there. Every node
// knows every rule, so that whoever can rely on an undisturbed lab knows when it may.

import type { GatewayFailure } from '@netreel/process';
import type { SimTime, UnsyncedFate } from '@netreel/sim';

/** Which messages a rule is about. What is absent does not matter; what is there must hold, all of it. */
export interface TrafficMatch {
  /** Record types of messages, such as FrameCrossed, StoreAsked, EndpointWithdrawn. */
  readonly kinds?: readonly string[];
  /** `data`: frames; `control`: what engines, managers and gossip tell each other. */
  readonly plane?: 'data' | 'control';
  /** Of the frame, or of the one inside of a tunnel. Control messages have the protocol that Docker sends them by. */
  readonly protocol?: 'arp' | 'icmp' | 'tcp' | 'udp';
  /** Of either end. 2377 is the managers', 7946 gossip's, 4789 that of tunnels. */
  readonly ports?: readonly number[];
  /** Subnets, as `10.0.1.0/24`: one of them holds an address of either end. */
  readonly subnets?: readonly string[];
  /** Docker networks by name or id: what crosses their tunnels, and what is said about them. */
  readonly networks?: readonly string[];
  /** A word that stands in a control message: a name, an id or the beginning of one, an address. */
  readonly about?: string;
  /** Of the whole frame in bytes, both included. */
  readonly bytesLeast?: number;
  readonly bytesMost?: number;
  /** Only what opens a connection: the first segment of TCP. */
  readonly opening?: boolean;
  /** Names of NICs: of the senders in `from`, or the receivers in `to`; of either end if the rule names no nodes. */
  readonly interfaces?: readonly string[];
}

/** Where inside of a host a rule is asked; without it, on the underlay. */
export interface InsideMatch {
  /** By name or id; empty for all. */
  readonly container: string;
  /** A network of the host, by name or id; empty for all. */
  readonly network: string;
  /** Seen from the container. */
  readonly direction: 'in' | 'out' | 'both';
  /** Makes the rule an isolation, which spares ARP: from these containers, or from everybody if there are none. */
  readonly peers?: readonly string[];
}

export type Distribution = 'uniform' | 'normal' | 'pareto' | 'paretonormal';

/** What happens to a message that a rule strikes. */
export type TrafficEffect =
  | { readonly kind: 'loss' }
  /** Gilbert and Elliott: good and bad spells, each message may begin or end one; how much is lost in either. */
  | { readonly kind: 'burst-loss'; readonly beginPpm: number; readonly endPpm: number; readonly goodLossPpm: number;
    readonly badLossPpm: number }
  /** Lost, and a segment of TCP is answered with a reset, as by a firewall that rejects. */
  | { readonly kind: 'reset' }
  /** Later by `delayNs`, give or take `jitterNs`. `correlationPpm`: how much a delay is like the one before. */
  | { readonly kind: 'delay'; readonly delayNs: number; readonly jitterNs: number; readonly distribution: Distribution;
    readonly correlationPpm: number }
  /** Arrives a second time, `delayNs` after the first. */
  | { readonly kind: 'duplicate'; readonly delayNs: number }
  /** Held back by `delayNs`, so that later ones overtake it. */
  | { readonly kind: 'reorder'; readonly delayNs: number }
  /** So many bytes of the frame are changed. A control message is lost: its checksum tells. */
  | { readonly kind: 'corrupt'; readonly bytes: number }
  /** One line for each pair of nodes, with a queue of so many messages before it; what finds it full is lost. */
  | { readonly kind: 'bandwidth'; readonly bitsPerSecond: number; readonly queue: number }
  /**
   * IP packets above it are lost. `answers`: who sent one that may not be cut is told by ICMP (RFC 1191 section 4), and
   * those that may be cut are let through.
   */
  | { readonly kind: 'mtu'; readonly mtu: number; readonly answers: boolean };

/** What the embedded DNS of a container answers: a failure, something late, something old, not all. */
export type NameEffect =
  { readonly kind: 'dns'; readonly failure: '' | 'SERVFAIL' | 'NXDOMAIN' | 'silence'; readonly delayNs: number;
    /** Answers are those of the moment at which the fault began. */
    readonly stale: boolean;
    /** Addresses left out of each answer that has more. */
    readonly missing: number;
    /** Names it is about; empty for all. */
    readonly names: readonly string[];
    /** Containers that ask, by name or id; empty for all. */
    readonly clients: readonly string[] };

/** When the rule ends, the containers that it stopped are started, whatever their restart policies. */
interface Restoring { readonly restore?: boolean }

/** Without `unsynced`, the lab's setting says what becomes of the writes that programs have not synced. */
interface PowerLoss { readonly kind: 'power-loss'; readonly unsynced?: UnsyncedFate }

/** What happens to the machines in `from` for as long as the rule is there. Gone, they are as before it came. */
export type MachineEffect =
  /** Without power: what was on the disk is left, and the machine boots when the rule goes. */
  | PowerLoss & Restoring
  /** Stopped like a process by SIGSTOP: it does nothing, its timers are overdue when it goes on. */
  | { readonly kind: 'pause' }
  /** Its clock shows `ratePpm` millionths of the time that passes. */
  | { readonly kind: 'clock'; readonly ratePpm: number }
  /** Its wall clock is ahead by `stepNs`, or behind if that is negative. */
  | { readonly kind: 'date'; readonly stepNs: number }
  /** The engine was killed, and is started again when the rule goes. Containers and their links live on meanwhile. */
  | { readonly kind: 'engine-killed' } & Restoring
  /** A container is killed, paused or stopped gracefully, or its TCP connections are reset: those with one of
   * `ports`, if there are any. That is repeated after each `everyNs`, unless it is 0. */
  | { readonly kind: 'container'; readonly container: string; readonly action: 'kill' | 'pause' | 'restart' | 'reset';
    readonly everyNs: number; readonly ports?: readonly number[] } & Restoring
  /** Once a container has finished so many file calls, it is killed or its host loses power, until the rule goes. */
  | { readonly kind: 'after-file-calls'; readonly container: string; readonly calls: number;
    readonly strike: PowerLoss | { readonly kind: 'kill' } } & Restoring
  /** A container's TCP connections are cut after `amount` bytes, read in such slices, or joined for `amount` ns. */
  | { readonly kind: 'stream'; readonly container: string; readonly action: 'cut' | 'slice' | 'join';
    readonly amount: number; readonly ports: readonly number[]; readonly direction: InsideMatch['direction'] }
  /** A container's programs wait so long before each turn. */
  | { readonly kind: 'slow'; readonly container: string; readonly delayNs: number }
  | { readonly kind: 'slow-start'; readonly container: string; readonly delayNs: number }
  | { readonly kind: 'start-order'; readonly containers: readonly string[] }
  /** The file calls of a container, or of all if the name is empty, fail; or each sync takes `delayNs`. */
  | { readonly kind: 'disk'; readonly container: string; readonly mode: 'full' | 'full-cow' | 'error' | 'slow';
    readonly delayNs: number }
  /** On the router: calls to an outside service fail, or to all if the name is empty. */
  | { readonly kind: 'outside'; readonly service: string; readonly failure: GatewayFailure; readonly delayNs: number }
  /** On the router: the NAT of a site forgets its flows when the rule comes. */
  | { readonly kind: 'nat-flush'; readonly site: string }
  /** On the router: the NAT of a site has another public address. */
  | { readonly kind: 'nat-address'; readonly site: string; readonly address: number }
  /** A link of the host has no carrier: `eth0`, `docker0`, or a container's by the container's name. */
  | { readonly kind: 'link-down'; readonly link: string }
  /** No more than so many rows of neighbours (gc_thresh3). */
  | { readonly kind: 'neighbour-limit'; readonly rows: number }
  /** No port, no address is to be had: the range that engines and kernels give away from is used up. */
  | { readonly kind: 'ports-taken' }
  | { readonly kind: 'addresses-taken'; readonly network: string };

export type FaultEffect = TrafficEffect | NameEffect | MachineEffect;

/** The effect of one kind. */
export type EffectOf<K extends MachineEffect['kind']> = Extract<MachineEffect, { readonly kind: K }>;

/** Ends the id of the rule that a host adds when a rule of the kind `after-file-calls` strikes. */
export const STRUCK_SUFFIX = '/struck';

/** One directed rule. A fault of a scenario is one or more of them: `NAME`, or `NAME/PART`. */
export interface FaultRule {
  readonly id: string;
  /** Names of the nodes that send, or that suffer what happens to a machine; empty for all. */
  readonly from: readonly string[];
  /** Names of the nodes that are sent to; empty for all. */
  readonly to: readonly string[];
  readonly traffic: TrafficMatch;
  readonly inside?: InsideMatch;
  readonly effect: FaultEffect;
  /** How often it strikes, in parts of a million. */
  readonly chancePpm: number;
  /** After so many strikes at a sender it is over there; 0 for no end. */
  readonly count: number;
  /** It goes by itself at this moment. */
  readonly until: SimTime;
}

interface EffectTraits<K> {
  readonly strikes: K extends TrafficEffect['kind'] ? 'traffic' : K extends NameEffect['kind'] ? 'names' : 'machine';
  /** A copy that is restored from tables shows the effect, or the effect has nothing to do with the network. */
  readonly holdsInCopy: boolean;
  /** Of two equal packets that it strikes, one may still arrive. */
  readonly sparesSome?: true;
}

const EFFECTS: { readonly [K in FaultEffect['kind']]: EffectTraits<K> } = {
  'loss': { strikes: 'traffic', holdsInCopy: true },
  'burst-loss': { strikes: 'traffic', holdsInCopy: true, sparesSome: true },
  'reset': { strikes: 'traffic', holdsInCopy: true },
  'delay': { strikes: 'traffic', holdsInCopy: true, sparesSome: true },
  'duplicate': { strikes: 'traffic', holdsInCopy: true, sparesSome: true },
  'reorder': { strikes: 'traffic', holdsInCopy: true, sparesSome: true },
  'corrupt': { strikes: 'traffic', holdsInCopy: true, sparesSome: true },
  'bandwidth': { strikes: 'traffic', holdsInCopy: true, sparesSome: true },
  'mtu': { strikes: 'traffic', holdsInCopy: true },
  'dns': { strikes: 'names', holdsInCopy: true },
  'power-loss': { strikes: 'machine', holdsInCopy: true },
  'pause': { strikes: 'machine', holdsInCopy: true },
  'clock': { strikes: 'machine', holdsInCopy: true },
  'date': { strikes: 'machine', holdsInCopy: true },
  'engine-killed': { strikes: 'machine', holdsInCopy: true },
  'container': { strikes: 'machine', holdsInCopy: true },
  'disk': { strikes: 'machine', holdsInCopy: true },
  'nat-flush': { strikes: 'machine', holdsInCopy: true },
  'nat-address': { strikes: 'machine', holdsInCopy: true },
  'link-down': { strikes: 'machine', holdsInCopy: true },
  'neighbour-limit': { strikes: 'machine', holdsInCopy: true },
  'after-file-calls': { strikes: 'machine', holdsInCopy: false },
  'stream': { strikes: 'machine', holdsInCopy: false },
  'slow': { strikes: 'machine', holdsInCopy: false },
  'slow-start': { strikes: 'machine', holdsInCopy: false },
  'start-order': { strikes: 'machine', holdsInCopy: false },
  'outside': { strikes: 'machine', holdsInCopy: false },
  'ports-taken': { strikes: 'machine', holdsInCopy: false },
  'addresses-taken': { strikes: 'machine', holdsInCopy: false },
};

/** Whether it strikes messages, and not machines or names. */
export const isAboutTraffic = (rule: FaultRule): rule is FaultRule & { readonly effect: TrafficEffect } =>
  EFFECTS[rule.effect.kind].strikes === 'traffic';

/** Stale answers of DNS are in no table. */
export const holdsInCopy = ({ effect }: FaultRule): boolean =>
  EFFECTS[effect.kind].holdsInCopy && !(effect.kind === 'dns' && effect.stale);

/** Whether a rule that has dropped a packet drops every equal one. */
export const strikesAlways = (rule: FaultRule): boolean =>
  !isAboutTraffic(rule) || (rule.chancePpm >= 1_000_000 && rule.count === 0 && !EFFECTS[rule.effect.kind].sparesSome);

/** Whether it strikes once, and leaves nothing in force that would have to end. */
export const isMomentary = ({ effect }: FaultRule): boolean =>
  effect.kind === 'nat-flush' || (effect.kind === 'after-file-calls' && effect.strike.kind === 'kill')
  || (effect.kind === 'container' && effect.action !== 'pause' && effect.everyNs === 0);
