// How much the programs of a container hold. It is counted by what they say, not measured: so the same program meets
// the same limit in every run.

import type { Memory } from './contract.js';
import { ProgramFailure, outOfMemory } from './failure.js';

const MEBIBYTE = 1_048_576;
/** What the programs of a container may hold together that was started without `--memory`. */
export const CONTAINER_MEMORY_BYTES = 128 * MEBIBYTE;
/** What all programs of a machine may hold together. */
export const MACHINE_MEMORY_BYTES = 512 * MEBIBYTE;

/** What several processes hold together, and the most that they may. */
export class MemoryPool {
  private heldBytes = 0;

  /** `kills`: whether the process that passes the limit is ended, rather than refused. */
  constructor(private readonly limitBytes: () => number, private readonly parent?: MemoryPool,
    private readonly kills: () => boolean = () => false) {}

  /** Throws unless so much more fits. */
  ask(sizeBytes: number): void {
    if (this.heldBytes + sizeBytes > this.limitBytes()) {
      throw this.kills() ? new ProgramFailure(undefined, 'SIGKILL') : outOfMemory();
    }
    this.parent?.ask(sizeBytes);
  }

  change(differenceBytes: number): void {
    this.heldBytes += differenceBytes;
    this.parent?.change(differenceBytes);
  }
}

/** The part of one process. */
export class ProcessMemory implements Memory {
  private readonly held = new Map<unknown, number>();

  constructor(private readonly pool: MemoryPool) {}

  ask(sizeBytes: number): void {
    this.pool.ask(sizeBytes);
  }

  hold(owner: unknown, sizeBytes: number): void {
    const before = this.held.get(owner) ?? 0;
    if (sizeBytes === before) return;
    if (sizeBytes > before) this.pool.ask(sizeBytes - before);
    this.pool.change(sizeBytes - before);
    if (sizeBytes === 0) this.held.delete(owner);
    else this.held.set(owner, sizeBytes);
  }

  /** The process has ended. */
  release(): void {
    for (const sizeBytes of this.held.values()) this.pool.change(-sizeBytes);
    this.held.clear();
  }
}
