// With measured computing, a thread waits at a stop until the host's cores have done the work that led there.
// This takes the place of `calibration.ts` and `busy-period.ts`.

import { type CpuMeter, KERNEL_NS } from '@netreel/process';
import { CALL } from '../abi/call-numbers.js';
import type { GuestThread } from '../process/guest-thread.js';
import { CLOCK_WORD } from '../real/clock-page.js';
import { takenReadings } from './readings.js';

const SENDING_CALLS: ReadonlySet<number | undefined> = new Set(
  (
    ['write', 'writev', 'sendto', 'sendmsg', 'sendmmsg', 'sendfile', 'connect', 'accept', 'accept4', 'close'] as const
  ).map((name) => CALL[name]),
);

export class MeasuredWork {
  /** Set while the thread waits for the cores. */
  private withdraw: (() => void) | undefined = undefined;
  private hasTicked = false;

  constructor(
    private readonly thread: GuestThread,
    private readonly meter: CpuMeter,
  ) {}

  get isComputing(): boolean {
    return this.withdraw !== undefined;
  }

  /** Called before the thread runs. Returns the clock readings after which it stopped in the recorded run, if known. */
  begin(): number | undefined {
    if (!this.meter.isReplaying) this.thread.process.space.tracee.beginMeasuring();
    return this.meter.upcoming?.readings;
  }

  /** Makes the next clock reading a stop, so that the thread sees the time that it has used. */
  tick(page: Int32Array): void {
    if (this.meter.isReplaying) return;
    this.hasTicked = true;
    page[CLOCK_WORD.allowed] = takenReadings(page);
  }

  /** Adds the kernel's work for a call that makes a socket send. */
  called(number: number): void {
    const { thread, meter } = this;
    if (SENDING_CALLS.has(number) && thread.sys.descriptors.get(thread.int(0))?.kind === 'socket')
      meter.add(KERNEL_NS.send);
  }

  /** Called at the stop. A spin is free, since its CPU time is that of detecting it. */
  settle(page: Int32Array, spins: boolean): void {
    const { meter, thread } = this;
    const workNs = thread.process.space.tracee.endMeasuring();
    if (!spins) meter.add(workNs + KERNEL_NS.call);
    const ns = meter.settle(this.hasTicked ? 0 : undefined, takenReadings(page));
    this.hasTicked = false;
    if (ns === 0) return;
    thread.usedNs += ns;
    thread.process.usedNs += ns;
    this.withdraw = meter.spend(ns, () => {
      this.withdraw = undefined;
      thread.wake();
    });
  }

  /** Freeing a process's memory keeps a core busy, though nobody waits for it. */
  exited(releaseNs: number): void {
    this.meter.add(releaseNs);
    const ns = this.meter.settle();
    if (ns > 0) this.meter.spend(ns, () => undefined);
  }

  abandon(): void {
    this.withdraw?.();
    this.withdraw = undefined;
  }
}
