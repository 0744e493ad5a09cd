// Tells from a history's records how much memory its files would take in a fold.

import type { EngineEvent } from '@netreel/engine';
import { engineEvents } from '@netreel/engine/events';
import { type AnyRecord, isRecord } from '@netreel/sim';
import type { Placed } from '@netreel/views';

type FilePatched = Extract<EngineEvent, { type: 'FilePatched' }>;

const LARGE_FILE_BYTES = 1024 * 1024;

const isPatch = (event: AnyRecord): event is FilePatched => isRecord(engineEvents, event, 'FilePatched');

export const patchesLargeFile = (event: AnyRecord): boolean => isPatch(event) && event.sizeBytes > LARGE_FILE_BYTES;

/** Holes and overwritten bytes do not count. Removed files still do. */
export class WrittenFiles {
  totalBytes = 0;
  private readonly bytesByFile = new Map<string, number>();

  see({ node, record: { body } }: Placed): void {
    if (!isPatch(body)) return;
    const key = `${node} ${body.tree} ${body.path}`;
    const before = this.bytesByFile.get(key) ?? 0;
    const after = Math.min(body.sizeBytes, before + body.bytes.length);
    this.bytesByFile.set(key, after);
    this.totalBytes += after - before;
  }
}
