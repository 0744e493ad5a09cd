// Connects a live lab to real programs: it forwards published ports from this machine's loopback, and lets programs of
// the lab reach allowed loopback ports. What real programs send becomes a recorded input. What they receive leaves only
// after its window is in the journal.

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

/** A published port and its number on this machine. */
export interface ForwardedPort {
  readonly host: string;
  readonly protocol: string;
  readonly port: number;
  /** The port on this machine's loopback. */
  readonly localPort: number;
}

/** Statistics of real programs, for `netreel status`. */
export interface OutsideFigures {
  /** The open TCP and UDP connections. */
  readonly connections: number;
  /** Attached programs. */
  readonly programs: number;
  /** The bytes that real programs have sent. */
  readonly sentBytes: number;
  /** How long virtual time has paused because the lab could not keep up with them. */
  readonly stoodNs: number;
}

/** The resources of this machine that programs of the lab may use. */
export interface Allowed {
  /** Ports of the loopback. */
  readonly ports: readonly number[];
  /** Paths of executables. */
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
  /** The substitute that each published port had last. It is tried again, so that clients find the same number. */
  private readonly substitutes = new Map<string, number>();
  private readonly connections: RealConnections;
  private readonly userPorts: UserPorts;
  readonly processes: RealProcesses;
  private readonly programs: RealPrograms;
  readonly machines: RemoteMachines;
  private readonly router: number;
  /** Ports are bound one at a time, so the first publisher gets a contested number. */
  private turn: Promise<void> = Promise.resolve();
  private hasReportedOverload = false;

  private sentBytes = 0;
  private waitedNs = 0;
  private readonly stoodBefore: number;

  /** `stoodNs` returns how long virtual time has paused in total because the lab could not keep up. */
  constructor(
    private readonly lab: LabSpec,
    allowed: Allowed,
    private readonly admit: (node: number, body: AnyRecord) => void,
    private readonly stoodNs: () => number,
    private readonly notice: (text: string) => void,
  ) {
    this.stoodBefore = stoodNs();
    const order = (node: number, body: AnyRecord): void => this.order(node, body);
    this.connections = new RealConnections(order, () => this.onOverload());
    this.userPorts = new UserPorts(new Set(allowed.ports), this.connections, order);
    this.processes = new RealProcesses(order, notice);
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
      case 'connected':
        return void this.userPorts.connected(node, news);
      default:
        if ('lease' in news) this.processes.hear(news);
        else if ('program' in news && this.machines.takes(node, news)) return;
        else if ('program' in news || news.kind === 'paused') this.programs.hear(node, news);
        else if (!this.userPorts.keeps(news)) this.connections.hear(news);
    }
  }

  /** Resolves when every port published so far is open. */
  opened(): Promise<void> {
    return this.turn;
  }

  ports(): readonly ForwardedPort[] {
    return [...this.forwards.values()].flatMap(({ node, open: { protocol, port }, bound }) =>
      bound === undefined ? [] : [{ host: this.nameOf(node), protocol, port, localPort: bound.port }],
    );
  }

  figures(): OutsideFigures {
    return {
      connections: this.connections.count,
      programs: this.processes.count + this.programs.count,
      sentBytes: this.sentBytes,
      stoodNs: this.waitedNs,
    };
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
        this.notice(
          'the lab could not keep up with real programs, and virtual time paused for '
            + `${writeDuration(ms * MILLISECOND)}: latencies that they measure include this pause`,
        );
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
    this.turn = this.turn
      .then(() => this.bind(key, forward))
      .catch((error: Error) => {
        this.notice(`${this.describe(forward)} cannot be reached from this machine: ${error.message}`);
      });
  }

  private async bind(key: string, forward: Forward): Promise<void> {
    if (forward.isClosed) return;
    const {
      open: { port },
    } = forward;
    const substitute = this.substitutes.get(key);
    const bound = await bindLoopback(substitute === undefined ? [port] : [port, substitute], () =>
      this.listener(forward),
    );
    if (forward.isClosed) {
      for (const listener of bound.listeners) listener.close();
      return;
    }
    forward.bound = bound;
    if (bound.port === port) return;
    this.substitutes.set(key, bound.port);
    this.notice(`${this.describe(forward)} is at localhost:${bound.port}: ${bound.why}`);
  }

  private listener({ node, open }: Forward): Bindable {
    const target = this.targetOf(node, open);
    const { connections } = this;
    if (open.protocol === 'tcp') return new TcpForward((socket) => connections.accept(socket, target));
    return new UdpForward({
      connect: (hear) => connections.connectUdp(target, hear),
      send: (connection, payload) => connections.send(connection, payload),
      close: (connection) => connections.close(connection),
    });
  }

  /**
   * Clients enter at the router, so network faults apply to them too. A port that is published on a host's loopback is
   * reached from that host itself.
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

  private onOverload(): void {
    if (this.hasReportedOverload) return;
    this.hasReportedOverload = true;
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
