// A recording is a folder of segments: files of JSON lines, named by their start time. The first frame of a segment
// holds the whole cluster and later ones hold changes, so old segments can simply be deleted.

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Cluster, type Item, KINDS, type Kind } from '@netreel/clone';
import { appendWhole, makeFolder } from '@netreel/errors';
import { withChecksum } from './checksum.js';
import type { ClockSetting } from './clock.js';
import { type Delta, deltaOf } from './delta.js';
import type { SeenFrame, Witness } from './seen/seen.js';

export const FORMAT = 5;

/** One without changes shows that the recorder was running. */
export interface Frame extends SeenFrame {
  readonly atMs: number;
  /** Only in the first frame of a segment. */
  readonly format?: number;
  /** Follows `format`, if the wall clock has ever been set. Since format 4. */
  readonly clock?: ClockSetting;
  /** The recorder was not running before this frame, or could not write. */
  readonly isResumed?: boolean;
  readonly put?: Partial<Record<Kind, readonly Item[]>>;
  /** Items that have changed a little, each as a delta of its JSON. Since format 2. */
  readonly edit?: Partial<Record<Kind, readonly (readonly [id: string, delta: Delta])[]>>;
  /** The names of hosts by a hash of their engines' URLs. Since format 2. */
  readonly sources?: Readonly<Record<string, string>>;
  readonly drop?: Partial<Record<Kind, readonly string[]>>;
  /** Containers that were removed before they could be inspected. */
  readonly missed?: number;
  /** Counts the frames of one recorder. Since format 5. */
  readonly number?: number;
  /** The frame before this one, if it had more than a time, for the case that its line is damaged. Since format 5. */
  readonly previous?: Frame;
}

export const HEARTBEAT_MS = 10_000;
/** Between two frames that are further apart, nothing was recorded. */
export const SILENCE_MS = 3 * HEARTBEAT_MS;
const SEGMENT_MS = 3_600_000;
/** A step of the wall clock begins a segment, but no sooner than this after the last such segment. */
const STEP_SEGMENT_MS = 60_000;

export const segmentsIn = (folder: string): { readonly file: string; readonly startMs: number }[] =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => /^\d{13}\.jsonl$/.test(name))
    .sort()
    .map((name) => ({ file: join(folder, name), startMs: parseInt(name, 10) }));

interface FrameFacts {
  readonly missed?: number;
  readonly isLast?: boolean;
  readonly clock?: ClockSetting | undefined;
}

export class SegmentWriter {
  private readonly sources: Record<string, string> = {};
  private hasNewSource = false;
  private last: Cluster | undefined;
  private startMs: number | undefined;
  private lastMs = 0;
  private count = 0;
  private previous: Frame | undefined;
  private clock: ClockSetting | undefined;
  private steppedMs = 0;
  /** The JSON of each item as it was last written, by kind and id. */
  private readonly written = new Map<Kind, ReadonlyMap<string, string>>();

  /**
   * `ringMs`: how much of the past is kept at least. What `witnesses` see waits for the next frame, since a frame
   * of its own would postdate a change that is still being read.
   */
  constructor(
    private readonly folder: string,
    private readonly ringMs = Infinity,
    private readonly witnesses: readonly Pick<Witness, 'take'>[] = [],
  ) {
    makeFolder(folder, 0o700);
  }

  nameSource(key: string, host: string): void {
    [this.sources[key], this.hasNewSource] = [host, true];
  }

  /** After a failed write, the next one starts a new segment. */
  write(nowMs: number, cluster: Cluster, { missed = 0, isLast = false, clock }: FrameFacts = {}): void {
    // A change can be dated before the last frame.
    const atMs = Math.max(nowMs, this.lastMs + 1);
    const isResumed = this.startMs === undefined;
    const hasStepped = clock !== this.clock && (isLast || atMs - this.steppedMs >= STEP_SEGMENT_MS);
    if (hasStepped && !isResumed) this.steppedMs = atMs;
    const isNew = isResumed || hasStepped || atMs - this.startMs! >= Math.min(SEGMENT_MS, this.ringMs / 4);
    if (isNew) {
      this.written.clear();
      this.clock = clock;
    }
    const frame: Frame = {
      atMs,
      ...(isNew ? { format: FORMAT, ...(clock && { clock }), isResumed } : {}),
      ...((isNew || this.hasNewSource) && { sources: this.sources }),
      ...((isNew || cluster !== this.last) && this.changes(cluster)),
      ...(missed === 0 ? {} : { missed }),
    };
    for (const witness of this.witnesses) Object.assign(frame, witness.take(isNew || atMs - this.lastMs > SILENCE_MS));
    [this.last, this.hasNewSource] = [cluster, false];
    const isEmpty = Object.keys(frame).length === 1;
    if (isEmpty && !isLast && atMs - this.lastMs < HEARTBEAT_MS / 2) return;
    const startMs = isNew ? atMs : this.startMs!;
    this.startMs = undefined;
    if (isNew) this.deleteBefore(atMs - this.ringMs);
    const line = withChecksum({ ...frame, number: ++this.count, previous: isResumed ? undefined : this.previous });
    appendWhole(join(this.folder, `${startMs}.jsonl`), `${line}\n`, 0o600);
    this.previous = isEmpty ? undefined : structuredClone(frame);
    [this.startMs, this.lastMs] = [startMs, atMs];
  }

  private changes(cluster: Cluster): Pick<Frame, 'put' | 'edit' | 'drop'> {
    const changes: { [Key in 'put' | 'edit' | 'drop']?: NonNullable<Frame[Key]> } = {};
    for (const kind of KINDS) {
      const before = this.written.get(kind) ?? new Map<string, string>();
      const now = new Map(cluster[kind].map((item) => [item.id, JSON.stringify(item)]));
      const [put, edit]: [Item[], [string, Delta][]] = [[], []];
      for (const item of cluster[kind]) {
        const [old, text] = [before.get(item.id), now.get(item.id)!];
        if (old === text) continue;
        const delta = old === undefined ? undefined : deltaOf(old, text);
        if (delta && JSON.stringify(delta).length < text.length / 2) edit.push([item.id, delta]);
        else put.push(item);
      }
      const drop = [...before.keys()].filter((id) => !now.has(id));
      if (put.length > 0) (changes.put ??= {})[kind] = put;
      if (edit.length > 0) (changes.edit ??= {})[kind] = edit;
      if (drop.length > 0) (changes.drop ??= {})[kind] = drop;
      if (put.length + edit.length + drop.length > 0) this.written.set(kind, now);
    }
    return changes;
  }

  private deleteBefore(oldestMs: number): void {
    const expired = segmentsIn(this.folder).filter(({ startMs }) => startMs <= oldestMs);
    for (const { file } of expired.slice(0, -1)) rmSync(file);
  }
}
