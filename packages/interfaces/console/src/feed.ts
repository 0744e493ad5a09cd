// Pushes a run to its followers as the index grows. Recorded and live runs take the same path.

import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { RunIndex } from '@netreel/lab';
import type { LabSpec } from '@netreel/sim';
import { linksCutBy, playedHistory } from '@netreel/views';
import type { Growth } from './api.js';

type Listener = (growth: Growth) => void;

const PUSH_EVERY_MS = 200;
const NOTHING_SEEN = { changes: 0, workloads: 0, faults: -1 };

/** The virtual time of the lab that records the run; undefined once it no longer does. */
export type LabClock = () => Promise<number | undefined>;

export class RunFeed {
  isLive: boolean;
  private isRead = false;
  private isClosed = false;
  private trouble = '';
  private pushedMs = 0;
  private reading: Promise<void> | undefined;
  private readonly listeners = new Map<Listener, typeof NOTHING_SEEN>();

  /** `now`: a moment that the run is known to have reached, as time passes in a quiet lab without a record. */
  constructor(
    readonly index: RunIndex,
    private readonly lab: LabSpec,
    private now: number,
    private readonly clock?: LabClock,
  ) {
    this.isLive = clock !== undefined;
    void this.poll();
  }

  get end(): number {
    return Math.max(this.now, this.index.state.end);
  }

  get isFollowed(): boolean {
    return this.listeners.size > 0;
  }

  /** Pushes all there is, and then what comes, until the returned function is called. */
  follow(listener: Listener): () => void {
    this.listeners.set(listener, NOTHING_SEEN);
    this.push(listener);
    return () => {
      this.listeners.delete(listener);
    };
  }

  /** Reads what has been recorded by now. */
  update(): Promise<void> {
    this.reading ??= this.read().finally(() => {
      this.reading = undefined;
    });
    return this.reading;
  }

  close(): void {
    this.isClosed = true;
  }

  /** Everything, or what a listener has not seen. */
  growth(seen = NOTHING_SEEN): Growth {
    const {
      overview: { faults },
      state: {
        overview: { changes, workloads },
        records,
        lastWindow,
      },
    } = this.index;
    const { end, isRead, isLive, trouble } = this;
    return {
      end,
      lastWindow,
      records,
      isRead,
      isLive,
      trouble,
      changes: changes.slice(seen.changes),
      workloads: workloads.ended.slice(seen.workloads),
      ...(seen.faults === faults.version ? {} : { faults: faults.spans, ...this.cuts(), ...this.played() }),
    };
  }

  private cuts(): Pick<Growth, 'cuts'> {
    if (this.lab.underlay.links === undefined) return {};
    const cuts = this.index.state.overview.faults.map(({ from, until, rules }) => ({
      from,
      until,
      links: linksCutBy(this.lab, [...rules.values()]),
    }));
    return { cuts };
  }

  private played(): Pick<Growth, 'played'> {
    // Only a finished run has told its end beforehand. A replay still plays at that moment.
    const end = this.isLive || (this.now === 0 && !this.isRead) ? Infinity : this.end + 1;
    const played = this.index.state.overview.faults.flatMap(
      ({ from, until, rules }) => playedHistory([...rules.values()], this.lab, { from, until: until ?? end }) ?? [],
    );
    return played.length === 0 ? {} : { played };
  }

  private async poll(): Promise<void> {
    await this.update();
    while (this.isLive && !this.isClosed) {
      await sleep(PUSH_EVERY_MS);
      if (this.isFollowed) await this.update();
    }
  }

  private async read(): Promise<void> {
    if (this.isRead) return;
    try {
      const now = await this.clock?.();
      await this.index.advance(async () => {
        if (performance.now() - this.pushedMs > 2 * PUSH_EVERY_MS) this.pushAll();
        await nextTurn();
        return !this.isClosed;
      });
      this.isLive = now !== undefined;
      this.now = now ?? this.now;
      if (!this.isLive && !this.isClosed) await this.index.finish();
    } catch (error) {
      this.isLive = false;
      this.trouble = (error as Error).message;
    }
    this.isRead = !this.isLive;
    this.pushAll();
  }

  private pushAll(): void {
    this.pushedMs = performance.now();
    for (const listener of this.listeners.keys()) this.push(listener);
  }

  private push(listener: Listener): void {
    const { overview } = this.index;
    const growth = this.growth(this.listeners.get(listener));
    this.listeners.set(listener, {
      changes: overview.state.changes.length,
      workloads: overview.state.workloads.ended.length,
      faults: overview.faults.version,
    });
    listener(growth);
  }
}
