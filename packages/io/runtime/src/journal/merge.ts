// Merges the histories of nodes by the start of their windows. Of equal starts, the earlier history comes first.

import { Heap } from '@netreel/sim';
import type { StoredCommit } from './journal.js';

export class CommitMerge implements AsyncDisposable {
  private readonly heap = new Heap();
  private readonly heads: StoredCommit[] = [];

  private constructor(private readonly histories: readonly AsyncIterator<StoredCommit>[]) {}

  static async open(histories: readonly AsyncIterable<StoredCommit>[]): Promise<CommitMerge> {
    const merge = new CommitMerge(histories.map((history) => history[Symbol.asyncIterator]()));
    try {
      await Promise.all(histories.map((_, place) => merge.read(place)));
    } catch (error) {
      await merge[Symbol.asyncDispose]();
      throw error;
    }
    return merge;
  }

  /** The earliest commit that is left. */
  get next(): StoredCommit | undefined {
    return this.heap.size === 0 ? undefined : this.heads[this.place];
  }

  /** The index of the history that `next` belongs to. */
  get place(): number {
    return this.heap.slot[0]!;
  }

  advance(): Promise<void> {
    const { place } = this;
    this.heap.drop();
    return this.read(place);
  }

  /** A history that is not read to its end holds its file open. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.histories.map((history) => history.return?.()));
  }

  private async read(place: number): Promise<void> {
    const head = await this.histories[place]!.next();
    if (head.done === true) return;
    this.heads[place] = head.value;
    this.heap.add(head.value.from, place, place);
  }
}
