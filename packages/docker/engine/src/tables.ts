// Everything one Docker engine keeps, as its events left it. Only evolve.ts writes here. Maps keep the order in which
// things came to be; whoever iterates one relies on that order, which folding repeats.

import { type DaemonSettings, type EngineVersion, IdMap, NumberMap, RowMap, type SimTime, SoleMap,
  type Table } from '@netreel/sim';
import type { Ipv6 } from '@netreel/wire';
import { Container } from './container/row.js';
import type { ContainerSpec, EndpointConfig, TextTable } from './container/spec.js';
import type { ExecSpec } from './exec/spec.js';
import { HOST_TREE, firstHostTree, type HeldFolder } from './file/host-tree.js';
import type { FolderNode } from './file/node.js';
import { firstImages } from './image/registry.js';
import type { ImageRow } from './image/row.js';
import type { HealthRow } from './health/spec.js';
import type { FreeRuns } from './ipam/free.js';
import { Endpoint } from './network/endpoint.js';
import type { NetworkIpam } from './network/spec.js';
import { ContainerNotice } from './notice/container-notice.js';
import type { FormerEndpoint } from './network/former-endpoints.js';
import type { PublishedPort } from './publish/publish.js';

/** What a process wrote, in order. */
export interface OutputPiece {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

export interface OutputRow extends OutputPiece {
  readonly at: SimTime;
}

export interface NetworkRow {
  readonly id: string;
  readonly name: string;
  readonly driver: string;
  readonly scope: string;
  readonly internal: boolean;
  readonly attachable: boolean;
  readonly ingress: boolean;
  readonly ipv6: boolean;
  readonly ipam: NetworkIpam;
  readonly options: TextTable;
  readonly labels: TextTable;
  /** Name of the bridge device, or empty. */
  readonly bridge: string;
  readonly vni: number;
  readonly createdAt: SimTime;
  readonly configOnly: boolean;
  readonly configFrom: string;
  /** Addresses in use to their owners; gateway and auxiliary addresses are in `ipam`. */
  readonly addresses: NumberMap<string>;
  /** What is left of each pool of `ipam`. */
  readonly free: readonly FreeRuns[];
  readonly addresses6: Map<Ipv6, string>;
  readonly free6: readonly FreeRuns[];
  /** The engine's own address on an overlay; 0 for none. */
  ownAddress: number;
}

export type ContainerStatus = 'created' | 'running' | 'paused' | 'restarting' | 'exited';

export type ServiceBinding = 'open' | 'waiting' | 'enabled' | 'disabled';

/** Files that the engine keeps in a container, by path: there from the first start on. */
export interface KeptFiles {
  readonly '/etc/hosts'?: string | undefined;
  readonly '/etc/resolv.conf'?: string | undefined;
  readonly '/etc/hostname'?: string | undefined;
  readonly [path: string]: string | undefined;
}

/**
 * Rows are declared as their classes, not as what they can be asked for: a copy by spread has no getters, so that the
 * compiler refuses it as a row.
 */
export type ContainerRow = Container;
export type EndpointRow = Endpoint;

/** What a container can be asked for. */
export interface ContainerFields {
  readonly id: string;
  /** Without the leading slash. */
  name: string;
  spec: ContainerSpec;
  readonly createdAt: SimTime;
  status: ContainerStatus;
  /** 0 while not running. */
  pid: number;
  exitCode: number;
  error: string;
  /** Whether the kernel ended one of its processes for want of memory since its last start. */
  outOfMemory: boolean;
  /** undefined before the first start. */
  startedAt: SimTime | undefined;
  diedAt: SimTime | undefined;
  /** Ends since the last start by hand after which the restart policy had its way. */
  restartCount: number;
  /** The last of those ends, and how long its process had run. A start resets `exitCode`, but not this. */
  lastExit?: { readonly exitCode: number; readonly ranNs: number } | undefined;
  /** Namespace it runs in; empty while it has none. */
  netns: string;
  /** Whether the namespace was another one's when it came (host and container mode). */
  sharesNetns: boolean;
  /** How many interfaces its namespace has been given: the next one is `eth` and this number. */
  interfaces: number;
  /** Network (id) of the default route, empty for none. */
  gatewayNetwork: string;
  /** Default route, 0 for none; that of IPv6 is `::` for none. */
  gateway: number;
  gateway6: Ipv6;
  /** Network name, as inspect lists it, to what the container wants there. */
  attachments: ReadonlyMap<string, EndpointConfig>;
  files: KeptFiles;
  output: readonly OutputRow[];
  /** When its process ended, each time, and how many rows of `output` there were then. */
  outputEnds: readonly { readonly rows: number; readonly at: SimTime }[];
  /** Whether its names are known: always, unless it is a task, which has to be let in first, and out at its end. */
  binding: ServiceBinding;
  /** undefined while it has no health check. */
  health: HealthRow | undefined;
  /** Its rows of `endpoints`, in order of joining. */
  endpoints: readonly EndpointRow[];
}

/** What an endpoint can be asked for. */
export interface EndpointFields {
  readonly id: string;
  readonly container: string;
  /** Network's id. */
  readonly network: string;
  readonly interface: string;
  readonly mac: number;
  readonly address: number;
  readonly prefix: number;
  readonly gateway: number;
  /** `::`, 0 and `::` where it has no IPv6. */
  readonly address6: Ipv6;
  readonly prefix6: number;
  readonly gateway6: Ipv6;
  readonly mtu: number;
  /** What DNS answers for it; the first is the container's name. None on docker_gwbridge. */
  names: readonly string[];
  /** Virtual address of the service that this is a task of; 0 for none. */
  readonly vip: number;
  readonly vipNames: readonly string[];
  /** `80/tcp`: ports of the container that are listed since it led out of it. */
  exposed: readonly string[];
  published: readonly PublishedPort[];
}

export interface VolumeRow {
  readonly name: string;
  readonly driver: string;
  readonly labels: TextTable;
  readonly options: TextTable;
  /** `Labels` and `DriverOpts` where they were sent with nothing in them: shown empty, not as null. */
  readonly sentEmpty?: readonly string[];
  readonly createdAt: SimTime;
  /** Made up for a container, not asked for by name. */
  readonly anonymous: boolean;
  /** Its tree, if that is in shared storage. */
  readonly storage?: string;
}

export interface LayerRow {
  readonly tree: FolderNode;
  readonly sizeBytes: number;
}

export interface ExecRow {
  readonly id: string;
  readonly container: string;
  readonly spec: ExecSpec;
  status: 'created' | 'running' | 'ended';
  pid: number;
  exitCode: number;
  output: readonly OutputRow[];
}

/** Something that `docker events` tells: a line of its output. */
export type NoticeRow = ContainerNotice | NoticeFields;

export interface NoticeFields {
  readonly at: SimTime;
  /** `container`, `network`, `volume`, `image` … */
  readonly kind: string;
  readonly action: string;
  /** Id of what it is about; a volume's or an image's name. */
  readonly actor: string;
  readonly attributes: TextTable;
  readonly scope: string;
}

export interface EngineTables {
  readonly networks: Map<string, NetworkRow>;
  /** A Map: it is asked thirty times for each container that starts. */
  readonly containers: Map<string, ContainerRow>;
  /** By endpoint id, in order of joining. */
  readonly endpoints: Table<string, EndpointRow>;
  readonly execs: Map<string, ExecRow>;
  /** By name, in order of creation. */
  readonly volumes: Map<string, VolumeRow>;
  /** Images by id. Those of a test bed are there from the beginning. */
  readonly images: Map<string, ImageRow>;
  /** By digest: layers that are in no registry. */
  readonly layers: Map<string, LayerRow>;
  /** What the host has of the machine that the lab runs on. Replaced, never changed. */
  sharedFolders: readonly HeldFolder[];
  /** Files that were written, by the name of their tree. */
  readonly trees: Map<string, FolderNode>;
  /** Looking a name up must not cost more on a host with many containers. */
  readonly containersByName: Table<string, ContainerRow>;
  /** How many containers came into a namespace that was there before them, as that of another one or the host's. */
  readonly netnsGuests: Map<string, number>;
  /** Containers with links, by id, in order of creation. */
  readonly linkingContainers: Set<string>;
  /** By container: the last endpoint that it has left on each network since its start. */
  readonly formerEndpoints: Map<string, readonly FormerEndpoint[]>;
  /** By port of the host, as `8080/tcp`: the name of the last removed container that had published it. */
  readonly removedPublishers: Map<string, string>;
  /** The last notices, oldest first. */
  readonly notices: NoticeRow[];
  /** How many notices there have ever been. */
  noticeCount: number;
  /** Place in the list of default pools where the next search starts. */
  nextDefaultPool: number;
  /** The version that was installed last; absent while the host has the one that it started with. */
  upgradedTo?: EngineVersion;
  /** Absent while the daemon has the settings that the lab gave it. */
  settings?: DaemonSettings;
  /** The id of a default bridge that was made with other settings. */
  outdatedBridge?: string | undefined;
  /** The highest pid given so far. */
  lastPid: number;
  /** Ports of the host that are given to containers, by address and protocol. */
  readonly hostPorts: Map<string, Set<number>>;
  /** The last port given of each range of ports that was asked for, by address and protocol. */
  readonly lastHostPorts: Map<string, number>;
}

class ContainerNames extends RowMap<string, ContainerRow> {
  protected keyAt(place: number): string {
    return this.rows[place]!.name;
  }
}

/** Tables that were kept somewhere as plain objects are what they were again. */
export function reviveEngineTables(tables: EngineTables): void {
  const endpoints = new IdMap<EndpointRow>().revive(tables.endpoints);
  const containersByName = new ContainerNames();
  Object.assign(tables, { endpoints, containersByName });
  const { networks, containers, notices } = tables;
  for (const row of networks.values()) Object.assign(row, { addresses: new NumberMap().revive(row.addresses) });
  for (const [id, kept] of endpoints) endpoints.set(id, Endpoint.revive(kept));
  for (const [id, kept] of containers) {
    const row = Container.revive(kept);
    containers.set(id, row);
    containersByName.set(row.name, row);
    row.attachments = SoleMap.revive(row.attachments);
    row.endpoints = row.endpoints.map(({ id }) => endpoints.get(id)!);
  }
  for (const [place, kept] of notices.entries()) notices[place] = ContainerNotice.revive(kept, containers);
}

/** The tables of an engine that has not booted yet. */
export function emptyEngineTables(): EngineTables {
  return { networks: new Map(), containers: new Map(), endpoints: new IdMap(), execs: new Map(), volumes: new Map(),
    images: new Map(firstImages().map((row) => [row.id, row])), layers: new Map(),
    sharedFolders: [], trees: new Map([[HOST_TREE, firstHostTree()]]),
    containersByName: new ContainerNames(), netnsGuests: new Map(), linkingContainers: new Set(), notices: [],
    formerEndpoints: new Map(), removedPublishers: new Map(),
    noticeCount: 0, nextDefaultPool: 0, lastPid: 1000, hostPorts: new Map(), lastHostPorts: new Map() };
}

/** Whether a container has a process (a paused one has). */
export function isRunning(row: ContainerRow): boolean {
  return row.status === 'running' || row.status === 'paused';
}

/** A container's endpoints, in order of joining. */
export function endpointsOf(tables: EngineTables, container: string): readonly EndpointRow[] {
  return tables.containers.get(container)?.endpoints ?? [];
}

/** A network's endpoints on this host, in order of joining. */
export function endpointsOn(tables: EngineTables, network: string): readonly EndpointRow[] {
  return [...tables.endpoints.values()].filter((row) => row.network === network);
}

/** The endpoint of one container on one network. */
export function endpointBetween(tables: EngineTables, container: string, network: string): EndpointRow | undefined {
  return endpointsOf(tables, container).find((row) => row.network === network);
}

/** The owner of an overlay's address that an engine takes for itself. */
export function ownEndpointName(network: { readonly name: string }): string {
  return `${network.name}-endpoint`;
}

/** Whether an endpoint is one that a container was given to get out, on docker_gwbridge. */
export function isGatewayEndpoint(endpoint: EndpointRow): boolean {
  return endpoint.names.length === 0;
}
