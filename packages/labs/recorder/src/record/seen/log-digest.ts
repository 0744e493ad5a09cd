// Reduces the new lines of a container's log to a bounded number of entries.

import {
  LINE_LENGTH_MAX,
  type Line,
  complaintIn,
  errorAt,
  finderFor,
  isGoodStatus,
  namesSecret,
  requestIn,
} from '@netreel/clone';
import type { LogEntry } from './seen.js';

/** Different errors in one reading. */
const ERRORS_MAX = 8;
const PATHS_MAX = 50;

export class LogDigest {
  /** The numbers of the paths that have failed, and not been answered well since. */
  private readonly failed = new Map<string, number>();
  private lastNumber = 0;
  private awaitsSuccess = false;
  /** The errors of the reading before. */
  private ongoing: ReadonlySet<string> = new Set();

  /** `names` are known to be hosts. */
  entriesOf(lines: readonly Line[], names: ReadonlySet<string>, secrets: string): LogEntry[] {
    const find = finderFor(names, secrets);
    const read = lines.map(({ atMs, text }, place) => {
      const error = errorAt(lines, place, find);
      const said = error ? undefined : complaintIn(text, names);
      const complaint = said && namesSecret(said, names, secrets) ? undefined : said;
      return { entry: { atMs, error, complaint }, ...requestIn(text.slice(0, LINE_LENGTH_MAX)) };
    });
    const kept = this.thinned(read.map(({ entry }) => entry).filter(({ error, complaint }) => error ?? complaint));
    return read.flatMap(({ entry, path, status }): LogEntry | [] => {
      if (kept.has(entry)) {
        this.awaitsSuccess = true;
        return { ...entry, request: path === undefined ? undefined : this.numberOf(path, entry.atMs) };
      }
      if (path === undefined || !isGoodStatus(status)) return [];
      const request = this.failed.get(path);
      if (request === undefined && !this.awaitsSuccess) return [];
      this.failed.delete(path);
      this.awaitsSuccess = false;
      return { atMs: entry.atMs, isServed: true, request };
    });
  }

  /** The last of each error. A new one also keeps its first and a middle one, which show that it repeats. */
  private thinned(entries: readonly LogEntry[]): Set<LogEntry> {
    const groups = new Map<string, LogEntry[]>();
    // Failed connections get their places first.
    for (const entry of [...entries].sort((a, b) => Number(!a.error) - Number(!b.error))) {
      const key = JSON.stringify(entry.error ?? entry.complaint);
      if (!groups.has(key) && groups.size < ERRORS_MAX) groups.set(key, []);
      groups.get(key)?.push(entry);
    }
    const kept = [...groups].flatMap(([key, all]) =>
      this.ongoing.has(key) ? all.at(-1)! : [all[0]!, all[all.length >> 1]!, all.at(-1)!],
    );
    this.ongoing = new Set(groups.keys());
    return new Set(kept);
  }

  /** Numbers follow the time, so that a later recorder does not use them again. */
  private numberOf(path: string, atMs: number): number {
    if (!this.failed.has(path)) {
      if (this.failed.size === PATHS_MAX) this.failed.delete(this.failed.keys().next().value!);
      this.lastNumber = Math.max(atMs, this.lastNumber + 1);
      this.failed.set(path, this.lastNumber);
    }
    return this.failed.get(path)!;
  }
}
