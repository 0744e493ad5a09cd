// The name server inside each container on a user-defined network: 127.0.0.11, answered from the engine's tables,
// everything else asked of the container's or the host's name servers, mostly from the container's namespace. As
// Docker's it listens on free ports, and port 53 is redirected there: a container may have its own server.
// It is put up when somebody is there who could ask: most containers of a large lab sleep, and two sockets would keep
// them awake.

import { type Engine, type Forwarding, hasWayOut } from '@netreel/engine';
import type { Kernel, SocketFactory } from '@netreel/kernel';
import { EmbeddedDns } from '@netreel/programs';
import { type MachinePort, TextMap, assert } from '@netreel/sim';
import { type Address, DNS_PORT, isLoopbackIpv4 } from '@netreel/wire';
import type { NameFaults } from '../fault/names.js';
import { HOST_NETNS } from './bridge.js';

/** 127.0.0.11 */
export const EMBEDDED_DNS = 0x7f00000b;

export class NameServers {
  /** Hears of each answer to a container. */
  onAnswered: ((netns: string, name: string, type: string, hasRecords: boolean) => void) | undefined = undefined;
  private readonly servers = new Map<string, EmbeddedDns>();
  /** By their namespace, which sleeps. */
  private readonly awaited = new TextMap<string>();
  /** What was decided when a container's server started: later changes of the host's resolv.conf do not count. */
  private readonly forwardings = new TextMap<Forwarding>();
  /** Most containers have the same as the one before. */
  private lastForwarding: Forwarding | undefined = undefined;
  /** Containers whose server died with the daemon. */
  private readonly orphans = new Set<string>();

  constructor(private readonly kernel: Kernel, private readonly machine: MachinePort, private readonly engine: Engine,
    private readonly faults: NameFaults) {
    kernel.onAwake = (netns) => {
      const container = this.awaited.get(netns);
      if (container !== undefined && this.awaited.delete(netns)) this.open(container, netns);
    };
  }

  /** The container has its first endpoint on a user-defined network; later ones change nothing. */
  opened(container: string, netns: string): void {
    if (this.servers.has(container) || this.awaited.has(netns)) return;
    if (!this.forwardings.has(container)) {
      const forwarding = this.engine.forwarding(container);
      if (JSON.stringify(forwarding) !== JSON.stringify(this.lastForwarding)) this.lastForwarding = forwarding;
      this.forwardings.set(container, this.lastForwarding!);
    }
    if (this.kernel.isAwake(netns)) this.open(container, netns);
    else this.awaited.set(netns, container);
  }

  /** Serves a namespace in tables that another engine has written. */
  reopen(wanted: string): void {
    const { networks, containers } = this.engine.tables;
    for (const { id, netns, endpoints } of containers.values()) {
      if (netns !== wanted) continue;
      const hasNames = endpoints.some(({ network, names }) => names.length > 0
        && networks.get(network)?.name !== 'bridge');
      if (hasNames) this.opened(id, netns);
    }
  }

  private open(container: string, netns: string): void {
    const sockets = this.kernel.sockets(netns);
    const socket = sockets.udp();
    const listener = sockets.tcpListener();
    const refused = socket.bind(EMBEDDED_DNS, 0) ?? listener.bind(EMBEDDED_DNS, 0);
    assert(refused === undefined, `the embedded name server of ${container} found no port: ${refused}`);
    socket.redirect(DNS_PORT);
    listener.redirect(DNS_PORT);
    const { machine, engine } = this;
    const { has } = engine.port.profile();
    const { servers, fromHost, keepsBareNames } = this.forwardings.get(container)!;
    // What answers at the host's loopback is there for the host alone.
    const asking = (server: Address): SocketFactory => {
      const isNear = typeof server === 'number' ? isLoopbackIpv4(server) : server === '::1';
      return isNear || fromHost.includes(server) ? this.kernel.sockets(HOST_NETNS) : sockets;
    };
    this.servers.set(container, new EmbeddedDns({
      socket, listener,
      names: {
        resolve: (name, type) => this.faults.resolve(container, name, type === 'AAAA'),
        reverse: (address) => this.engine.reverse(container, address),
        keepsBareNames,
      },
      get upstreams() {
        const mayAskAll = fromHost.length === 0 || hasWayOut(engine.tables, container);
        return mayAskAll ? servers : servers.filter((server) => !fromHost.includes(server));
      },
      alwaysAnswers: has('dns-servfail'), takesFirstAnswer: has('dns-first-answer'),
      openUpstream: (server) => asking(server).udp(),
      openUpstreamStream: (server) => asking(server).tcp(),
      now: () => machine.now(),
      schedule: (at, handler, argument) => machine.schedule(at, handler, argument),
      cancel: (ticket) => machine.cancel(ticket),
      random: machine.random(`dns/${container}`),
      trouble: (name) => this.faults.troubleOf(container, name),
      answered: (name, type, hasRecords) => this.onAnswered?.(netns, name, type, hasRecords),
    }));
  }

  /** With the engine that runs them: nobody listens any more where containers ask. */
  die(): void {
    for (const { id, netns } of this.engine.tables.containers.values()) {
      if (this.servers.has(id) || this.awaited.get(netns) === id) this.orphans.add(id);
    }
    for (const server of this.servers.values()) server.close();
    this.servers.clear();
    this.awaited.clear();
  }

  /** With live restore, the next daemon serves the containers that kept running. */
  restore(): void {
    for (const container of this.orphans) this.opened(container, this.engine.tables.containers.get(container)!.netns);
    this.orphans.clear();
  }

  closed(container: string, netns: string): void {
    this.orphans.delete(container);
    this.forwardings.delete(container);
    this.servers.get(container)?.close();
    this.servers.delete(container);
    if (this.awaited.get(netns) === container) this.awaited.delete(netns);
  }
}
