// Applies one event to the tables: total, and the only writer. An event about something that is not there changes
// nothing.

import { type DaemonSettings, type Json, NumberMap, type SimTime, type WallTime, unreachable,
  withEntry, withoutEntry } from '@netreel/sim';
import { IPV6_UNSPECIFIED } from '@netreel/wire';
import { evolveFiles, forgetTrees, type FilesEvent } from './evolve-files.js';
import type { EngineEvent } from './events.js';
import type { ContainerSpec, EndpointConfig, TextTable } from './container/spec.js';
import { dropPieces, keepOutput } from './container/kept-output.js';
import { Container } from './container/row.js';
import type { ExecSpec } from './exec/spec.js';
import { evolveHealth, startHealth, stopHealth } from './health/evolve.js';
import { freeRunsOf, giveBackTo, takeFrom } from './ipam/free.js';
import { freeRunsOf6, giveBackTo6, takeFrom6 } from './ipam/free6.js';
import { Endpoint } from './network/endpoint.js';
import { forgetFormerEndpoints, keepFormerEndpoint } from './network/former-endpoints.js';
import type { NetworkIpam } from './network/spec.js';
import { ContainerNotice } from './notice/container-notice.js';
import { NOTICES_KEPT, noticeOf, type Notice } from './notice/derive.js';
import { evolvePublished } from './publish/evolve.js';
import { ownEndpointName, type ContainerRow, type EngineTables, type KeptFiles, type NoticeRow,
  type OutputRow, type ServiceBinding } from './tables.js';

type NetworkEvent = Extract<EngineEvent,
  { type: 'NetworkCreated' | 'NetworkRemoved' | 'AddressAssigned' | 'AddressReleased' | 'Address6Assigned' |
  'Address6Released' | 'DefaultPoolPassed' }>;
type ExecEvent = Extract<EngineEvent,
  { type: 'ExecCreated' | 'ExecStarted' | 'ExecEnded' | 'ExecForgotten' | 'OutputWritten' | 'LogTrimmed' }>;
export type PublishEvent = Extract<EngineEvent,
  { type: 'HostPortTaken' | 'HostPortReleased' | 'PortsPublished' | 'PortsWithdrawn' }>;
type AttachmentEvent = Extract<EngineEvent,
  { type: 'EndpointConfigured' | 'EndpointForgotten' | 'EndpointJoined' | 'EndpointLeft' |
  'GatewayChosen' | 'EndpointRenamed' | 'FileWritten' }>;
type ContainerEvent = Exclude<EngineEvent,
  NetworkEvent | ExecEvent | AttachmentEvent | PublishEvent | FilesEvent |
  { type: 'NoticePosted' | 'ProgramMarked' | 'CpuCharged' | 'ImageLookedUp' | 'HealthChecked' | 'EngineRestarted' |
  'EngineUpgraded' | 'DaemonConfigured' }>;

const NOTHING: readonly never[] = [];

/** The fields of events that hold a moment of the monotonic clock. */
const MOMENTS = ['createdAt', 'startedAt', 'diedAt'] as const;

/** Applies `event`, which happened at `at`, when the wall clock was ahead by `clockStepNs`. */
export function evolveEngine(tables: EngineTables, event: EngineEvent, at: SimTime, clockStepNs = 0): void {
  if (clockStepNs === 0) return evolveAt(tables, event, at);
  const dated: EngineEvent & Partial<Record<typeof MOMENTS[number], number>> = { ...event };
  for (const field of MOMENTS) if (dated[field] !== undefined) dated[field] += clockStepNs;
  return evolveAt(tables, dated, at + clockStepNs);
}

