// A Weave router: it has connections to the others that it reaches, and tells what it knows, of itself and of all that
// it heard, whenever there is something new. A peer is there as long as some way leads to it.

import { SECOND, suspended, type Json, type Operation, counterFloor } from '@netreel/sim';
import type { Ipv4 } from '@netreel/wire';
import { PeriodicTimer } from '@netreel/networkdb';
import type { PluginMessage } from '../messages.js';
import { type PluginAgentHost, otherHosts } from '../host.js';
import type { WeaveName, WeavePeer, WeaveTables, WeaveToken } from '../tables.js';
import { WeaveNames } from './names.js';
import { WeaveRing, firstPeerName } from './ring.js';

const HEARTBEAT_NS = 10 * SECOND;
const SILENT_FOR_NS = 60 * SECOND;
/** Docker's client of plugins waits no longer. */
const PATIENCE_NS = 30 * SECOND;
/** A request for address space may be lost. */
const ASKED_AGAIN_AFTER_NS = 5 * SECOND;

type WeaveMessage = Extract<PluginMessage, { type: `Weave${string}` }>;

interface Connection {
  readonly peer: string;
  heardAt: number;
}

export class WeaveRouter {
  readonly ring: WeaveRing;
  private readonly names: WeaveNames;
  private readonly connections = new Map<number, Connection>();
  private readonly heartbeat: PeriodicTimer;
  /** Requests that wait for an address. */
  private readonly waiting = new Set<() => void>();

  constructor(private readonly host: PluginAgentHost, private readonly tables: WeaveTables,
    changed: (entry: WeaveName) => void) {
    this.ring = new WeaveRing(host, tables);
    this.names = new WeaveNames(host, tables, changed);
    this.heartbeat = new PeriodicTimer(host, HEARTBEAT_NS, () => this.sendHeartbeats());
  }

  start(): void {
    const { host, tables } = this;
    const peer = tables.self !== '' ? tables.self : tables.wasReset ? newName(host)
      : firstPeerName(host.nodes[host.node]!);
    host.emit({ type: 'WeaveRouterBegan', peer });
    host.emit({ type: 'WeavePeerHeard', peer, node: host.node, life: host.newId('weave-life', 16),
      version: counterFloor(host.now()), links: [] });
    this.ring.seed();
    for (const node of otherHosts(host)) this.sendTo(node, true);
    this.faultsChanged();
  }

  stop(): void {
    for (const node of this.connections.keys()) this.host.send(node, { type: 'WeaveConnectionClosed' });
    this.connections.clear();
    this.heartbeat.stop();
  }

  /** `weave reset`: addresses go to another peer, and the next life has a new name. */
  reset(): void {
    const owners = this.ring.owners();
    const [heir] = [...this.reached()].filter((peer) => peer !== this.tables.self
      && (owners.has(peer) || this.host.isFixed('ranges-left-to-the-dead'))).sort();
    if (heir !== undefined) {
      this.ring.handOver(heir);
      this.sendToAll();
    }
    this.stop();
    this.host.emit({ type: 'WeaveReset' });
  }

  /** Connections hold without a word as long as nothing can go wrong. */
  faultsChanged(): void {
    if (this.host.isFaultFree()) return this.heartbeat.stop();
    for (const connection of this.connections.values()) connection.heardAt = this.host.now();
    this.heartbeat.start();
  }

  /** An address for an endpoint; undefined when none could be had in time. */
  *take(endpoint: string): Operation<Ipv4 | undefined> {
    const { host } = this;
    const until = host.now() + PATIENCE_NS;
    for (;;) {
      const address = this.ring.take(endpoint);
      if (address !== undefined || host.now() >= until) return address;
      const owners = this.ring.owners();
      // After a reset, other peers may still tell of this host's earlier router.
      const donor = [...this.reached()].filter((peer) => owners.has(peer)).sort()
        .map((peer) => this.tables.peers.get(peer)!.node).find((node) => node !== host.node);
      if (donor !== undefined) host.send(donor, { type: 'WeaveSpaceAsked', peer: this.tables.self });
      yield* this.newsOr(Math.min(until, host.now() + ASKED_AGAIN_AFTER_NS));
    }
  }

  /** An endpoint has this address already, from before a reset. */
  claim(endpoint: string, address: Ipv4): void {
    if (!this.tables.taken.has(address)) this.host.emit({ type: 'WeaveAddressTaken', address, endpoint });
  }

