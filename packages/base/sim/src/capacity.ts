// The capacity that a lab gives its disks and servers.

import type { TimeDistribution } from './time-distribution.js';

/** Of each host's disk. What is absent takes no time. */
export interface DiskSpeed {
  readonly syncNs?: TimeDistribution;
  readonly bytesPerSecond?: number;
}

/** Each of a container's workers takes `timeNs` for a request. */
export interface ServiceTime {
  readonly timeNs: TimeDistribution;
  readonly workers: number;
}