function evolveAt(tables: EngineTables, event: EngineEvent, at: WallTime): void {
  const notice = noticeOf(tables, event);
  if (notice !== undefined) {
    remember(tables, notice instanceof ContainerNotice ? notice.when(at) : happened(notice, at));
  }
  switch (event.type) {
    case 'NoticePosted': case 'ProgramMarked': case 'CpuCharged': case 'ImageLookedUp': return;
    case 'EngineUpgraded':
      tables.upgradedTo = event.version;
      return;
    case 'DaemonConfigured':
      tables.settings = event.settings as DaemonSettings;
      if (event.changesBridge) {
        tables.outdatedBridge = [...tables.networks.values()].find(({ name }) => name === 'bridge')?.id;
      }
      return;
    case 'EngineRestarted':
      tables.notices.length = 0;
      // With live restore, containers outlive the daemon, and so do their execs.
      for (const { id, container } of [...tables.execs.values()]) {
        if (tables.containers.get(container)?.status !== 'running') tables.execs.delete(id);
      }
      return;
    case 'FolderShared': case 'FileStored': case 'FileGrown': case 'FilePatched': case 'FileMoved': case 'FileDated':
    case 'FileLinked': case 'FileCopiedUp': case 'FileTimesSet': case 'FileRemoved': case 'VolumeCreated':
    case 'VolumeRemoved': case 'VolumeShared': case 'FileOwned': case 'FileAttributesSet':
    case 'ImageStored': case 'ImageTagged': case 'ImageRemoved': case 'LayerStored':
      return evolveFiles(tables, event, at);
    case 'HealthChecked': return evolveHealth(tables, event, at);
    case 'NetworkCreated': case 'NetworkRemoved': case 'AddressAssigned': case 'AddressReleased':
    case 'Address6Assigned': case 'Address6Released': case 'DefaultPoolPassed':
      return evolveNetwork(tables, event);
    case 'EndpointConfigured': case 'EndpointForgotten': case 'EndpointJoined': case 'EndpointLeft':
    case 'GatewayChosen': case 'EndpointRenamed': case 'FileWritten':
      return evolveAttachment(tables, event);
    case 'HostPortTaken': case 'HostPortReleased': case 'PortsPublished': case 'PortsWithdrawn':
      if (event.type === 'PortsWithdrawn') keepFormerEndpoint(tables, event.endpoint);
      return evolvePublished(tables, event);
    case 'ExecCreated': case 'ExecStarted': case 'ExecEnded': case 'ExecForgotten': case 'OutputWritten':
    case 'LogTrimmed':
      return evolveExec(tables, event, at);
    default:
      return evolveContainer(tables, event);
  }
}

function happened({ kind, action, actor, attributes, scope }: Notice, at: SimTime): NoticeRow {
  return { at, kind, action, actor, attributes, scope };
}

function remember(tables: EngineTables, notice: NoticeRow): void {
  tables.notices.push(notice);
  tables.noticeCount++;
  if (tables.notices.length > NOTICES_KEPT) tables.notices.shift();
}

function evolveNetwork(tables: EngineTables, event: NetworkEvent): void {
  switch (event.type) {
    case 'NetworkCreated': {
      const { type: _, ipam, options, labels, ...rest } = event;
      const kept = ipam as unknown as NetworkIpam;
      tables.networks.set(event.id, { ...rest, ipam: kept, options: options as TextTable, labels: labels as TextTable,
        addresses: new NumberMap(), free: kept.pools.map(freeRunsOf), addresses6: new Map(),
        free6: (kept.pools6 ?? NOTHING).map(freeRunsOf6), ownAddress: 0 });
      // 20.10 goes on after the last pool given, even once that one is free again.
      if (kept.defaultPool >= 0) tables.nextDefaultPool = kept.defaultPool + 1;
      return;
    }
    case 'NetworkRemoved':
      tables.networks.delete(event.id);
      Endpoint.forget(event.id);
      return;
    case 'AddressAssigned': {
      const network = tables.networks.get(event.network);
      if (network === undefined) return;
      network.addresses.set(event.address, event.owner);
      for (const runs of network.free) takeFrom(runs, event.address);
      if (network.driver === 'overlay' && event.owner === ownEndpointName(network)) network.ownAddress = event.address;
      return;
    }
    case 'AddressReleased': {
      const network = tables.networks.get(event.network);
      if (network === undefined || !network.addresses.delete(event.address)) return;
      network.ipam.pools.forEach((pool, place) => giveBackTo(network.free[place]!, pool, event.address));
      if (network.ownAddress === event.address) network.ownAddress = 0;
      return;
    }
    case 'Address6Assigned': {
      const network = tables.networks.get(event.network);
      if (network === undefined) return;
      network.addresses6.set(event.address, event.owner);
      network.free6.forEach((runs, place) => takeFrom6(runs, network.ipam.pools6![place]!, event.address));
      return;
    }
    case 'Address6Released': {
      const network = tables.networks.get(event.network);
      if (network === undefined || !network.addresses6.delete(event.address)) return;
      network.free6.forEach((runs, place) => giveBackTo6(runs, network.ipam.pools6![place]!, event.address));
      return;
    }
    case 'DefaultPoolPassed':
      tables.nextDefaultPool = event.place + 1;
      return;
    default:
      return unreachable(event);
  }
}

