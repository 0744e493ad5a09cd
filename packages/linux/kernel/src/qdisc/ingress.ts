// The ingress qdisc holds no frames: its filters let them pass, drop them or redirect them.

import { NEVER, type SimTime } from '@netreel/sim';
import { ETHERNET, type Frame } from '@netreel/wire';
import { Discipline } from './discipline.js';
import type { IngressSettings, TrafficAction } from './tables.js';

export class Ingress extends Discipline<IngressSettings> {
  /** The action that drops or redirects a frame that has arrived. Linux has taken its Ethernet header off by now. */
  judge(frame: Frame, now: SimTime): TrafficAction | undefined {
    const { counters, row } = this;
    if (row.filters.length === 0) return undefined;
    const sizeBytes = frame.length - ETHERNET.LENGTH;
    const action = this.classifier.select(row.filters, frame, sizeBytes, now)?.action;
    counters.sentBytes += sizeBytes;
    counters.sentPackets++;
    if (action !== undefined && action.kind !== 'mirred') counters.dropped++;
    return action;
  }

  protected enqueue(): void {}

  protected dequeue(): undefined {
    return undefined;
  }

  readyAt(): SimTime {
    return NEVER;
  }

  protected drain(): readonly Frame[] {
    return [];
  }
}
