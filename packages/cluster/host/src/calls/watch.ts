// Watches the sockets of all nodes of a lab that runs in this process, and reports the calls between their programs.

import type { Errno, StreamObserver, TcpConnection } from '@netreel/kernel';
import type { RequestEnd, WakeObserver } from '@netreel/process';
import { type Machine, SECOND, type SimTime } from '@netreel/sim';
import type { Address } from '@netreel/wire';
import type { NodeMaker } from '../become.js';
import { HostNode } from '../host.js';
import { OverlayNode } from '../overlay-node.js';
import type { RouterNode } from '../router-node.js';
import type { Call, Party } from './call.js';
import { Lookups, type Resolution } from './lookups.js';
import { Parties } from './parties.js';
import { routeOf } from './route.js';
import { Steps } from './steps.js';
import { type Timeline, timelineOf } from './timeline.js';
import { type CallContext, Client } from './traced-call.js';

export interface EndedRequest extends RequestEnd {
  readonly dueAt: SimTime;
  readonly endedAt: SimTime;
}

export interface CallSink {
  /** In the order in which their ends become known. */
  add(call: Call): void;
  /** A workload's request has ended. `timeline` must be called at once, if at all. */
  requestEnded?(request: EndedRequest, timeline: () => Timeline): void;
}

/** A call that the run's end cuts off has failed only if it took longer than this, and than any answered like it. */
const PATIENCE_NS = SECOND;

type Machines = readonly (Machine | undefined)[];

export class CallWatch implements CallContext {
  private static readonly all = new WeakMap<NodeMaker, CallWatch>();
  readonly sinks: CallSink[] = [];
  steps: Steps | undefined;
  /** Those whose calls may still end. */
  readonly clients = new Map<TcpConnection, Client>();
  /** By the server's end. */
  readonly served = new WeakMap<TcpConnection, Client>();
  /** The clients whose server is not known yet, by their initial sequence numbers. */
  readonly unpaired = new Map<string, { readonly client: Client; reached(server: Party): void }>();
  private readonly nodes = new Map<number, NodeWatch>();
  private readonly longestNs = new Map<string, number>();
  private readonly parties = new Map<number, Parties>();
  private calls = 0;
  private isOver = false;

  /** Connections that are open already stay unseen. All sinks of a lab share one watch. */
  static add(maker: NodeMaker, machines: Machines, sinks: readonly CallSink[]): CallWatch {
    const watch = this.all.getOrInsertComputed(maker, () => new CallWatch(maker, machines));
    watch.sinks.push(...sinks);
    if (sinks.every((sink) => sink.requestEnded === undefined)) return watch;
    watch.steps ??= new Steps();
    for (const [index, node] of maker.nodes)
      if (!(node instanceof OverlayNode)) node.processes.observeWakes(watch.nodes.get(index)!);
    return watch;
  }

  private constructor(maker: NodeMaker, machines: Machines) {
    for (const [index, node] of maker.nodes) if (!(node instanceof OverlayNode)) this.attach(machines[index]!, node);
    const { onReborn } = maker;
    maker.onReborn = (index, host) => {
      onReborn?.(index, host);
      this.attach(machines[index]!, host);
    };
  }

  private attach(machine: Machine, node: HostNode | RouterNode): void {
    const containers = () => (node instanceof HostNode ? node.tables.engine.containers.values() : []);
    const parties = new Parties(machine, containers, this.parties);
    this.parties.set(machine.index, parties);
    const watch = new NodeWatch(this, machine, parties);
    this.nodes.set(machine.index, watch);
    node.kernel.streams = watch;
    if (this.steps !== undefined) node.processes.observeWakes(watch);
  }

  /** Reports the calls that are still open. */
  end(at: SimTime): void {
    this.isOver = true;
    for (const client of this.clients.values()) client.closed('closed', at);
    this.clients.clear();
  }

  readonly nextId = (): number => ++this.calls;

  report(call: Call): void {
    const latencyNs = call.endedAt - call.startedAt;
    const isCutOff = this.isOver && call.isError;
    if (latencyNs > PATIENCE_NS) {
      const key = `${call.from.name} ${call.to.name} ${routeOf(call)}`;
      const longestNs = this.longestNs.get(key) ?? 0;
      if (isCutOff && latencyNs <= longestNs) return;
      if (!call.isError) this.longestNs.set(key, Math.max(longestNs, latencyNs));
    } else if (isCutOff) return;
    for (const sink of this.sinks) sink.add(call);
  }
}

class NodeWatch implements StreamObserver, WakeObserver {
  private readonly lookups = new Lookups();

  constructor(
    private readonly watch: CallWatch,
    private readonly machine: Machine,
    private readonly parties: Parties,
  ) {}

  private get now(): SimTime {
    return this.machine.trueNow();
  }

  // --- StreamObserver ---

  connecting(connection: TcpConnection): void {
    this.watch.clients.set(connection, this.clientOf(connection.side.netns, connection.remote, connection.remotePort));
  }

  unrouted(netns: string, address: Address, port: number, error: Errno): void {
    // Programs try an address of IPv6 where there is no such route, and go on to the next at once.
    if (typeof address === 'number') this.clientOf(netns, address, port).closed(error, this.now);
  }

