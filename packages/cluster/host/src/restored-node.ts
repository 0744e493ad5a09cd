// A node that goes on from tables, for a copy of a lab that is probed. Its kernel, Docker's proxies and the DNS
// servers work. Programs, gossip and the swarm do not run, and faults do not end.

import type { ListeningSocket } from '@netreel/kernel';
import type { Behaviour, Envelope, Machine, SimTime } from '@netreel/sim';
import { Frame, type FramePool } from '@netreel/wire';
import { isFrom } from './fault/match.js';
import { HostNode } from './host.js';
import { RouterNode, type RouterTables } from './router-node.js';
import type { HostTables } from './tables.js';

export class RestoredNode implements Behaviour {
  readonly node: HostNode | RouterNode;
  /** The sockets that stand for those of programs. Nobody reads them. */
  listeners: readonly ListeningSocket[] = [];

  /** The node owns and changes `tables`, which are those of the moment `at`. `asking`: see `HostNode.restore`. */
  constructor(
    private readonly machine: Machine,
    private readonly pool: FramePool,
    tables: HostTables | RouterTables,
    private readonly at: SimTime,
    private readonly asking: readonly string[] = [],
  ) {
    const nobody = (): void => undefined;
    this.node =
      'engine' in tables
        ? new HostNode(machine, pool, {}, nobody, undefined, tables)
        : new RouterNode(machine, pool, nobody, [], tables);
    this.node.uplink.shortcuts.isRouterPlain = false;
    if (this.node instanceof HostNode) this.node.abandonTimers();
  }

  boot(): void {
    if (this.node.tables.kernel.netns.size === 0) return;
    const { node } = this;
    const fire = (): void => {
      node.faults.freeze();
      this.listeners = node instanceof HostNode ? node.restore(this.asking) : node.restore();
    };
    this.machine.schedule(this.at, { fire }, undefined);
  }

  onInput: Behaviour['onInput'] = (body) => this.node.onInput(body);

  evolve: Behaviour['evolve'] = (event, at) => this.node.evolve(event, at);

  onEnvelope(envelope: Envelope): void {
    const { frame } = envelope.body as { frame?: unknown };
    if (!(frame instanceof Frame)) return;
    const halt = [...this.node.tables.faults.values()].find(
      (rule) => ['power-loss', 'pause'].includes(rule.effect.kind) && isFrom(rule, this.machine.name),
    );
    if (halt === undefined || this.node instanceof RouterNode) return this.node.onEnvelope(envelope);
    this.node.uplink.onFaulted?.(halt.id, this.machine.index, frame);
    this.pool.release(frame);
  }
}
