// Real programs beside a live lab: published ports of its hosts on this machine's loopback, and ports of the loopback
// that programs of the lab reach. What real programs do is ordered like a call of Docker's API; what they get goes out
// once the window that it came of is in the journal.

import type { OpenPort, OutsideNews } from '@netreel/host';
import { type AnyRecord, type LabSpec, MILLISECOND, writeDuration } from '@netreel/sim';
import { RealConnections, type Target } from './connections.js';
import { type Bindable, type Bound, bindLoopback } from './loopback.js';
import { RealProcesses } from './real-processes.js';
import { RealPrograms } from './real-programs.js';
import { RemoteMachines } from './remote-machines.js';
import { TcpForward } from './tcp-forward.js';
import { UdpForward } from './udp-forward.js';
import { UserPorts } from './user-ports.js';

/** A published port, and where it is on this machine. */
export interface ForwardedPort {
  readonly host: string;
  readonly protocol: string;
  readonly port: number;
  /** Of the loopback. */
  readonly localPort: number;
}

/** How much real programs have to do with the lab. */
export interface OutsideFigures {
  /** Open ones, of TCP and UDP. */
  readonly connections: number;
  /** Attached programs. */
  readonly programs: number;
  /** What they have sent, in bytes. */
  readonly sentBytes: number;
  /** How long the lab's time stood still for them, because it could not keep up. */
  readonly stoodNs: number;
}

/** What of this machine programs of the lab may use. */
export interface Allowed {
  /** Of the loopback. */
  readonly ports: readonly number[];
  /** Files. */
  readonly programs: readonly string[];
}

interface Forward {
  readonly node: number;
  readonly open: OpenPort;
  bound: Bound<Bindable> | undefined;
  isClosed: boolean;
}

const LOOPBACK_NET = 127;

export class Outside {
  private readonly forwards = new Map<string, Forward>();
  /** Ports that stood for others before: whoever knows them finds them again. */
  private readonly before = new Map<string, number>();
  private readonly connections: RealConnections;
  private readonly userPorts: UserPorts;
  readonly processes: RealProcesses;
  private readonly programs: RealPrograms;
  readonly machines: RemoteMachines;
  private readonly router: number;
  /** One port is bound after the other, so that who published first has the number. */
  private turn: Promise<void> = Promise.resolve();
  private hasTurnedAway = false;

  private sentBytes = 0;
  private waitedNs = 0;
  private readonly stoodBefore: number;

  /**
   * `stoodNs`: how long the lab's time has stood still in all, because it could not keep up.
   */
  constructor(private readonly lab: LabSpec, allowed: Allowed,
    private readonly admit: (node: number, body: AnyRecord) => void, private readonly stoodNs: () => number,
    private readonly notice: (text: string) => void) {
    this.stoodBefore = stoodNs();
    const order = (node: number, body: AnyRecord): void => this.order(node, body);
    this.connections = new RealConnections(order, () => this.turnedAway());
    this.userPorts = new UserPorts(new Set(allowed.ports), this.connections, order);
    this.processes = new RealProcesses(order);
    this.programs = new RealPrograms(allowed.programs, this.processes, order);
    this.machines = new RemoteMachines(this.processes, order);
    this.router = lab.nodes.findIndex(({ kind }) => kind === 'router');
  }

  hear(node: number, news: OutsideNews): void {
    switch (news.kind) {
      case 'published':
        for (const open of news.ports) this.open(node, open);
        return;
      case 'withdrawn':
        for (const open of news.ports) this.close(this.keyOf(node, open));
        return;
      case 'restarted':
        for (const [key, forward] of this.forwards) if (forward.node === node) this.close(key);
        this.programs.restarted(node);
        this.processes.restarted(node);
        return;
      case 'connected': return void this.userPorts.connected(node, news);
      default:
        if ('lease' in news) this.processes.hear(news);
        else if ('program' in news && this.machines.takes(node, news)) return;
        else if ('program' in news || news.kind === 'paused') this.programs.hear(node, news);
        else if (!this.userPorts.keeps(news)) this.connections.hear(news);
    }
  }

