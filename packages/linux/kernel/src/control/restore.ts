// Makes a kernel work on tables that another kernel has written, for a copy of a lab that is probed.
// The state of connections and timers is in no table, so the rows that depend on it are removed.

import type { Stack } from '../contract.js';
import { BridgeDevice } from '../device/bridge.js';
import type { NetDevice } from '../device/device.js';
import { DummyDevice } from '../device/dummy.js';
import { IfbDevice } from '../device/ifb.js';
import { IpvlanDevice } from '../device/ipvlan.js';
import { MacvlanDevice } from '../device/macvlan.js';
import { NicDevice } from '../device/nic.js';
import { TunDevice } from '../device/tun.js';
import { VlanDevice } from '../device/vlan.js';
import { VxlanPort } from '../device/vxlan-port.js';
import { VxlanDevice } from '../device/vxlan.js';
import type { FlowRow } from '../filter/tables.js';
import type { BalancedConnectionRow } from '../ipvs/tables.js';
import type { Kernel } from '../kernel.js';
import { DeviceQueue } from '../qdisc/queue.js';
import type { ListeningSocket } from '../sockets.js';
import type { LinkRow, NeighbourRow, SocketRow } from '../tables.js';
import { WireguardDevice } from '../wireguard/device.js';

/** The settings of devices that no row holds. */
export interface DeviceSettings {
  readonly bitsPerSecond: number;
  isEncrypted(tunnel: LinkRow): boolean;
  /** Whether a tunnel that does not learn checks the sources of frames all the same. */
  checksSources?(tunnel: LinkRow): boolean;
}

/** The rows of connections that {@link restoreKernel} has removed. The maps are by namespace. */
export interface FormerConnections {
  readonly sockets: readonly SocketRow[];
  readonly flows: ReadonlyMap<string, readonly FlowRow[]>;
  readonly balanced: ReadonlyMap<string, readonly BalancedConnectionRow[]>;
}

const BACKLOG = 128;

/** Returns the rows of the sockets that were listening, for {@link reopen}. */
export function restoreKernel(kernel: Kernel, settings: DeviceSettings): SocketRow[] {
  const { tables } = kernel;
  const listening = [...tables.sockets.values()].filter(isListening);
  kernel.formerConnections = connectionsOf(kernel);
  forgetConnections(kernel);
  const links = [...tables.links.values()];
  for (const link of links) forgetTimers(kernel, link);
  const lastIndex = links.reduce((most, { kind, index }) => (kind === 'loopback' ? most : Math.max(most, index)), 0);
  while (kernel.takeIndex() < lastIndex);
  const lastLoopback = links.reduce((most, { kind, index }) => (kind === 'loopback' ? Math.max(most, index) : most), 0);
  while (kernel.takeLoopbackIndex() < lastLoopback);
  // A port's device looks for that of its bridge.
  for (const link of links) if (link.kind === 'bridge') startDevice(kernel, link, settings);
  for (const link of links) startDevice(kernel, link, settings);
  for (const link of links) {
    const bridge = kernel.devices.get(link.master);
    if (bridge instanceof BridgeDevice) bridge.addPort(link, kernel.devices.get(link.index));
  }
  for (const netns of tables.filters.keys()) kernel.stack(netns)?.rulesChanged();
  for (const [netns, { services }] of tables.balancers) if (services.size > 0) kernel.stack(netns)?.balancer.activate();
  for (const { qdiscs } of tables.netns.values()) {
    for (const index of new Set(qdiscs.map(({ link }) => link))) {
      const device = kernel.device(index)!;
      device.queue = new DeviceQueue(kernel, device);
      device.queue.follow(qdiscs.filter(({ link }) => link === index));
    }
  }
  return listening;
}

export function connectionsOf({ tables }: Pick<Kernel, 'tables'>): FormerConnections {
  return {
    sockets: [...tables.sockets.values()],
    flows: new Map([...tables.filters].map(([netns, { flows }]) => [netns, [...flows.values()]])),
    balanced: new Map([...tables.balancers].map(([netns, { connections }]) => [netns, [...connections.values()]])),
  };
}

/** Tracks the selected ones of the flows again that {@link restoreKernel} has removed, with their translations. */
export function restoreFlows(kernel: Kernel, selects: (flow: FlowRow) => boolean): void {
  for (const [netns, rows] of kernel.formerConnections?.flows ?? []) {
    const flows = kernel.stack(netns)?.filter?.flows;
    for (const { original, reply, state, replied } of rows.filter(selects)) {
      if (flows?.confirm({ original, reply, state, connection: undefined }) && replied)
        flows.seen(flows.find(reply)!, 0);
    }
  }
}

export const isListening = ({ protocol, state }: SocketRow): boolean => protocol === 'udp' || state === 'LISTEN';

