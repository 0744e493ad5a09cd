// Finds the moments at which a power loss tests a program's syncs: when a message has left while its sender has
// unsynced writes, and between two syncs.

import type { Activity } from '@netreel/host';
import type { Moment } from '@netreel/schedules';
import { MICROSECOND, SECOND, type SimTime } from '@netreel/sim';

/** A message has left its host after this time. */
const DEPARTURE_NS = 300 * MICROSECOND;
/** Syncs that lie further apart are taken to be unrelated. */
const SYNC_GAP_NS_MAX = SECOND;
const FILES_MAX = 64;

/** Something that a program did. Those with the same `sort`, by default `what`, are alike. */
export type Occurrence = Pick<Moment, 'kind' | 'at' | 'calls' | 'isSync'> & {
  readonly what: string;
  readonly sort?: string;
};

/** Those of one container. */
export class UnsyncedWrites {
  /** The paths, with the latest write last. */
  private readonly files = new Set<string>();
  private readonly everSynced = new Set<string>();
  /** When the messages on their way out will have left. */
  private departures: SimTime[] = [];
  private lastSync: Occurrence | undefined;

  /** Returns the earlier moments that this call proves. `calls` counts the file calls of its instant. */
  see({ at, file }: Activity, calls: number): Occurrence[] {
    const found = this.departedBefore(at);
    if (file === undefined) {
      if (this.departures.at(-1) !== at + DEPARTURE_NS) this.departures.push(at + DEPARTURE_NS);
      return found;
    }
    const { call, path, source } = file;
    const { files, lastSync } = this;
    const isMoved = source !== undefined && files.delete(source);
    files.delete(path);
    if (call === 'sync') files.clear();
    if (isMoved || call === 'write' || call === 'truncate') files.add(path);
    if (files.size > FILES_MAX) files.delete(files.values().next().value!);
    if (call !== 'fsync') return found;
    this.everSynced.add(path);
    this.lastSync = { kind: 'sync', what: nameOf(path), at, calls };
    if (lastSync === undefined || at - lastSync.at > SYNC_GAP_NS_MAX) return found;
    return [...found, { ...lastSync, what: `${lastSync.what}, before ${nameOf(path)}` }];
  }

  private departedBefore(now: SimTime): Occurrence[] {
    const departed = this.departures.filter((at) => at < now);
    this.departures = this.departures.slice(departed.length);
    if (departed.length === 0 || this.files.size === 0) return [];
    const paths = [...this.files].reverse();
    // A program relies on the files that it syncs. The others may be mere logs.
    const durable = paths.find((path) => this.everSynced.has(path));
    const [what, sort] = [nameOf(durable ?? paths[0]!), durable === undefined ? 'other' : 'durable'];
    return departed.map((at) => ({ kind: 'unsynced', what, sort, at }));
  }
}

/** The end of a file's name, which fits twice into a moment's label. */
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1).slice(-19);
