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
  ) {
    this.own = { name: machine.name, node: machine.name };
  }

  inside(netns: string): Party {
    if (netns === HOST_NETNS) return this.own;
    const known = this.byNetns.get(netns);
    if (known !== undefined) return known;
    const container = Iterator.from(this.containers()).find((row) => row.netns === netns);
    if (container === undefined) return this.own;
    const name = serviceNamesOf(container.spec.labels)[0] ?? container.name;
    return this.byNetns.getOrInsert(netns, { name, node: this.machine.name, container });
  }

  /** Whom a caller in this namespace has meant by an address, if the connection has reached nobody. */
  behind(netns: string, address: Address, port: number): Party {
    const { nodes, outside } = this.machine.lab;
    const name = this.names.get(`${netns} ${address}`);
    const owner = [...nodes, ...(outside?.services ?? [])].find((each) => each.address === address);
    return (
      this.known.get(`${netns} ${address} ${port}`)
      ?? (owner ? { name: owner.name } : this.named(netns, name ?? formatAddress(address)))
    );
  }

  /** The same for a name. */
  named(netns: string, name: string): Party {
    return this.known.get(`${netns} ${name}`) ?? { name };
  }

  reached(netns: string, address: Address, port: number, server: Party): void {
    const { labels = {} } = server.container?.spec ?? {};
    // Behind a service's address, the next connection may be meant for another task.
    const aliases = serviceNamesOf(labels).filter((_, place) => place % 2 === 0);
    const meant = TASK_NAME_LABEL in labels ? { name: server.name, aliases } : server;
    const name = this.names.get(`${netns} ${address}`);
    this.known.set(`${netns} ${address} ${port}`, meant);
    if (name !== undefined) this.known.set(`${netns} ${name}`, meant);
  }

  resolved(netns: string, name: string, address: Address): void {
    this.names.set(`${netns} ${address}`, name);
  }
}
