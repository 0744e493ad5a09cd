// What a process holds of its machine: descriptors and threads for observers, and measured CPU time.

import type { TcpListener } from '@netreel/kernel';
import type { CpuMeter, CpuSink } from './computing/cpu-meter.js';
import type { ControlGroup } from './control-group.js';
import type { Description } from './descriptor/description.js';
import { tableOf } from './descriptor/inheritance.js';
import { SocketDescription } from './descriptor/socket/socket.js';
import type { DescriptorTable } from './descriptor/table.js';
import { OpenFile } from './file/open-file.js';
import type { CutOffs } from './guest/cut-offs.js';
import type { SeenProcess } from './proc-pid.js';
import { ProcessSockets } from './process-sockets.js';
import type { ProcessStart } from './process-start.js';
import type { ResourceLimits } from './resource-limits.js';
import { FIRST_FREE_DESCRIPTOR } from './socket-holders.js';
import type { WakeObserver } from './wake-observer.js';

/** What only a guest's runtime knows of its process. */
export interface GuestUsage {
  readonly threads: number;
  /** The programs of the children that have ended and that it has not waited for. */
  readonly zombies: readonly string[];
}

export interface ProcessUsage extends GuestUsage {
  readonly command: readonly string[];
  /** For each descriptor, the path of its file, or else its kind, such as `socket`. */
  readonly descriptors: readonly string[];
  /** Its RLIMIT_NOFILE, if it has a table of descriptors. */
  readonly descriptorLimit: number | undefined;
}

export abstract class ObservedProcess extends ProcessSockets {
  abstract readonly argv: readonly string[];
  abstract readonly limits: ResourceLimits | undefined;
  protected abstract readonly start: ProcessStart;
  protected abstract readonly group: ControlGroup;
  guestUsage: ((orphans: readonly string[]) => GuestUsage) | undefined = undefined;
  private endedOrphans: string[] | undefined = undefined;

  abstract seen(): SeenProcess;

  get descriptors(): DescriptorTable {
    return (this.start.descriptors ??= tableOf(this.start, this.world.port)).limitedFor(this);
  }

  get wakeObserver(): WakeObserver | undefined {
    return this.world.port.wakes;
  }

  get measuredCores(): number | undefined {
    return this.world.port.computing?.cores;
  }

  get longestStallNs(): number {
    return this.group.longestStallNs;
  }

  threadStalled(): void {
    this.group.threadStalled();
  }

  newCpuMeter(cutOffs: CutOffs): CpuMeter | undefined {
    return this.group.newCpuMeter(cutOffs);
  }

  get cpuPayer(): CpuSink | undefined {
    return this.group.payer;
  }

  freeCpuSink(isBuiltIn = false): CpuSink | undefined {
    return this.group.freeCpuSink(isBuiltIn);
  }

  override tcpListener(): TcpListener {
    this.group.serves();
    return super.tcpListener();
  }

  usage(): ProcessUsage {
    // With `--init`, Docker's own init adopts the orphans.
    const orphans = this.seen().confines?.hasInit === true ? [] : (this.endedOrphans ?? []);
    const table = this.start.descriptors?.limitedFor(this);
    return {
      command: this.argv,
      ...(this.guestUsage?.(orphans) ?? { threads: 1, zombies: [] }),
      descriptors: table?.numbers().map((number) => nameOf(table.get(number)!)) ?? [],
      descriptorLimit: table?.limit,
    };
  }

  /** Those of `live`. A socket that a simulated program holds without a descriptor gets the lowest free number. */
  heldSockets(live: ReadonlySet<number>): (readonly [descriptor: number, socket: number])[] {
    const table = this.start.descriptors;
    const held = (table?.numbers() ?? []).flatMap((number) => {
      const description = table!.get(number);
      const socket = description instanceof SocketDescription ? description.socketId : undefined;
      return socket !== undefined && live.has(socket) ? [[number, socket] as const] : [];
    });
    let number = FIRST_FREE_DESCRIPTOR;
    for (const { id } of this.sockets ?? []) {
      if (id === undefined || !live.has(id)) continue;
      while (table?.get(number) !== undefined) number++;
      held.push([number++, id]);
    }
    return held;
  }

  protected orphanEnded([program = '']: readonly string[]): void {
    if (this.guestUsage !== undefined) (this.endedOrphans ??= []).push(program);
  }
}

const nameOf = (description: Description): string =>
  description instanceof OpenFile ? (description.path ?? 'deleted file') : description.kind;
