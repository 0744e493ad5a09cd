// What a container's processes have in common before the kernel, cgroups(7): they are frozen together, and together
// they have so much memory, so many processes and so much of the processor.

import { type CaveatKind, type SimTime, reportCaveat } from '@netreel/sim';
import type { MemoryGroup, ProcessIo } from './contract.js';
import { Processor } from './cpu.js';
import { ProgramFailure } from './failure.js';
import { CONTAINER_MEMORY_BYTES, MACHINE_MEMORY_BYTES, MemoryPool, ProcessMemory } from './memory.js';

/** Processes of a container that was started without `--pids-limit`. */
const CONTAINER_PROCESSES_MAX = 4096;
/** Processes of a machine: Linux' kernel.pid_max. */
const MACHINE_PROCESSES_MAX = 32_768;

/** What a container was given; the machine's own limits count where it was given none. */
export interface Limits {
  readonly memoryBytes?: number;
  readonly processes?: number;
}

/** What all groups of a machine share. */
export class MachineLimits {
  readonly processor = Processor.ofMachine();
  readonly memory = new MemoryPool(() => MACHINE_MEMORY_BYTES);
  processes = 0;
}

/** Thousands of containers do nothing but sleep: what only a busy one needs comes when it is asked for. */
export class ControlGroup implements MemoryGroup {
  frozen = false;
  readonly held: (() => void)[] = [];
  limits: Limits | undefined = undefined;
  /** Hears that a process was ended because of the group's limit of memory, and what programs did. */
  owner: Pick<ProcessIo, 'ranOutOfMemory' | 'marked' | 'container' | 'containerName'> | undefined = undefined;
  private processes = 0;
  private processor: Processor | undefined = undefined;
  private memoryPool: MemoryPool | undefined = undefined;
  /** By process: of those that have asked for any. */
  private memories: Map<object, ProcessMemory> | undefined = undefined;

  constructor(private readonly machine: MachineLimits) {}

  /** What one of its processes holds. */
  memoryOf(process: object): ProcessMemory {
    const memories = this.memories ??= new Map<object, ProcessMemory>();
    let memory = memories.get(process);
    if (memory === undefined) memories.set(process, memory = new ProcessMemory(this.memory));
    return memory;
  }

  private get memory(): MemoryPool {
    return this.memoryPool ??= new MemoryPool(() => this.limits?.memoryBytes ?? CONTAINER_MEMORY_BYTES,
      this.machine.memory, () => this.killsForMemory());
  }

  /** Counts work at this moment; true when time has to pass before there is more. */
  usesProcessor(now: SimTime, steps: number): boolean {
    return this.usedProcessor.use(now, steps);
  }

  queueInterpreter(now: SimTime): number {
    return this.usedProcessor.queueInterpreter(now);
  }

  private get usedProcessor(): Processor {
    return this.processor ??= Processor.ofContainer(this.machine.processor);
  }

  /** For a child that is killed if it waits: what others have used up at this moment does not count. */
  withOwnProcessor(action: () => void): void {
    const { processor } = this;
    this.processor = Processor.ofOneMoment();
    try {
      action();
    } finally {
      this.processor = processor;
    }
  }

  /** Ends a program that goes on working though there is no time left: it cannot wait in the midst of what it does. */
  endOverdrawn(): void {
    if (this.processor?.isOverdrawn() === true) throw new ProgramFailure(undefined, 'SIGXCPU');
  }

  /** Whether there is room for one process more. */
  get hasRoom(): boolean {
    return this.processes < (this.limits?.processes ?? CONTAINER_PROCESSES_MAX)
      && this.machine.processes < MACHINE_PROCESSES_MAX;
  }

  processBegan(): void {
    this.processes++;
    this.machine.processes++;
  }

  /** The only one there is sleeps, and is put together anew when somebody turns to it. */
  processRests(): void {
    this.processes--;
    this.machine.processes--;
  }

  processEnded(process: object): void {
    this.processRests();
    this.memories?.get(process)?.release();
    this.memories?.delete(process);
  }

  /** Reports a caveat under the name of the group's container. */
  caveat(kind: CaveatKind, detail: string): void {
    const name = this.owner?.containerName?.();
    reportCaveat({ kind, subject: name === undefined ? '' : `container ${name}`, detail });
  }

  get memoryLimitBytes(): number | undefined {
    return this.limits?.memoryBytes;
  }

  killForMemory(): never {
    this.owner?.ranOutOfMemory?.();
    throw new ProgramFailure(undefined, 'SIGKILL');
  }

  /** A limit of its own is kept by the kernel's OOM killer; elsewhere memory is refused. */
  private killsForMemory(): boolean {
    if (this.limits?.memoryBytes === undefined) return false;
    this.owner?.ranOutOfMemory?.();
    return true;
  }
}
