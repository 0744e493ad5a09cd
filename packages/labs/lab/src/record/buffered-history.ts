// A history that is kept in memory, so that each copy of the process can continue it as a run of its own.

import { type CommitPack, type PackedCommits, historyCodec } from '@netreel/protocol';
import { roundBytes } from '@netreel/runtime';
import type { Commit, LabSpec } from '@netreel/sim';
import { payloadBudget } from './payload-budget.js';

export interface HistoryBatch {
  readonly node: number;
  readonly commits: PackedCommits;
}

const BYTES_MAX = 1024 ** 3;

export class BufferedHistory {
  payloadBytesLeft: number;
  private readonly packs: readonly CommitPack[];
  private readonly batches: HistoryBatch[] = [];
  private pendingBytes = 0;
  private pendingNodes = 0;
  private batchedBytes = 0;

  constructor(lab: LabSpec) {
    this.packs = lab.nodes.map(() => historyCodec.commitPack());
    this.payloadBytesLeft = payloadBudget(lab);
  }

  /** Its owner has to store it or give it up. */
  get isFull(): boolean {
    return this.batchedBytes > BYTES_MAX;
  }

  readonly sink = (commit: Commit, node: number): void => {
    const pack = this.packs[node]!;
    const before = pack.sizeBytes;
    if (pack.isEmpty) this.pendingNodes++;
    this.payloadBytesLeft -= pack.add(commit, this.payloadBytesLeft > 0);
    this.pendingBytes += pack.sizeBytes - before;
    if (this.pendingBytes >= roundBytes(this.pendingNodes)) this.closeBatches();
  };

  /** Removes and returns all commits. */
  take(): HistoryBatch[] {
    this.closeBatches();
    this.batchedBytes = 0;
    return this.batches.splice(0);
  }

  private closeBatches(): void {
    for (const [node, pack] of this.packs.entries()) {
      if (pack.isEmpty) continue;
      const packed = pack.take();
      const { buffer, places } = packed;
      this.batches.push({ node, commits: { buffer: buffer.slice(0, places.at(-1)), places } });
      pack.reuse(packed);
    }
    this.batchedBytes += this.pendingBytes;
    this.pendingBytes = this.pendingNodes = 0;
  }
}
