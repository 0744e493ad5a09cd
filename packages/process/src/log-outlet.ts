// Where a container's output goes when no program of the lab reads it: into a log, to a client, to a terminal. Those
// take a lot at once, and then so much a second: whoever writes faster for long has to wait, as for a disk.

import { SECOND, type SimTime } from '@netreel/sim';
import type { Outlet } from './contract.js';
import { CALL, type ProcessPort } from './process-port.js';

const MEBIBYTE = 1_048_576;
/** Taken at once. */
export const OUTPUT_BURST_BYTES = 16 * MEBIBYTE;
/** Taken in a second, for as long as it lasts. */
export const OUTPUT_BYTES_A_SECOND = MEBIBYTE;
/** How much has to be taken before a writer that waits goes on. */
const ROOM_BYTES = 65_536;

export class LogOutlet implements Outlet {
  onRoom: (() => void) | undefined = undefined;
  /** Written and not taken yet, as of `at`. */
  private backlogBytes = 0;
  private at: SimTime = 0;
  private isDue = false;

  constructor(private readonly port: ProcessPort) {}

  written(sizeBytes: number): void {
    this.settle();
    this.backlogBytes += sizeBytes;
  }

  get full(): boolean {
    if (this.backlogBytes <= OUTPUT_BURST_BYTES) return false;
    this.settle();
    if (this.backlogBytes <= OUTPUT_BURST_BYTES) return false;
    this.wakeLater();
    return true;
  }

  private settle(): void {
    const now = this.port.now();
    const taken = Math.floor((now - this.at) / SECOND * OUTPUT_BYTES_A_SECOND);
    if (taken <= 0) return;
    this.backlogBytes = Math.max(0, this.backlogBytes - taken);
    this.at = now;
  }

  /** Whoever finds it full waits for room: that comes by itself. */
  private wakeLater(): void {
    if (this.isDue) return;
    this.isDue = true;
    const excess = this.backlogBytes - OUTPUT_BURST_BYTES + ROOM_BYTES;
    this.port.schedule(this.port.now() + Math.ceil(excess / OUTPUT_BYTES_A_SECOND * SECOND), CALL, () => {
      this.isDue = false;
      this.settle();
      const wake = this.onRoom;
      this.onRoom = undefined;
      wake?.();
    });
  }
}