/** Opens a socket like that of the row; undefined if its port is taken. */
export function reopen(kernel: Kernel, row: Omit<SocketRow, 'socket'>): ListeningSocket | undefined {
  const sockets = kernel.sockets(row.netns);
  const socket = row.protocol === 'tcp' ? sockets.tcpListener() : sockets.udp();
  // A socket outlives the address that it is bound to.
  Object.assign(socket, { v6only: row.v6only === true, freeBind: true });
  // Listeners that overlap in the tables have shared their port.
  if ('listen' in socket) socket.reuse = { address: true, port: true };
  const refusal = socket.bind(row.address, row.port) ?? ('listen' in socket ? socket.listen(BACKLOG) : undefined);
  if (refusal === undefined) return socket;
  socket.close();
  return undefined;
}

function forgetConnections({ tables, port }: Kernel): void {
  for (const socket of [...tables.sockets.keys()]) port.emit({ type: 'SocketClosed', socket });
  for (const [netns, { flows }] of tables.filters) {
    for (const flow of [...flows.keys()]) port.emit({ type: 'FlowExpired', netns, flow });
  }
  for (const [netns, { connections }] of tables.balancers) {
    for (const connection of [...connections.keys()]) {
      port.emit({ type: 'BalancedConnectionExpired', netns, connection });
    }
  }
}

/** A neighbour keeps its MAC, right or wrong, and is verified after its next use. Bridges learn anew. */
function forgetTimers({ port }: Kernel, { index: link, base, neighbours, neighbours6 }: LinkRow): void {
  for (const mac of [...base.fdb.keys()]) port.emit({ type: 'FdbAged', bridge: link, mac });
  for (const { address, mac, state } of [...neighbours.values()].filter(hasTimer)) {
    port.emit({ type: 'NeighbourChanged', link, address, mac, state: state === 'INCOMPLETE' ? 'FAILED' : 'STALE' });
  }
  for (const { address, mac, state, router = false } of [...neighbours6.values()].filter(hasTimer)) {
    const atRest = state === 'INCOMPLETE' ? 'FAILED' : 'STALE';
    port.emit({ type: 'Neighbour6Changed', link, address, mac, state: atRest, router });
  }
}

const hasTimer = ({ state }: Pick<NeighbourRow, 'state'>): boolean => !['STALE', 'FAILED', 'PERMANENT'].includes(state);

/** Loopbacks and veths get their devices when a frame needs them. */
function startDevice(kernel: Kernel, row: LinkRow, settings: DeviceSettings): void {
  if (kernel.devices.has(row.index) || row.kind === 'loopback' || row.kind === 'veth') return;
  const device = deviceFor(kernel, row, kernel.stack(row.netns)!, settings);
  kernel.devices.set(row.index, device);
  if (row.up) device.open();
}

function deviceFor(kernel: Kernel, row: LinkRow, stack: Stack, settings: DeviceSettings): NetDevice {
  const parent = (): NetDevice => {
    startDevice(kernel, kernel.link(row.base.parent)!, settings);
    return kernel.device(row.base.parent)!;
  };
  switch (row.kind) {
    case 'bridge':
      return new BridgeDevice(kernel, row, stack);
    case 'nic':
      return new NicDevice(kernel, row, stack, settings.bitsPerSecond);
    case 'tun':
      return new TunDevice(kernel, row, stack);
    case 'macvlan':
      return new MacvlanDevice(kernel, row, stack, parent());
    case 'ipvlan':
      return new IpvlanDevice(kernel, row, stack, parent());
    case 'vlan':
      return new VlanDevice(kernel, row, stack, parent(), row.base.vlan);
    case 'vxlan': {
      // Docker and its plugins let a tunnel answer ARP requests where it is the port of a bridge.
      const { proxy = row.master !== 0, learns } = row.base.vxlan ?? {};
      return new VxlanDevice(
        kernel,
        row,
        stack,
        tunnelPortOf(kernel, row),
        proxy,
        settings.isEncrypted(row),
        learns,
        learns || settings.checksSources?.(row),
      );
    }
    case 'wireguard':
      return new WireguardDevice(kernel, row, stack);
    case 'ifb':
      return new IfbDevice(kernel, row, stack);
    default:
      return new DummyDevice(kernel, row, stack);
  }
}

/** A tunnel's socket lives in the namespace that its row names, or else in the one that has its local address. */
function tunnelPortOf(kernel: Kernel, { netns: own, base: { local, port, vxlan } }: LinkRow): VxlanPort {
  const holder = [...kernel.tables.links.values()].find(({ addresses }) =>
    addresses.some(({ address }) => address === local),
  );
  const netns = vxlan && kernel.tables.netns.has(vxlan.underlayNetns) ? vxlan.underlayNetns : (holder?.netns ?? own);
  const place = `${netns}:${port}`;
  const tunnel = kernel.vxlanPorts.get(place) ?? new VxlanPort(kernel, netns, kernel.stack(netns)!, port);
  kernel.vxlanPorts.set(place, tunnel);
  return tunnel;
}
