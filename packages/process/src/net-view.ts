// What a process sees and may change of its network namespace.

import type { FilterRow, Kernel, LinkRow, NeighbourRow, NetnsRow, SnmpCounters, SocketRow } from '@netreel/kernel';
import type { Ipv6 } from '@netreel/wire';
import type { RealProgram, WantedProgram } from './real-programs.js';

/**
 * What root may change in its namespace. Each call answers a refusal in iproute2's words, and undefined or the new
 * row when
 * it is done.
 */
export type NetControl = Pick<Kernel, 'addAddress' | 'deleteAddress' | 'addRoute' | 'deleteRoute' | 'addNeighbour'
  | 'deleteNeighbour' | 'addFdb' | 'deleteFdb' | 'addVeth' | 'addBridge' | 'addVxlan' | 'addMacvlan' | 'addVlan'
  | 'addDummy' | 'deleteLink' | 'setUp' | 'setDown' | 'setMaster' | 'noMaster' | 'setNetns' | 'setMac' | 'setMtu'
  | 'deleteRule'>;

/** What `ip`, `ifconfig`, `route`, `arp`, `bridge` and /proc/net show of the process' namespace. */
export interface NetView {
  readonly netns: string;
  links(): readonly LinkRow[];
  /** Any link of the host by index: a veth's peer, a port's master. */
  link(index: number): LinkRow | undefined;
  counters(link: LinkRow): { readonly rxPackets: number; readonly rxBytes: number; readonly rxDropped: number;
    readonly txPackets: number; readonly txBytes: number; readonly txDropped: number };
  namespace(): NetnsRow;
  /** What the namespace's protocols have counted. */
  snmp(): SnmpCounters;
  /** Whether interfaces that do not speak IPv6 here show a link-local address: ports of a host's bridges have one, at
   * which nobody can be reached. Default: no. */
  readonly linkLocal?: boolean;
  neighbours(link: LinkRow): readonly NeighbourRow[];
  neighbours6(link: LinkRow): readonly NeighbourRow<Ipv6>[];
  sockets(): readonly SocketRow[];
  /** Rules of the namespace; undefined when it has none, or its owner is not shown them. */
  readonly filter?: (() => FilterRow | undefined) | undefined;
  /** Undefined for whom may change nothing. */
  readonly control: NetControl | undefined;
  /** Starts a program of the user's machine that has this namespace's interfaces; undefined where none may run. */
  startReal?(wanted: WantedProgram): RealProgram | undefined;
  /** `sysctl -w`; undefined when done, else why not in strerror(3)'s words. */
  setSysctl(key: string, value: string): string | undefined;
}
