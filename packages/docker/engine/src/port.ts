// What an engine asks of the host around it. Everything else it does by events: the host's drivers react to those
// marked REACT in events.ts, in the call of emit, before emit returns.

import type { DiskKind } from './file/disk.js';
import type { DaemonSettings, EngineProfile, Handler, Json, LabImages, Operation, QuirkName, RandomStream, SimTime,
  Ticket } from '@netreel/sim';
import type { Address } from '@netreel/wire';
import type { EngineEvent } from './events.js';
import type { HeldFolder } from './file/host-tree.js';
import type { Owner } from './file/node.js';
import type { HostPrograms } from './file/host-programs.js';
import type { RealImages } from './image/real.js';
import type { NetworkPlugin } from './network/plugin.js';
import type { ProxyRefusal, PublishedPort } from './publish/publish.js';

/** What a container's processes and interfaces are and came to. */
export interface ContainerUsage {
  /** Where it is measured. */
  readonly cpu?: { readonly usedNs: number; readonly periods: number; readonly throttledPeriods: number;
    readonly throttledNs: number } | undefined;
  /** By the numbers that count inside; the container's own process is 1. */
  readonly processes: readonly { readonly pid: number; readonly parentPid: number;
    readonly command: readonly string[]; readonly startedAt: SimTime }[];
  readonly interfaces: readonly { readonly name: string; readonly rxPackets: number; readonly rxBytes: number;
    readonly rxDropped: number; readonly txPackets: number; readonly txBytes: number; readonly txDropped: number }[];
}

export interface EnginePort {
  /** The host's name, as `docker info` prints it. */
  readonly hostName: string;
  /** The version that the host runs now. An upgrade changes it, so the answer is not to be kept. */
  profile(): EngineProfile;
  /** The cores of this host or another; undefined where computing is free. */
  measuredCores?(host?: string): number | undefined;
  /** The host's DNS server, for resolv.conf of containers on the default bridge. */
  readonly nameServer: number;
  /** Whether the lab is a live one, which may stay up for weeks. */
  readonly isLive?: boolean | undefined;
  readonly settings?: DaemonSettings | undefined;
  /** The engine of a clone follows its host's reservations. */
  readonly isClone?: boolean;
  /** Whether nothing is to be had any more: `ports` that nobody chose, or addresses of a network (its name). */
  isUsedUp?(resource: string): boolean;
  readonly diskKind?: DiskKind;
  readonly hasInstantPulls?: boolean;
  /** How long a container that a boot or a restart policy starts waits for its turn. */
  turnDelayNs?(container: string): number;
  /** How long its first process computes before it does anything else. */
  startTimeNs?(container: string): number;
  /** The host's ephemeral ports as the daemon read them when it started; absent: Linux's defaults. */
  ephemeralPorts?(): { readonly first: number; readonly last: number; isReserved: (port: number) => boolean };
  /** The lab has asked for the overlay service in place of a swarm. */
  readonly hasChosenCoordinator?: boolean;
  /** Whether this lab has a bug of Docker; absent: none. */
  hasQuirk?(name: QuirkName): boolean;
  /** The monotonic clock. Events carry its moments; the tables hold them as the wall clock showed them. */
  now(): SimTime;
  /** How far the wall clock was stepped away from `now`. Absent where it never is. */
  clockStepNs?(): number;
  random(purpose: string): RandomStream;
  newId(kind: string, digits?: number): string;
  emit(event: EngineEvent): void;
  /** Destinations of the host's own routes (default route left out): default pools that overlap one are passed over. */
  hostRoutes(): readonly { readonly address: number; readonly prefix: number }[];
  /** Whether the host, or its namespace `netns`, has a network interface of that name. */
  hasLink(name: string, netns?: string): boolean;
  /** Whether the kernel would refuse `value` for the sysctl `key` of a new namespace; absent: never. */
  refusesSysctl?(key: string, value: string): boolean;
  /** The kernel's refusal, as `ip` prints it, of a macvlan or ipvlan device on that link; absent: there is none. */
  parentRefusal?(name: string, driver: 'macvlan' | 'ipvlan', mode: string): string | undefined;
  /** Whether each interface has the sysctl `key`, such as `net.ipv4.conf.eth0.rp_filter`. */
  isLinkSysctl?(key: string): boolean;
  isLinkDown?(name: string): boolean;
  /** Whether that link is a bridge. */
  isBridge(name: string): boolean;
  /** Whether a container has a program of that name (a path, or a bare name along `path`), seen from a directory. */
  hasProgram(container: string, program: string, path: string, workingDir: string): boolean;
  /** The files that the host begins with. */
  readonly hostFiles: readonly (readonly [path: string, text: string])[];
  /** Programs of the user's machine, by their files, that its containers may run; absent for none. */
  readonly realPrograms?: readonly string[] | undefined;
  /** Folders of the machine that the lab runs on, as they are given to all hosts; absent for none. */
  readonly sharedFolders?: readonly HeldFolder[] | undefined;
  /** Absent without the key `programs`. */
  readonly hostPrograms?: HostPrograms | undefined;
  readonly shareOwner?: Owner | undefined;
  readonly bindOwners?: Readonly<Record<string, Owner>> | undefined;
  /** The volumes and folders that the lab declares as common to all hosts. */
  readonly sharedStorage?: readonly string[] | undefined;
  /** Images beside those of the built-in catalogue. */
  readonly images?: LabImages | undefined;
  readonly realImages?: RealImages | undefined;
  /** What runs in a container, and what its interfaces carried. */
  usage(container: string): ContainerUsage;
  /** Asks the running processes of a container (or one exec) to end; the host calls Engine.processEnded when it has. */
  signal(target: ProcessTarget, signal: string): void;
  /** Something for the standard input of a process; kept for one that is yet to start. */
  input(target: ProcessTarget, text: string): void;
  /** Nothing more comes into its standard input. */
  endInput(target: ProcessTarget): void;
  /** Its terminal has another size. */
  resize(target: ProcessTarget, rows: number, columns: number): void;
  /** Has a proxy listen at a port of the host, for a container's address; why it cannot, if so. */
  openProxy(port: PublishedPort, target: Address): ProxyRefusal | undefined;
  /** Ends a proxy whose port was not published after all. */
  closeProxy(port: PublishedPort): void;
  /** Whether the routing mesh has this port at all addresses of the host. */
  isMeshPort?(protocol: string, port: number): boolean;
  /** What iptables says if somebody has deleted a chain of Docker's, or the one that is named. */
  missingChain?(only?: string): string | undefined;
  /** Why the host's forwarding allows no bridge network of this family. */
  forwardingProblem?(version: 4 | 6): string | undefined;
  readonly store: StoreClient;
  readonly swarm: SwarmClient;
  /** For stop's grace period and the delay before a restart. A sim Machine offers both. */
  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket;
  cancel(ticket: Ticket): void;
  /** What this host's own copy of the gossip tables knows of endpoints on other hosts, in a stated order. */
  remoteEndpoints(network: string): readonly RemoteEndpoint[];
  /**
   * The hosts on an overlay, this one included, as the gossip tables have them; none of one that this host is not on.
   */
  overlayPeers(network: string): readonly OverlayPeer[];
  /** Everything on an overlay, that of this host included, as the same tables have it. */
  overlayTasks(network: string): readonly OverlayTask[];
  /** A network driver that is no part of Docker. */
  plugin?(driver: string): NetworkPlugin | undefined;
  /** Whether what is left of an overlay that nobody here is on any more is still in the way. */
  isSandboxClosing?(network: string): boolean;
  /** Ends when a container that came onto an overlay may start: absent, at once. */
  untilCompared?(network: string): Operation<void>;
}

