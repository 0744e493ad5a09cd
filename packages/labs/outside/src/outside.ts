// Connects a live lab to real programs: it forwards published ports from this machine's loopback, and lets programs of
// the lab reach allowed loopback ports. What real programs send becomes a recorded input. What they receive leaves only
// after its window is in the journal.

import type { OutsideNews } from '@netreel/host';
import { outsideInputs } from '@netreel/host/records';
import { type AnyRecord, type LabSpec, MILLISECOND, recordOf, writeDuration } from '@netreel/sim';
import { RealConnections } from './connections.js';
import { type ForwardedPort, PortForwards } from './port-forwards.js';
import { RealProcesses } from './real-processes.js';
import { RealPrograms } from './real-programs.js';
import { RemoteMachines } from './remote-machines.js';
import { UserPorts } from './user-ports.js';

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

export class Outside {
  readonly connections: RealConnections;
  private readonly forwards: PortForwards;
  private readonly userPorts: UserPorts;
  readonly processes: RealProcesses;
  private readonly programs: RealPrograms;
  readonly machines: RemoteMachines;
  private hasReportedOverload = false;

  private sentBytes = 0;
  private waitedNs = 0;
  private readonly stoodBefore: number;

  /** `stoodNs` returns how long virtual time has paused in total because the lab could not keep up. */
  constructor(
    lab: LabSpec,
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
    this.forwards = new PortForwards(lab, this.connections, notice);
  }

  hear(node: number, news: OutsideNews): void {
    switch (news.kind) {
      case 'published':
        return this.forwards.publish(node, news.ports);
      case 'withdrawn':
        return this.forwards.withdraw(node, news.ports);
      case 'restarted':
        this.forwards.replace(node, []);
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
    return this.forwards.opened();
  }

  ports(): readonly ForwardedPort[] {
    return this.forwards.ports();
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
    this.forwards.end();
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
      this.admit(node, recordOf(outsideInputs, { type: 'OutsideWaited', connection: 0, ns: stood }));
    }
    this.admit(node, body);
  }

  private onOverload(): void {
    if (this.hasReportedOverload) return;
    this.hasReportedOverload = true;
    this.notice('too many real clients at once: further connections are reset');
  }
}
