// The network plugins of one host. As with sockets that systemd holds, an agent runs from the first call to it on,
// unless somebody stopped it. One that crashes is down until somebody starts it again: the engine finds nobody at its
// socket, and everything else on the host goes on.

import type { EngineEvent, NetworkPlugin, NetworkRow, RemoteEndpoint } from '@netreel/engine';
import type { Kernel, KernelEvent } from '@netreel/kernel';
import type { PluginAgentHost, PluginMessage, PluginTables } from '@netreel/network-plugins';
import { contained } from '@netreel/sim';
import type { BridgeDriver } from '../drivers/bridge.js';
import { made } from '../drivers/links.js';
import type { NetworkAgent, PluggedEndpoint } from './agent.js';
import { CILIUM_TUNNEL, Cilium } from './cilium.js';
import { Flannel } from './flannel.js';
import { SharedSubnet } from './shared-subnet.js';
import { WEAVE_TUNNEL, Weave } from './weave.js';

type Joined = Extract<EngineEvent, { type: 'EndpointJoined' }>;

export class Plugins {
  /** By the name of their driver. */
  private readonly agents: ReadonlyMap<string, NetworkAgent>;
  private readonly stopped = new Set<NetworkAgent>();
  private readonly networks = new Map<string, NetworkAgent>();
  private readonly endpoints = new Map<string, { readonly agent: NetworkAgent; readonly endpoint: PluggedEndpoint }>();

  constructor(port: PluginAgentHost, tables: PluginTables, private readonly kernel: Kernel, bridges: BridgeDriver) {
    const vtep = port.nodes[port.node]!.address;
    this.agents = new Map<string, NetworkAgent>([
      ['cilium', new Cilium(port, tables, new SharedSubnet(kernel, bridges, vtep, CILIUM_TUNNEL))],
      ['flannel', new Flannel(port, tables, kernel, bridges)],
      ['weave', new Weave(port, tables, new SharedSubnet(kernel, bridges, vtep, WEAVE_TUNNEL))],
    ]);
  }

  /** The driver of that name, as the engine finds it at its socket. */
  find(driver: string): NetworkPlugin | undefined {
    const agent = this.agents.get(driver);
    if (agent !== undefined && !agent.isActive && !this.stopped.has(agent)) {
      this.call(agent, 'start', () => agent.start(this.endpointsOf(agent)));
    }
    return agent;
  }

  /** Calls an agent. Whatever it throws ends the agent alone; whether it did not. */
  private call(agent: NetworkAgent, name: string, action: () => void): boolean {
    if (contained(`plugin ${agent.service}: ${name}`, action)) return true;
    this.stopped.add(agent);
    contained(`plugin ${agent.service}: stop`, () => agent.stop());
    return false;
  }

  networkCreated(network: NetworkRow): void {
    this.find(network.driver);
    const agent = this.agents.get(network.driver)!;
    this.networks.set(network.id, agent);
    this.call(agent, 'CreateNetwork', () => agent.createNetwork(network));
  }

  /** Lets agents answer for the names in tables that other agents have written. They do not run. */
  restore(networks: Iterable<NetworkRow>): void {
    for (const { id, driver } of networks) {
      const agent = this.agents.get(driver);
      if (agent !== undefined) this.networks.set(id, agent);
    }
  }

  networkRemoved(id: string): void {
    const agent = this.networks.get(id);
    if (agent !== undefined) this.call(agent, 'DeleteNetwork', () => agent.deleteNetwork());
    this.networks.delete(id);
  }

  /** The index of the interface in the container `name`. */
  join(netns: string, network: NetworkRow, joined: Joined, name: string): number {
    const agent = this.agents.get(network.driver)!;
    const endpoint = { ...joined, name };
    this.endpoints.set(joined.id, { agent, endpoint });
    let inner: number | undefined;
    this.call(agent, 'Join', () => { inner = agent.join(netns, endpoint); });
    // Something has to be there until the engine has taken the endpoint back.
    return inner ?? this.kernel.linkByName(netns, endpoint.interface)?.index
      ?? made(this.kernel.addDummy({ netns, name: endpoint.interface })).index;
  }

  leave(id: string, inner: number): void {
    const { agent, endpoint } = this.endpoints.get(id)!;
    this.endpoints.delete(id);
    if (!this.call(agent, 'Leave', () => agent.leave(endpoint, inner))) this.kernel.deleteLink(inner);
  }

  names(network: string): readonly RemoteEndpoint[] {
    const agent = this.networks.get(network);
    let names: readonly RemoteEndpoint[] = [];
    if (agent?.names !== undefined) this.call(agent, 'names', () => { names = agent.names!(); });
    return names;
  }

  hear(source: number, message: PluginMessage): void {
    for (const agent of this.agents.values()) {
      let isHeard = false;
      this.call(agent, 'message', () => { isHeard = agent.hear(source, message); });
      if (isHeard) return;
    }
  }

  faultsChanged(): void {
    for (const agent of this.agents.values()) this.call(agent, 'network state', () => agent.faultsChanged());
  }

  /** The kernel changed something. */
  note(event: KernelEvent): void {
    if (event.type !== 'LinkMacSet') return;
    for (const agent of this.agents.values()) this.call(agent, 'MAC changed', () => agent.macChanged?.(event.link));
  }

  // --- as services of the machine ---

  isActive(service: string): boolean | undefined {
    return this.called(service)?.isActive;
  }

  start(service: string): void {
    const agent = this.called(service)!;
    this.stopped.delete(agent);
    this.call(agent, 'start', () => agent.start(this.endpointsOf(agent)));
  }

  stop(service: string): void {
    const agent = this.called(service)!;
    this.stopped.add(agent);
    this.call(agent, 'stop', () => agent.stop());
  }

  command(service: string, words: readonly string[]): string | undefined {
    const agent = this.called(service);
    let text: string | undefined;
    if (agent !== undefined) this.call(agent, 'command', () => { text = agent.command?.(words); });
    // One that is reset runs no more.
    if (agent !== undefined && words[0] === 'reset' && text !== undefined) this.stopped.add(agent);
    return text;
  }

  private called(service: string): NetworkAgent | undefined {
    return [...this.agents.values()].find((agent) => agent.service === service);
  }

  private endpointsOf(agent: NetworkAgent): PluggedEndpoint[] {
    return [...this.endpoints.values()].filter((one) => one.agent === agent).map(({ endpoint }) => endpoint);
  }
}