/** A container's own process, or one of its execs. */
export interface ProcessTarget {
  readonly container: string;
  /** Empty for the container's own. */
  readonly exec: string;
}

/** A host on an overlay. */
export interface OverlayPeer {
  /** 12 hex digits. */
  readonly name: string;
  readonly address: number;
}

/** A task of a service on an overlay, or a container that is none. */
export interface OverlayTask {
  readonly name: string;
  /** Empty for a host's own. */
  readonly endpoint: string;
  readonly address: number;
  /** Underlay address of the host that it is on. */
  readonly host: number;
  /** The name of its service; empty for none. */
  readonly service: string;
  /** 0 for none. */
  readonly vip: number;
  /** What the mesh leads to it, `tcp/8080:80`. */
  readonly ports: readonly string[];
  /** The number under which this host balances its service; 0 where it does not. */
  readonly balancer: number;
}

/** An endpoint of an overlay on another host. Its address resolves back to `name`; DNS answers for all `names`. */
export interface RemoteEndpoint {
  readonly name: string;
  readonly names: readonly string[];
  readonly address: number;
  /** As of an endpoint of this host. */
  readonly vip: number;
  readonly vipNames: readonly string[];
  /** Names of `vip` that tasks say and that DNS does not know. */
  readonly unknown?: readonly string[];
}

/** The swarm-scope half of networks, kept by the overlay coordinator. Every call crosses the underlay. */
export interface StoreClient {
  createNetwork(spec: OverlayNetworkSpec): Operation<StoreAnswer<OverlayNetwork>>;
  removeNetwork(id: string): Operation<StoreAnswer<null>>;
  /** All overlay networks; with `reference`, at least those that it may mean. */
  networks(reference?: string): Operation<StoreAnswer<readonly OverlayNetwork[]>>;
  /** The next address in turn (serial), or the one asked for. `owner` names the endpoint. */
  takeAddress(network: string, owner: string, wanted: number | undefined, hasSubnet6: boolean):
    Operation<StoreAnswer<{ readonly address: number }>>;
  releaseAddress(network: string, address: number): Operation<StoreAnswer<null>>;
}

