// One key of a history: what the clients did to it, and what the reads after their work saw.

import { byKey, firstReadOf, isAnsweredRead } from '../anomaly.js';
import { DATA_TYPES } from '../data-types/all.js';
import { type ClientHistory, type ClientOperation, DECLINED, type DataTypeName, followsWork } from '../history.js';

/** Two consecutive answers of one target that differ. */
export interface Change {
  readonly before: ClientOperation;
  readonly after: ClientOperation;
}

/** A transaction counts as its appends. */
export function keyHistoriesOf({ data, operations }: ClientHistory): KeyHistory[] {
  const { changesOf } = DATA_TYPES[data];
  const plain = operations.flatMap((each) => (each.type === 'read' || !changesOf ? [each] : changesOf(each)));
  return byKey(plain).map((ofKey) => new KeyHistory(data, ofKey));
}

export class KeyHistory {
  readonly key: string | undefined;
  /** With the first reads. */
  readonly work: readonly ClientOperation[];
  /** The answered reads after the work, in their order. */
  private readonly reads: readonly ClientOperation[];

  constructor(
    private readonly data: DataTypeName,
    private readonly operations: readonly ClientOperation[],
  ) {
    this.key = operations[0]!.key;
    this.work = operations.filter((each) => !followsWork(each));
    this.reads = operations.filter((each) => followsWork(each) && isAnsweredRead(each));
  }

  contentOf({ result = null }: ClientOperation): string {
    const { isOpaque, contentOf } = DATA_TYPES[this.data];
    return isOpaque ? JSON.stringify(result) : contentOf(result);
  }

  changes(): Change[] {
    const latest = new Map<string | undefined, ClientOperation>();
    return this.reads.flatMap((after) => {
      const before = latest.get(after.target);
      latest.set(after.target, after);
      return before !== undefined && this.contentOf(before) !== this.contentOf(after) ? [{ before, after }] : [];
    });
  }

  readsSince(at: number): ClientOperation[] {
    return this.reads.filter(({ start }) => start >= at);
  }

  /** Each target's last answer to a read that began before `at`. */
  latestBefore(at: number): ClientOperation[] {
    return [...new Map(this.reads.filter(({ start }) => start < at).map((read) => [read.target, read])).values()];
  }

  /** Whether a target that had answered a read left a later one unanswered, as a server does that starts again. */
  hadOutageBefore({ start }: ClientOperation): boolean {
    const answering = new Set<string | undefined>();
    return this.operations.some((each) => {
      if (each.type !== 'read' || each.reason === DECLINED || each.start >= start) return false;
      if (each.outcome === 'ok') answering.add(each.target);
      return each.outcome !== 'ok' && answering.has(each.target);
    });
  }

  /** Whether the read lacks something that was acknowledged. False where the data type allows no lag. */
  lags({ result = null, start }: ClientOperation): boolean {
    const known = {
      first: firstReadOf(this.work)?.result ?? null,
      acknowledged: this.work.filter(({ type, outcome, end }) => type !== 'read' && outcome === 'ok' && end <= start),
      hasClientReads: this.work.some(({ type, phase }) => type === 'read' && phase === undefined),
    };
    return DATA_TYPES[this.data].lags?.(result, known) ?? false;
  }

  /** How long the target of a lagging read had been seen to lag by its end. */
  lagNsOf(read: ClientOperation): number {
    const own = this.reads.filter(({ target, start }) => target === read.target && start <= read.start);
    const lastWhole = own.map((each) => this.lags(each)).lastIndexOf(false);
    return read.end - own[lastWhole + 1]!.start;
  }
}