function evolveContainer(tables: EngineTables, event: ContainerEvent): void {
  if (event.type === 'ContainerCreated') {
    const spec = completeSpec(event.spec);
    const row = new Container(event.id, event.name, spec, event.createdAt);
    tables.containers.set(event.id, row);
    tables.containersByName.set(event.name, row);
    if (spec.host.links.length > 0) tables.linkingContainers.add(event.id);
    return;
  }
  const row = tables.containers.get('container' in event ? event.container : event.id);
  if (row === undefined) return;
  switch (event.type) {
    case 'ContainerRenamed':
      forgetName(tables, row);
      row.name = event.name;
      tables.containersByName.set(event.name, row);
      return;
    case 'ContainerUpdated':
      row.spec = event.spec as unknown as ContainerSpec;
      return;
    case 'ContainerRemoved': return removeContainer(tables, row);
    case 'SandboxCreated':
      leaveNetns(tables, row);
      row.netns = event.netns;
      row.sharesNetns = event.shared;
      if (event.shared) tables.netnsGuests.set(event.netns, (tables.netnsGuests.get(event.netns) ?? 0) + 1);
      row.interfaces = 0;
      row.binding = [...row.attachments.values()].some(({ task }) => task !== undefined) ? 'waiting' : 'open';
      return;
    case 'ServiceBindingChanged':
      row.binding = event.binding as ServiceBinding;
      return;
    case 'SandboxRemoved':
      forgetTrees(tables, row, false);
      leaveNetns(tables, row);
      row.gatewayNetwork = '';
      row.gateway = 0;
      row.gateway6 = IPV6_UNSPECIFIED;
      if (row.status === 'exited') row.rest();
      return;
    case 'ContainerStarted': return started(tables, row, event);
    case 'ContainerDied':
      stopHealth(row);
      died(row, event);
      return;
    case 'ContainerMemoryExhausted':
      row.outOfMemory = true;
      return;
    case 'ContainerPaused':
      stopHealth(row);
      row.status = 'paused';
      return;
    case 'ContainerUnpaused':
      row.status = 'running';
      return;
    default:
      return unreachable(event);
  }
}

function removeContainer(tables: EngineTables, row: ContainerRow): void {
  const { id } = row;
  tables.containers.delete(id);
  forgetName(tables, row);
  forgetTrees(tables, row, true);
  tables.linkingContainers.delete(id);
  forgetFormerEndpoints(tables, row);
  leaveNetns(tables, row);
  for (const exec of tables.execs.values()) if (exec.container === id) tables.execs.delete(exec.id);
  ContainerNotice.outlive(tables.notices, id);
}

/** What versions recorded that knew no mounts and no health checks is folded as well. */
function completeSpec(recorded: Json): ContainerSpec {
  const spec = recorded as unknown as ContainerSpec;
  return 'mounts' in spec && 'healthcheck' in spec ? spec
    : { mounts: [], healthcheck: null, ...spec as object } as unknown as ContainerSpec;
}

function forgetName(tables: EngineTables, row: ContainerRow): void {
  if (tables.containersByName.get(row.name) === row) tables.containersByName.delete(row.name);
}

function leaveNetns({ netnsGuests }: EngineTables, row: ContainerRow): void {
  if (row.netns !== '' && row.sharesNetns) {
    const left = netnsGuests.get(row.netns)! - 1;
    if (left > 0) netnsGuests.set(row.netns, left);
    else netnsGuests.delete(row.netns);
    row.sharesNetns = false;
  }
  row.netns = '';
}

