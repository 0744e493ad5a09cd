// Gives records the payloads that their history holds only as digests. The run is re-executed beside the reader, from
// the first such record on and no further than the reader has come.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { historyCodec } from '@netreel/protocol';
import type { Journal } from '@netreel/runtime';
import { UserError } from '@netreel/scenario';
import { type Commit, type HistoryRecord, MILLISECOND, type SimTime, assert, formatTime,
  isOmitted } from '@netreel/sim';
import type { Placed } from '@netreel/views';
import { type ReplayPlan, readReplayPlan } from './recorded-inputs.js';
import { Reexecution } from './reexecution.js';

/** Virtual time between two turns of the event loop: a console goes on serving meanwhile. */
const STRETCH_NS = 10 * MILLISECOND;

export interface RestoreOptions {
  /** Records to pass on; all by default. */
  readonly wanted?: (placed: Placed) => boolean;
  /** Is told once if the run cannot be re-executed; records then keep their digests. Without it that is an error. */
  readonly notice?: (text: string) => void;
}

/** `batches` are records of `run`, in the order of the run. */
export async function* withPayloads(journal: Journal, run: string, batches: AsyncIterable<readonly Placed[]>,
  { wanted = () => true, notice }: RestoreOptions = {}): AsyncGenerator<readonly Placed[]> {
  let source: PayloadSource | undefined;
  let hasFailed = false;
  for await (const batch of batches) {
    const records = batch.filter(wanted);
    for (const [place, { node, record }] of records.entries()) {
      if (hasFailed || !isOmitted(record)) continue;
      try {
        source ??= new PayloadSource(await readReplayPlan(journal, run));
        records[place] = { node, record: await source.restore(node, record) };
      } catch (error) {
        if (!(error instanceof UserError)) throw error;
        const text = `payloads from ${formatTime(record.at)} on are stored as digests, and only re-execution ` +
          `restores them: ${error.message}`;
        if (notice === undefined) throw new UserError(error.exit, text);
        notice(text);
        hasFailed = true;
      }
    }
    yield records;
  }
}

class PayloadSource {
  private readonly reexecution: Reexecution;
  /** By node: its records in the window that holds `wantedAt`. */
  private readonly window = new Map<number, readonly HistoryRecord[]>();
  private wantedAt: SimTime = 0;

  constructor(plan: ReplayPlan) {
    this.reexecution = new Reexecution(plan, { sink: (commit, node) => this.keep(commit, node) });
  }

  async restore(node: number, { at, sequence }: HistoryRecord): Promise<HistoryRecord> {
    const { reexecution, reexecution: { world } } = this;
    this.wantedAt = at;
    for (let until = world.until; until < at;) {
      until = Math.min(at, Math.max(until, world.planner.earliest()) + STRETCH_NS);
      reexecution.runUntil(until);
      await nextTurn();
    }
    reexecution.runUntil(at + 1);
    const records = this.window.get(node);
    const record = records?.[sequence - records[0]!.sequence];
    assert(record !== undefined, 'a re-execution with the recorded links has the recorded records');
    return record;
  }

  private keep(commit: Commit, node: number): void {
    if (commit.until <= this.wantedAt) return;
    // A copy: the simulation reuses the buffers of frames.
    const copy = historyCodec.decodeCommit(historyCodec.encodeCommit(commit));
    if (copy.ok) this.window.set(node, copy.commit.records);
  }
}