/** A host's swarm, as far as it is in one. Requests go to whoever leads. */
export interface SwarmClient {
  membership(): SwarmMembership;
  /** Index of this host in the lab. */
  readonly self: number;
  /** What a node of the lab advertises, and where it is called as a manager. */
  addressesOf(index: number): { readonly advertised: number | string;
    readonly manager: { readonly address: number | string; readonly port: number } };
  /** Its id in the swarm, as far as this host knows it; empty otherwise. */
  nodeIdOf(index: number): string;
  /** `spec`: the API's SwarmSpec. `availability`: empty, active, pause or drain. Answers the node's id. */
  init(spec: { readonly [key: string]: Json | undefined }, availability: string, plan: {
    readonly addressPools: readonly string[]; readonly subnetPrefix: number; readonly dataPathPort: number,
  }, addresses: SwarmAddressOptions): Operation<StoreAnswer<string>>;
  /** A manager goes on as the only one; answers the node's id. */
  foundAnew(addresses: SwarmAddressOptions): Operation<StoreAnswer<string>>;
  /** Opens a locked manager. */
  unlock(key: string): StoreAnswer<null>;
  /** `remote`: ADDRESS:PORT of a manager. */
  join(remote: string, token: string, availability: string,
    addresses: SwarmAddressOptions): Operation<StoreAnswer<null>>;
  leave(force: boolean): Operation<StoreAnswer<null>>;
  /** Reads logs of tasks of one node; ends when they are through, or nobody answers. */
  logs(asked: TaskLogs): Operation<void>;
  /** Anything that the store of a swarm answers; the operations are the overlay's StoreBodies. */
  ask(operation: string, body: Json): Operation<StoreAnswer<Json>>;
}

/** `--listen-addr`, `--advertise-addr` and `--data-path-addr` as typed. */
type SwarmAddressOptions = Readonly<Record<'listen' | 'advertise' | 'dataPath', string>>;

export interface TaskLogs {
  /** Index of the node in the lab. */
  readonly node: number;
  /** Their ids. */
  readonly tasks: readonly string[];
  /** Which of their lines: the API's LogWish. */
  readonly wish: Json;
  /** Go on with what is written from now on. */
  readonly follow: boolean;
  /** Gets lines of one task as they come. */
  hear(task: string, lines: readonly TaskLogLine[]): void;
}

export interface TaskLogLine {
  readonly at: SimTime;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

export interface SwarmMembership {
  /** Whether the host's tunnels end at an IPv6 address. */
  readonly isOverIpv6?: boolean;
  /** Empty while the host is in no swarm of its own. */
  readonly cluster: string;
  readonly node: string;
  readonly role: 'worker' | 'manager' | '';
  /** Whether this manager restarted and waits for the key to what it knows. */
  readonly locked: boolean;
  /** Whom requests go to: none when there is no swarm and no overlay service. */
  readonly managers: readonly number[];
}

/** A refusal carries the text and kind of Docker's own error. */
export type StoreAnswer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly kind: RefusalKind; readonly message: string };

/** Kinds that docker-api maps to HTTP status codes: 400, 403, 404, 409, 500, 503. */
export type RefusalKind = 'InvalidParameter' | 'Forbidden' | 'NotFound' | 'Conflict' | 'System' | 'Unavailable';

export interface OverlayNetworkSpec {
  readonly name: string;
  readonly attachable: boolean;
  readonly internal: boolean;
  readonly encrypted: boolean;
  readonly ipv6?: boolean;
  /** Of a network whose driver is each host's own; absent for an overlay. It has no subnets in the swarm. */
  readonly driver?: string;
  readonly configFrom?: string;
  /** Whether the search for a default subnet begins with the first one, not after the last that was given. */
  readonly lowestSubnet?: boolean;
  /** The routing mesh network of the cluster, of which there is one. */
  readonly ingress?: boolean;
  /** Empty for the next default pool (10.0.1.0/24, 10.0.2.0/24 …). */
  readonly subnets: readonly { readonly subnet: string; readonly gateway: string; readonly range: string }[];
  readonly options: { readonly [key: string]: Json };
  readonly labels: { readonly [key: string]: Json };
}

export interface OverlayNetwork extends OverlayNetworkSpec {
  /** 25 characters, as swarm ids are. */
  readonly id: string;
  readonly vni: number;
  /** One for each subnet, where there are several. */
  readonly vnis?: readonly number[];
  /** With gateways filled in. */
  readonly subnets: readonly { readonly subnet: string; readonly gateway: string; readonly range: string }[];
  readonly createdAt: SimTime;
}