  established(connection: TcpConnection): void {
    const { clients, unpaired, served } = this.watch;
    const { iss, irs, side, remote, remotePort } = connection;
    const client = clients.get(connection);
    if (client !== undefined) {
      client.cutter.established(this.now);
      const reached = (server: Party): void => this.parties.reached(side.netns, remote, remotePort, server);
      return void unpaired.set(`${iss} ${irs}`, { client, reached });
    }
    const peer = unpaired.get(`${irs} ${iss}`);
    if (peer === undefined) return;
    unpaired.delete(`${irs} ${iss}`);
    served.set(connection, peer.client);
    const outside = this.machine.lab.outside?.services.find(({ address }) => address === connection.local);
    peer.reached((peer.client.server = outside ? { name: outside.name } : this.parties.inside(side.netns)));
  }

  wrote(connection: TcpConnection, bytes: Uint8Array): void {
    this.watch.clients.get(connection)?.wrote(bytes, this.now);
    this.watch.served.get(connection)?.serverWrote(bytes.length, this.now);
  }

  read(connection: TcpConnection, bytes: Uint8Array): void {
    this.watch.clients.get(connection)?.read(bytes, this.now);
    this.watch.served.get(connection)?.serverRead(bytes.length, this.now);
  }

  transmitted(connection: TcpConnection, newBytes: number, stamp: number): void {
    const { steps, clients, served } = this.watch;
    const client = steps && (clients.get(connection) ?? served.get(connection));
    if (client === undefined) return;
    const transit = clients.has(connection) ? client.up : client.down;
    if (newBytes > 0) return transit.sent(newBytes, this.now);
    transit.resent(this.now, stamp);
    for (const each of [client.up, client.down]) each.noteLoss();
  }

  arrived(connection: TcpConnection, count: number, stamp: number | undefined): void {
    const { steps, clients, served } = this.watch;
    (steps && (clients.get(connection)?.down ?? served.get(connection)?.up))?.arrived(count, this.now, stamp);
  }

  ended(connection: TcpConnection, how: Errno | 'eof' | 'closed'): void {
    const { clients, unpaired } = this.watch;
    const client = clients.get(connection);
    if (client === undefined) return;
    client.closed(how, this.now);
    clients.delete(connection);
    unpaired.delete(`${connection.iss} ${connection.irs}`);
  }

  powerLost(): void {
    for (const [connection, { from }] of this.watch.clients)
      if (from.node === this.machine.name) this.ended(connection, 'closed');
  }

  relays(upstream: TcpConnection, served: TcpConnection): void {
    const [client, calls] = [this.watch.clients.get(upstream), this.watch.served.get(served)?.open];
    // Of pipelined requests, nothing tells here which one is meant.
    if (client !== undefined) client.parent = calls?.length === 1 ? calls[0]!.id : undefined;
  }

  resolving(netns: string, socket: object, server: Address, message: Uint8Array): void {
    const { steps } = this.watch;
    const resolution = this.lookups.see(socket, message, { netns, server, askedAt: this.now, cause: steps?.last });
    if (resolution !== undefined) this.resolved(resolution);
  }

  datagramsEnded(socket: object): void {
    for (const resolution of this.lookups.closed(socket)) this.resolved(resolution);
  }

  // --- WakeObserver ---

  enter(actor: object | undefined): object | undefined {
    const steps = this.watch.steps!;
    const outer = steps.running;
    steps.running = actor;
    return outer;
  }

  waits(actor: object, now: SimTime, until: SimTime): void {
    this.watch.steps!.waits(actor, now, until);
  }

  timedOut(actor = this.watch.steps!.running): void {
    if (actor !== undefined) this.watch.steps!.timedOut(actor, this.now);
  }

  wakes(actor: object): void {
    this.watch.steps!.wakes(actor);
  }

  guestBegan(netns: string): void {
    const party = this.parties.inside(netns);
    if (party.container !== undefined) party.isDebuggable = true;
  }

  beginRequest(netns: string, lateNs: number): (end: RequestEnd) => void {
    const { sinks, steps } = this.watch;
    const dueAt = this.now - lateNs;
    const { visit } = steps!.add({ kind: 'request' }, this.now, undefined);
    return (end) => {
      const timeline = () => timelineOf(this.parties.inside(netns).name, visit!, steps!.last, dueAt, this.now);
      for (const sink of sinks) sink.requestEnded?.({ ...end, dueAt, endedAt: this.now }, timeline);
    };
  }

  private clientOf(netns: string, address: Address, port: number): Client {
    const { watch, parties, now } = this;
    return new Client(watch, parties.inside(netns), () => parties.behind(netns, address, port), now);
  }

  /** A stopped container has no name, so the calls to it fail here. A name with a dot may only be a search domain's. */
  private resolved({ lookup: { netns, name, isMain, askedAt, cause }, addresses, failure }: Resolution): void {
    const { watch, parties, now } = this;
    watch.steps?.add({ kind: 'lookup', name, askedAt }, now, cause);
    for (const address of addresses) parties.resolved(netns, name, address);
    if (failure === undefined || !isMain || name.includes('.')) return;
    const ends = { from: parties.inside(netns), to: parties.named(netns, name), startedAt: askedAt, endedAt: now };
    watch.report({ id: watch.nextId(), protocol: 'none', method: 'lookup', path: '', ...ends, ...failure });
  }
}
