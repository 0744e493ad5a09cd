// With NODE_DEBUG=netreel-time, each trial prints where its wall time went.

import { debuglog } from 'node:util';
import type { SimTime } from '@netreel/sim';
import type { ScenarioOperator } from '@netreel/world';

const log = debuglog('netreel-time');

export class TimeSplit {
  private readonly ms = { start: 0, load: 0, settling: 0, checks: 0 };
  private lastMs = performance.now();

  static ifWanted(): TimeSplit | undefined {
    return log.enabled ? new TimeSplit() : undefined;
  }

  windowEnded({ finalReads: { all } }: ScenarioOperator, now: SimTime): void {
    const isLoaded = all.some(({ run, step }) => now < run.startedAt + step.workload!.lastsNs);
    this.add(isLoaded ? 'load' : this.ms.load === 0 ? 'start' : 'settling');
  }

  end(): void {
    this.add('checks');
    log('%j', Object.fromEntries(Object.entries(this.ms).map(([part, ms]) => [part, Math.round(ms)])));
  }

  private add(part: keyof typeof this.ms): void {
    const nowMs = performance.now();
    this.ms[part] += nowMs - this.lastMs;
    this.lastMs = nowMs;
  }
}
