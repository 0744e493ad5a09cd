// Tells when a rule with a count is spent. Each sender has a count of its own, and removes the rule for itself alone.

import type { FaultRule } from '@netreel/host';
import type { LabSpec } from '@netreel/sim';

export class CountedRules {
  /** By a rule's id: the nodes on which it can still strike. */
  private readonly unspent = new Map<string, Set<number>>();

  constructor(private readonly nodes: LabSpec['nodes']) {}

  add({ id, from, inside }: FaultRule): void {
    // A rule for a place inside an unnamed host is spent by the first node that removes it.
    const isOnAllHosts = from.length === 0 && inside === undefined;
    const senders = this.nodes.flatMap(({ name, kind }, node) =>
      (isOnAllHosts ? kind === 'host' : from.includes(name)) ? node : [],
    );
    this.unspent.set(id, new Set(senders));
  }

  has(id: string): boolean {
    return this.unspent.has(id);
  }

  /** Notes that a node has removed a rule. True if that has spent it. */
  removeOn(node: number, id: string): boolean {
    const senders = this.unspent.get(id);
    senders?.delete(node);
    return senders?.size === 0 && this.unspent.delete(id);
  }
}
