// Who stands behind a network namespace or an address.

import type { Machine } from '@netreel/sim';
import { type Address, formatAddress } from '@netreel/wire';
import type { ContainerRow } from '@netreel/engine';
import { HOST_NETNS } from '../drivers/bridge.js';
import { TASK_NAME_LABEL, serviceNamesOf } from '../fault/named.js';
import type { Party } from './call.js';

/** Those of one node. Containers in the host's network count as the host. */
export class Parties {
  private readonly own: Party;
  private readonly byNetns = new Map<string, Party>();
  /** By namespace, and by a name or an address with its port: whom a connection has last reached there. */
  private readonly known = new Map<string, Party>();
  /** By namespace and address: the name that has last given it. */
  private readonly names = new Map<string, string>();

  constructor(
    private readonly machine: Machine,
    private readonly containers: () => Iterable<ContainerRow>,
    /** Those of all nodes. */
    private readonly all: ReadonlyMap<number, Parties>,
  ) {
    this.own = { name: machine.name, node: machine.name };
  }

  inside(netns: string): Party {
    if (netns === HOST_NETNS) return this.own;
    const known = this.byNetns.get(netns);
    if (known !== undefined) return known;
    const container = Iterator.from(this.containers()).find((row) => row.netns === netns);
    if (container === undefined) return this.own;
    return this.byNetns.getOrInsert(netns, this.partyOf(container));
  }

  /** Whom a caller in this namespace has meant by an address, if the connection has reached nobody. */
  behind(netns: string, address: Address, port: number): Party {
    const { nodes, outside } = this.machine.lab;
    const name = this.names.get(`${netns} ${address}`);
    const owner = [...nodes, ...(outside?.services ?? [])].find((each) => each.address === address);
    return (
      this.known.get(`${netns} ${address} ${port}`)
      ?? (owner && { name: owner.name })
      ?? this.onSharedNetwork(netns, (row, id) =>
        row.endpoints.some((each) => each.network === id && (each.address === address || each.address6 === address)),
      )
      ?? this.named(netns, name ?? formatAddress(address))
    );
  }

  /** The same for a name. */
  named(netns: string, name: string): Party {
    const hasAlias = ({ attachments }: ContainerRow, id: string): boolean =>
      attachments.values().some(({ networkId, aliases }) => networkId === id && aliases.includes(name));
    return (
      this.known.get(`${netns} ${name}`)
      ?? this.onSharedNetwork(netns, hasAlias) ?? { name: name.replace(/^tasks\./, '') }
    );
  }

  reached(netns: string, address: Address, port: number, server: Party): void {
    const meant = meantBy(server);
    const name = this.names.get(`${netns} ${address}`);
    this.known.set(`${netns} ${address} ${port}`, meant);
    if (name !== undefined) this.known.set(`${netns} ${name}`, meant);
  }

  resolved(netns: string, name: string, address: Address): void {
    this.names.set(`${netns} ${address}`, name);
  }

  private partyOf(container: ContainerRow): Party {
    return { name: serviceNamesOf(container.spec.labels)[0] ?? container.name, node: this.machine.name, container };
  }

  /** A container that fits on one of the caller's networks. A host's programs reach all of its own. */
  private onSharedNetwork(netns: string, fits: (row: ContainerRow, network: string) => boolean): Party | undefined {
    const callers = [...this.containers()].filter((row) => netns === HOST_NETNS || row.netns === netns);
    const networks = [...new Set(callers.flatMap(({ endpoints }) => endpoints.map(({ network }) => network)))];
    for (const parties of [this, ...this.all.values()]) {
      const found = Iterator.from(parties.containers()).find((row) => networks.some((id) => fits(row, id)));
      if (found !== undefined) return meantBy(parties.partyOf(found));
    }
    return undefined;
  }
}

/** Behind a service's name or address, the next connection may be meant for another task. */
function meantBy(server: Party): Party {
  const { labels = {} } = server.container?.spec ?? {};
  const aliases = serviceNamesOf(labels).filter((_, place) => place % 2 === 0);
  return TASK_NAME_LABEL in labels ? { name: server.name, aliases } : server;
}
