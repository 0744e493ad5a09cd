// Copies of a lab's tables at many moments, which are folded from one that is kept in memory.

import { deserialize, serialize } from 'node:v8';
import type { SimTime } from '@netreel/sim';
import { LabFold, type NodeTables, revivedTables } from '@netreel/views';
import { recordsInOrder } from './records.js';
import type { Seeker } from './seek.js';
import type { Snapshot } from './walk.js';

export class Rewinder {
  private kept: Snapshot | undefined;

  /** `lastNumbers`: by node, its last commit so far. */
  constructor(
    readonly seeker: Seeker,
    private readonly lastNumbers: readonly number[],
  ) {}

  /** The caller may change the result. With `wanted`, the other nodes have empty tables. */
  async tablesAt(at: SimTime, wanted?: readonly number[]): Promise<LabFold> {
    return (await this.momentAt(at, wanted)).fold;
  }

  /** Makes the moments from `at` on cheap. */
  async keep(at: SimTime): Promise<void> {
    if (this.kept?.at === at) return;
    const { fold, ends } = await this.momentAt(at);
    const copy = copierOf(fold);
    // The original serves as the first copy.
    const spare = [fold];
    this.kept = { at, ends, copy: () => spare.pop() ?? copy() };
  }

  /** The tables at each of these rising moments, the last one first. Moments between two waymarks share one pass. */
  async *backwards(moments: readonly SimTime[]): AsyncGenerator<LabFold> {
    const { journal, run, lab, marks } = this.seeker;
    for (let left = moments; left.length > 0;) {
      const upTo = left.at(-1)!;
      const marked = marks.list().map(({ nodes }) => Math.max(...nodes.map(({ at }) => at)));
      const markedAt = Math.max(-1, ...marked.filter((at) => at <= upTo));
      const near = left.filter((at) => at >= markedAt);
      const { fold, numbers } = await this.momentAt(near[0]!);
      const copiers: (() => LabFold)[] = [];
      const copyBefore = (time: SimTime): void => {
        while (near[copiers.length]! < time) copiers.push(copierOf(fold));
      };
      const span = { from: near[0]! + 1, upTo, numbers };
      for await (const batch of near.length > 1 ? recordsInOrder(journal, run, lab, span) : []) {
        for (const placed of batch) {
          copyBefore(placed.record.at);
          fold.apply(placed);
        }
      }
      copyBefore(upTo);
      yield fold;
      for (const copy of copiers.reverse()) yield copy();
      left = left.slice(0, -near.length);
    }
  }

  private momentAt(at: SimTime, wanted: readonly number[] = [...this.seeker.lab.nodes.keys()]) {
    const { seeker, kept: snapshot, lastNumbers } = this;
    return seeker.tablesAt(at, wanted, { snapshot, lastNumbers });
  }
}

/** Gives a function that makes copies of the tables. They lose their logs and notices, which no trace reads. */
export function copierOf({ lab, nodes }: LabFold): () => LabFold {
  for (const { kind, tables } of nodes) {
    if (kind !== 'host') continue;
    tables.engine.notices.length = 0;
    for (const row of [...tables.engine.containers.values(), ...tables.engine.execs.values()]) row.output = [];
  }
  return wholeCopierOf({ lab, nodes });
}

/** The same for tables that must stay as they are. */
export function wholeCopierOf({ lab, nodes }: Pick<LabFold, 'lab' | 'nodes'>): () => LabFold {
  const bytes = serialize(nodes);
  // The typed arrays of a result are views of the buffer that it was read from.
  return () => new LabFold(lab, (deserialize(Buffer.from(bytes)) as NodeTables[]).map(revivedTables));
}
