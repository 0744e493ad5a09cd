// When a live lab in one process appends its windows to the journal. A window that takes an input or lets anything
// out is stored at once. Other windows, such as those of health checks, follow from what is stored already: they wait,
// so that many are compressed together.

import { roundBytes } from '@netreel/runtime';
import { SECOND, type SimTime } from '@netreel/sim';
import type { Recorder } from '../record/record.js';

const DEFERRED_MS_MAX = 300_000;
/** The lab stands still while it compresses, so its rounds are smaller than those of a run. */
const ROUND_SHARE = 1 / 4;
/** An input acts in the first window that follows its moment. Its consequences are stored at once for so long. */
const AFTER_INPUT_NS = SECOND;

export class DeferredStore {
  private eagerUntil: SimTime = 0;
  private timer: NodeJS.Timeout | undefined;
  /** The last append. Once one has failed, all later ones fail with it. */
  private appended = Promise.resolve();

  constructor(private readonly recorder: Pick<Recorder, 'flush' | 'pendingBytes' | 'pendingNodes'>) {}

  inputAdmitted(at: SimTime): void {
    this.eagerUntil = at + AFTER_INPUT_NS;
  }

  /** `hasOutput`: the window has answers, or anything else for the outside. */
  async windowEnded(from: SimTime, hasOutput: boolean): Promise<void> {
    const isFull = this.recorder.pendingBytes >= ROUND_SHARE * roundBytes(this.recorder.pendingNodes);
    if (hasOutput || from <= this.eagerUntil || isFull) return this.store();
    // The next window reports a failure of this append.
    this.timer ??= setTimeout(() => {
      this.store().catch(() => undefined);
    }, DEFERRED_MS_MAX).unref();
    return this.appended;
  }

  /** Appends all windows so far. */
  store(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    return (this.appended = this.appended.then(() => this.recorder.flush()));
  }
}
