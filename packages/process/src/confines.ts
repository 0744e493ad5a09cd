// What a container was given when it was made, as its files in /proc and /sys show it.

import type { ResourceLimits } from './resource-limits.js';

export interface Confines {
  /** Its id, which names its control group. */
  readonly id: string;
  /** Bytes; 0 for no limit, as for all numbers here. */
  readonly memoryBytes: number;
  readonly memoryAndSwapBytes: number;
  /** Microseconds of processor time in each period. */
  readonly cpuQuotaUs: number;
  readonly cpuPeriodUs: number;
  readonly cpuShares: number;
  /** `0-1`; empty for all. */
  readonly cpuSet: string;
  readonly processes: number;
  readonly sharedMemoryBytes: number;
  readonly limits: ResourceLimits;
  /** The numbers of the capabilities that root has in it, capabilities(7). */
  readonly capabilities: readonly number[];
  /** Programs cannot get more rights than the one that starts them has. */
  readonly noNewPrivileges: boolean;
  /** `net.core.somaxconn` to its value. */
  readonly settings: ReadonlyMap<string, string>;
  /** Paths that have something mounted on them. */
  readonly mounts: readonly { readonly target: string; readonly readOnly: boolean }[];
  readonly standIn?: () => StandInContext;
}

/** What the engine tells a stand-in about its container. */
export interface StandInContext {
  readonly image: string;
  /** Whether it exits at once instead of serving. */
  readonly isJob: boolean;
  /** Such as `80/tcp`. */
  readonly ports: readonly string[];
  /** Further ports, which it skips silently if they are taken. */
  readonly guessedPorts: readonly string[];
  /** Reports that it has answered a process of its own container. */
  answered(): void;
}

/** The numbers in a list such as `0,2-3`. */
export function processorsIn(cpuSet: string, there: number): readonly number[] {
  const all = Array.from({ length: there }, (_, index) => index);
  if (cpuSet === '') return all;
  const ranges = cpuSet.split(',').map((part) => part.split('-').map(Number));
  return all.filter((index) => ranges.some(([first = 0, last = first]) => index >= first && index <= last));
}
