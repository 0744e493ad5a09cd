// The bytes, drops and queues of all links over a run, in bounded memory.

import type { LinkEvent, LinkSink } from '@netreel/host';
import { MILLISECOND, type SimTime } from '@netreel/sim';
import type { LinkSample, LinkSamples } from './link-loads.js';

const SAMPLES_MAX = 100_000;
const QUEUE_CHANGES: Readonly<Record<LinkEvent, number>> = { dequeued: -1, enqueued: 1, sent: 0, dropped: 0 };

export class LinkLog implements LinkSink {
  private intervalNs = 10 * MILLISECOND;
  private knownUntil = 0;
  private links: LinkSample[][];
  private count = 0;
  private pending: { link: number; event: LinkEvent; at: SimTime; sizeBytes: number }[] = [];

  constructor(
    linkCount: number,
    private readonly samplesMax = Math.max(SAMPLES_MAX, linkCount),
  ) {
    this.links = Array.from({ length: linkCount }, () => []);
  }

  get samples(): LinkSamples {
    return { intervalNs: this.intervalNs, knownUntil: this.knownUntil, links: this.links };
  }

  add(link: number, event: LinkEvent, at: SimTime, sizeBytes: number): void {
    this.pending.push({ link, event, at, sizeBytes });
  }

  /** No further event comes for a moment before `until`. */
  settle(until: SimTime): void {
    const due = this.pending.filter(({ at }) => at < until);
    this.pending = this.pending.filter(({ at }) => at >= until);
    // Departures come first, so that a packet which passes a queue in no time does not count.
    due.sort((a, b) => a.at - b.at || QUEUE_CHANGES[a.event] - QUEUE_CHANGES[b.event]);
    for (const { link, event, at, sizeBytes } of due) {
      const queue = (this.links[link]!.at(-1)?.[3] ?? 0) + QUEUE_CHANGES[event];
      const [bytes, drops] = [event === 'sent' ? sizeBytes : 0, event === 'dropped' ? 1 : 0];
      this.append(link, [Math.floor(at / this.intervalNs), bytes, drops, queue, queue]);
    }
    this.knownUntil = Math.max(this.knownUntil, until);
    while (this.count > this.samplesMax) this.coarsen();
  }

  /** Intervals stay round: 10, 50, 100, 500 ms and so on. */
  private coarsen(): void {
    const factor = String(this.intervalNs).startsWith('1') ? 5 : 2;
    const finer = this.links;
    this.links = finer.map(() => []);
    this.count = 0;
    this.intervalNs *= factor;
    for (const [link, samples] of finer.entries()) {
      for (const [interval, ...values] of samples) this.append(link, [Math.floor(interval / factor), ...values]);
    }
  }

  private append(link: number, sample: LinkSample): void {
    const samples = this.links[link]!;
    const [interval, bytes, drops, queue, peakQueue] = sample;
    if (samples.at(-1)?.[0] === interval) {
      const [, bytesBefore, dropsBefore, , peakBefore] = samples.pop()!;
      samples.push([interval, bytesBefore + bytes, dropsBefore + drops, queue, Math.max(peakBefore, peakQueue)]);
    } else {
      samples.push(sample);
      this.count++;
    }
  }
}