  /** Kept once all ports are open that were published so far. */
  opened(): Promise<void> {
    return this.turn;
  }

  ports(): readonly ForwardedPort[] {
    return [...this.forwards.values()].flatMap(({ node, open: { protocol, port }, bound }) =>
      (bound === undefined ? [] : [{ host: this.nameOf(node), protocol, port, localPort: bound.port }]));
  }

  figures(): OutsideFigures {
    return { connections: this.connections.count, programs: this.processes.count + this.programs.count,
      sentBytes: this.sentBytes, stoodNs: this.waitedNs };
  }

  end(): void {
    for (const key of this.forwards.keys()) this.close(key);
    this.connections.resetAll();
    this.programs.end();
    this.machines.close();
    this.processes.end();
  }

  private order(node: number, body: AnyRecord): void {
    this.sentBytes += (body as { readonly payload?: Uint8Array }).payload?.length ?? 0;
    const stood = this.stoodNs() - this.stoodBefore - this.waitedNs;
    if (stood > 0) {
      if (this.waitedNs === 0) {
        const ms = Math.round(stood / MILLISECOND);
        this.notice('the lab could not keep up with real programs, and virtual time paused for ' +
          `${writeDuration(ms * MILLISECOND)}: latencies that they measure include this pause`);
      }
      this.waitedNs += stood;
      this.admit(node, { type: 'OutsideWaited', connection: 0, ns: stood } as AnyRecord);
    }
    this.admit(node, body);
  }

  private open(node: number, open: OpenPort): void {
    const key = this.keyOf(node, open);
    if (this.forwards.has(key)) return;
    const forward: Forward = { node, open, bound: undefined, isClosed: false };
    this.forwards.set(key, forward);
    this.turn = this.turn.then(() => this.bind(key, forward)).catch((error: Error) => {
      this.notice(`${this.describe(forward)} cannot be reached from this machine: ${error.message}`);
    });
  }

  private async bind(key: string, forward: Forward): Promise<void> {
    if (forward.isClosed) return;
    const { open: { port } } = forward;
    const before = this.before.get(key);
    const bound = await bindLoopback(before === undefined ? [port] : [port, before], () => this.listener(forward));
    if (forward.isClosed) {
      for (const listener of bound.listeners) listener.close();
      return;
    }
    forward.bound = bound;
    if (bound.port === port) return;
    this.before.set(key, bound.port);
    this.notice(`${this.describe(forward)} is at localhost:${bound.port}: ${bound.why}`);
  }

  private listener({ node, open }: Forward): Bindable {
    const target = this.targetOf(node, open);
    const { connections } = this;
    if (open.protocol === 'tcp') return new TcpForward((socket) => connections.accept(socket, target));
    return new UdpForward({ connect: (hear) => connections.connectUdp(target, hear),
      send: (connection, payload) => connections.send(connection, payload),
      close: (connection) => connections.close(connection) });
  }

  /**
   * Clients stand at the router, outside of all hosts, so that faults of the network are theirs too. What a host
   * publishes for its own programs alone they reach as one of those.
   */
  private targetOf(node: number, { address, port }: OpenPort): Target {
    if (address >>> 24 === LOOPBACK_NET) return { node, address, port };
    return { node: this.router < 0 ? node : this.router, address: address || this.lab.nodes[node]!.address, port };
  }

  private close(key: string): void {
    const forward = this.forwards.get(key);
    if (forward === undefined) return;
    this.forwards.delete(key);
    forward.isClosed = true;
    for (const listener of forward.bound?.listeners ?? []) listener.close();
  }

  private turnedAway(): void {
    if (this.hasTurnedAway) return;
    this.hasTurnedAway = true;
    this.notice('too many real clients at once: further connections are reset');
  }

  private keyOf(node: number, { protocol, address, port }: OpenPort): string {
    return `${node}/${protocol}/${address}:${port}`;
  }

  private describe({ node, open: { port, protocol } }: Forward): string {
    return `${this.nameOf(node)}:${port}/${protocol}`;
  }

  private nameOf(node: number): string {
    return this.lab.nodes[node]!.name;
  }
}
