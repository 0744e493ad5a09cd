// Watches the kernel of a host or router for anything that could drop, delay or divert a packet between two nodes.

import type { KernelEvent, KernelTables, LinkRow, RouteRow } from '@netreel/kernel';
import type { Machine } from '@netreel/sim';
import { inSubnet } from '@netreel/wire';
import { HOST_NETNS } from './drivers/bridge.js';

/** The changes of a namespace that may put up an obstacle, or take the last one away. */
const NETNS_CHANGES: ReadonlySet<KernelEvent['type']> = new Set([
  'RuleAppended',
  'RuleInserted',
  'RuleDeleted',
  'PolicySet',
  'NftTableSet',
  'NftChainsRewritten',
  'QdiscAdded',
  'QdiscDeleted',
  'PolicyRouteAdded',
  'PolicyRouteDeleted',
  'RoutingRuleAdded',
  'RoutingRuleDeleted',
  'ForwardingSet',
]);
/** The same for a NIC. */
const NIC_CHANGES: ReadonlySet<KernelEvent['type']> = new Set([
  'LinkUp',
  'LinkDown',
  'CarrierGained',
  'CarrierLost',
  'AddressAdded',
  'AddressDeleted',
  'LinkMtuSet',
  'LinkMacSet',
  'LinkEnslaved',
  'LinkReleased',
  'LinkMoved',
  'NeighbourDeleted',
]);

export class Obstacles {
  private readonly nics: readonly LinkRow[];
  private readonly isRouter: boolean;
  private readonly nicsAtBoot: string;
  private readonly routesAtBoot: string;
  private hasOtherNics = false;
  private hasOtherRoutes = false;

  /** The kernel has just booted. */
  constructor(
    private readonly machine: Machine,
    private readonly tables: KernelTables,
  ) {
    this.isRouter = machine.lab.nodes[machine.index]!.kind === 'router';
    this.nics = [...tables.links.values()].filter(({ kind }) => kind === 'nic');
    this.nicsAtBoot = this.describeNics();
    this.routesAtBoot = this.describeRoutes();
  }

  get arePresent(): boolean {
    const { qdiscs, policy, forwarding } = this.tables.netns.get(HOST_NETNS)!;
    const filter = this.tables.filters.get(HOST_NETNS);
    const hooks = this.isRouter ? ['FORWARD'] : ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'];
    return (
      this.hasOtherNics
      || this.hasOtherRoutes
      || (this.isRouter && !forwarding)
      || (filter?.typedRules[4] ?? 0) > 0
      || (filter?.nftables?.size ?? 0) > 0
      || [...(filter?.tables.values() ?? [])].some((chains) =>
        hooks.some((hook) => chains.get(hook)?.policy === 'DROP'),
      )
      || qdiscs.some(({ link }) => this.nics.some(({ index }) => index === link))
      || policy.routes.length > 0
      || policy.rules.some(({ action }) => action !== 'lookup')
    );
  }

  /** Whether {@link arePresent} may have changed. */
  note(event: KernelEvent): boolean {
    if (event.type === 'RouteAdded' || event.type === 'RouteDeleted') {
      if (event.netns !== HOST_NETNS || !this.leadsToNode(event)) return false;
    } else if (NIC_CHANGES.has(event.type) || (event.type === 'NeighbourChanged' && event.state === 'PERMANENT')) {
      if (!this.nics.some(({ index }) => index === (event as { link: number }).link)) return false;
      this.hasOtherNics = this.describeNics() !== this.nicsAtBoot;
      if (event.type === 'NeighbourDeleted') return true;
    } else {
      return NETNS_CHANGES.has(event.type) && (event as { netns?: string }).netns === HOST_NETNS;
    }
    this.hasOtherRoutes = this.describeRoutes() !== this.routesAtBoot;
    return true;
  }

  private describeNics(): string {
    return JSON.stringify(
      this.nics.map(({ netns, up, carrier, mtu, mac, master, addresses, neighbours }) => [
        [netns, up, carrier, mtu, mac, master, addresses],
        [...neighbours.values()].some(({ state }) => state === 'PERMANENT'),
      ]),
    );
  }

  private describeRoutes(): string {
    const { routes } = this.tables.netns.get(HOST_NETNS)!;
    return JSON.stringify(routes.filter((route) => this.leadsToNode(route)));
  }

  private leadsToNode({ destination, prefix }: Pick<RouteRow, 'destination' | 'prefix'>): boolean {
    const isCovered = ({ address }: { readonly address: number }): boolean => inSubnet(address, destination, prefix);
    return this.machine.lab.nodes.some((node) => isCovered(node) || node.interfaces?.some(isCovered));
  }
}