  release(address: Ipv4): void {
    if (this.tables.taken.has(address)) this.host.emit({ type: 'WeaveAddressReleased', address });
  }

  /** An endpoint of this host has a name, or is gone. */
  name(endpoint: string, name: string, address: Ipv4, gone: boolean): void {
    this.names.write(endpoint, name, address, gone);
    this.sendToAll();
  }

  receive(source: number, message: WeaveMessage): void {
    switch (message.type) {
      case 'WeaveConnectionClosed':
        if (this.connections.delete(source) && this.relinked()) this.sendToAll();
        return;
      case 'WeaveSpaceAsked':
        if (this.ring.share(message.peer)) this.sendToAll();
        return;
      default:
        this.learn(source, message);
    }
  }

  private learn(source: number, message: Extract<WeaveMessage, { type: 'WeaveGossipSent' }>): void {
    const isNew = this.connections.get(source)?.peer !== message.peer;
    this.connections.set(source, { peer: message.peer, heardAt: this.host.now() });
    const peers = this.meet(message.peers as unknown as readonly WeavePeer[]);
    const linked = this.relinked();
    const names = this.names.merge(message.names as unknown as readonly WeaveName[]);
    const tokens = this.ring.merge(message.tokens as unknown as readonly WeaveToken[]);
    if (tokens) for (const wake of [...this.waiting]) wake();
    if (peers || linked || names || tokens) this.sendToAll();
    else if (isNew || message.asks) this.sendTo(source, false);
  }

  /** What others say of peers; whether it was new. One that was started again replaces what it was. */
  private meet(peers: readonly WeavePeer[]): boolean {
    const { tables, host } = this;
    let news = false;
    for (const row of peers) {
      if (row.peer === tables.self || (tables.peers.get(row.peer)?.version ?? -1) >= row.version) continue;
      host.emit({ type: 'WeavePeerHeard', ...row });
      news = true;
    }
    return news;
  }

  /** Brings what this peer says of itself in line with its connections, and forgets whom no way leads to. */
  private relinked(): boolean {
    const { tables, host } = this;
    const own = tables.peers.get(tables.self)!;
    const links = [...new Set([...this.connections.values()].map(({ peer }) => peer))].sort();
    const changed = links.join() !== own.links.join();
    if (changed) host.emit({ type: 'WeavePeerHeard', ...own, links,
      version: Math.max(own.version + 1, counterFloor(host.now())) });
    const reached = this.reached();
    for (const peer of [...tables.peers.keys()].filter((each) => !reached.has(each))) {
      host.emit({ type: 'WeavePeerLost', peer });
      this.names.drop(peer);
    }
    return changed;
  }

  private reached(): Set<string> {
    const { peers, self } = this.tables;
    const reached = new Set([self]);
    for (const peer of reached) for (const next of peers.get(peer)?.links ?? []) if (peers.has(next)) reached.add(next);
    return reached;
  }

  private sendHeartbeats(): void {
    const { host } = this;
    for (const [node, { heardAt }] of [...this.connections]) {
      if (heardAt + SILENT_FOR_NS <= host.now()) this.connections.delete(node);
    }
    this.relinked();
    for (const node of otherHosts(host)) this.sendTo(node, false);
    if (!host.isFaultFree()) this.heartbeat.start();
  }

  private sendToAll(): void {
    for (const node of this.connections.keys()) this.sendTo(node, false);
  }

  private sendTo(target: number, asks: boolean): void {
    const { peers, names, tokens, self } = this.tables;
    const all = (rows: { values(): Iterable<unknown> }): Json => [...rows.values()] as Json;
    this.host.send(target, { type: 'WeaveGossipSent', peer: self, asks, peers: all(peers), names: all(names),
      tokens: all(tokens) });
  }

  private *newsOr(until: number): Operation<void> {
    yield* suspended<undefined>((resume) => {
      const done = (): void => {
        this.waiting.delete(done);
        this.host.cancel(ticket);
        resume(undefined);
      };
      const ticket = this.host.schedule(until, { fire: done }, undefined);
      this.waiting.add(done);
    });
  }
}

/** As the MAC of the bridge that it makes again. */
function newName(host: PluginAgentHost): string {
  return host.newId('weave-peer', 12).match(/../g)!.join(':');
}