function started(tables: EngineTables, row: ContainerRow, event: Extract<EngineEvent, { type: 'ContainerStarted' }>):
  void {
  if (row.status !== 'restarting') row.restartCount = 0;
  tables.formerEndpoints.delete(row.id);
  row.status = 'running';
  row.pid = event.pid;
  row.startedAt = event.startedAt;
  row.exitCode = 0;
  row.error = '';
  row.outOfMemory = false;
  if (event.pid > tables.lastPid) tables.lastPid = event.pid;
  startHealth(row);
  row.rest();
}

function died(row: ContainerRow, event: Extract<EngineEvent, { type: 'ContainerDied' }>): void {
  // A start that failed leaves a container as it was, with the reason.
  if (row.pid !== 0) {
    row.diedAt = event.diedAt;
    row.outputEnds = row.outputEnds.concat({ rows: row.output.length, at: event.diedAt });
  }
  if (event.restarting) {
    row.status = 'restarting';
    row.restartCount++;
    row.lastExit = { exitCode: event.exitCode, ranNs: event.diedAt - (row.startedAt ?? event.diedAt) };
  } else if (row.status !== 'created') row.status = 'exited';
  row.pid = 0;
  row.exitCode = event.exitCode;
  row.error = event.error;
}

function evolveAttachment(tables: EngineTables, event: AttachmentEvent): void {
  if (event.type === 'EndpointLeft') {
    keepFormerEndpoint(tables, event.id);
    const owner = tables.containers.get(event.container);
    if (owner !== undefined) owner.endpoints = owner.endpoints.filter((endpoint) => endpoint.id !== event.id);
    tables.endpoints.delete(event.id);
    return;
  }
  if (event.type === 'EndpointRenamed') {
    const endpoint = tables.endpoints.get(event.id);
    if (endpoint !== undefined) endpoint.names = event.names;
    return;
  }
  const row = tables.containers.get(event.container);
  if (row === undefined) return;
  switch (event.type) {
    case 'EndpointConfigured':
      row.attachments = withEntry(row.attachments, event.network, event.config as unknown as EndpointConfig);
      return;
    case 'EndpointForgotten':
      row.attachments = withoutEntry(row.attachments, event.network);
      return;
    case 'EndpointJoined': {
      const endpoint = new Endpoint(event);
      tables.endpoints.set(event.id, endpoint);
      row.endpoints = row.endpoints.concat(endpoint);
      row.interfaces++;
      return;
    }
    case 'GatewayChosen':
      row.gatewayNetwork = event.network;
      row.gateway = event.gateway;
      row.gateway6 = event.gateway6;
      return;
    case 'FileWritten':
      row.files = withFile(row.files, event.path, event.content);
      return;
    default:
      return unreachable(event);
  }
}

function evolveExec(tables: EngineTables, event: ExecEvent, at: SimTime): void {
  if (event.type === 'ExecCreated') {
    tables.execs.set(event.id, { id: event.id, container: event.container, spec: event.spec as unknown as ExecSpec,
      status: 'created', pid: 0, exitCode: 0, output: NOTHING });
    return;
  }
  if (event.type === 'OutputWritten') {
    const owner = event.exec === '' ? tables.containers.get(event.container) : tables.execs.get(event.exec);
    const stream: OutputRow['stream'] = event.stream === 'stderr' ? 'stderr' : 'stdout';
    if (owner !== undefined) keepOutput(owner, { at, stream, text: event.text });
    return;
  }
  if (event.type === 'LogTrimmed') return dropPieces(tables.containers.get(event.container)!, event.pieces);
  const row = tables.execs.get(event.id);
  if (row === undefined) return;
  if (event.type === 'ExecForgotten') {
    tables.execs.delete(event.id);
    return;
  }
  if (event.type === 'ExecStarted') {
    row.status = 'running';
    row.pid = event.pid;
    if (event.pid > tables.lastPid) tables.lastPid = event.pid;
  } else {
    row.status = 'ended';
    row.exitCode = event.exitCode;
  }
}

/** Each by its path: a map of three entries takes four times as much. */
function withFile(files: KeptFiles, path: string, content: string): KeptFiles {
  const textOf = (other: string): string | undefined => (path === other ? content : files[other]);
  return { '/etc/hosts': textOf('/etc/hosts'), '/etc/resolv.conf': textOf('/etc/resolv.conf'),
    '/etc/hostname': textOf('/etc/hostname') };
}

