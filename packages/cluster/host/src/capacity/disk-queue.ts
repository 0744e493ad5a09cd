// The speed of a host's disk. It writes the data of all containers in turn, and a sync waits for all that came before.

import { type DiskSpeed, type Machine, SECOND, type SimTime, drawNs } from '@netreel/sim';

export class DiskQueue {
  private busyUntil: SimTime = 0;

  constructor(
    private readonly machine: Machine,
    private readonly speed: DiskSpeed,
  ) {}

  write(sizeBytes: number): void {
    const { bytesPerSecond = Infinity } = this.speed;
    this.busyUntil = Math.max(this.busyUntil, this.machine.now()) + Math.ceil((sizeBytes * SECOND) / bytesPerSecond);
  }

  /** Each call draws the time of one sync. */
  syncDelayNs(beginsAt: SimTime): number {
    return Math.max(0, this.busyUntil - beginsAt) + drawNs(this.speed.syncNs ?? 0, this.machine.random('disk-sync'));
  }

  powerLost(): void {
    this.busyUntil = 0;
  }
}
