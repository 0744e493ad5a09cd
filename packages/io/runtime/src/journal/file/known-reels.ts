// What a reader has found in files. Each is looked through once, and of one that grows only the new part.

import { type Stats, statSync } from 'node:fs';
import type { Reel } from './reel.js';

const FILES_MAX = 8;

interface Known {
  readonly stats: Stats;
  readonly reel: Reel;
}

export class KnownReels {
  /** By path; the most recently used comes last. */
  private readonly known = new Map<string, Known>();

  constructor(private readonly open: (path: string) => Reel) {}

  /** Shows `at` the file as it is now. No file stays open. */
  look<T>(path: string, at: (reel: Reel) => T): T {
    const stats = statSync(path);
    const before = this.known.get(path);
    // A reel that meets damage is not kept.
    this.forget(path);
    const reel = before !== undefined && isStillValid(before, stats) ? before.reel : this.open(path);
    try {
      if (reel !== before?.reel || stats.size > before.stats.size) reel.refresh();
      this.known.set(path, { stats, reel });
      if (this.known.size > FILES_MAX) this.forget(this.known.keys().next().value!);
      return at(reel);
    } finally {
      reel.close();
    }
  }

  forget(path: string): void {
    this.known.delete(path);
  }
}

function isStillValid({ stats: then, reel }: Known, now: Stats): boolean {
  if (now.ino !== then.ino || now.size < Math.max(then.size, reel.sizeBytes)) return false;
  if (now.size === then.size) return now.mtimeMs === then.mtimeMs;
  try {
    return reel.hasLastEntry();
  } finally {
    reel.close();
  }
}
