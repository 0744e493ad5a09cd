// The size of a file, and its way to the disk: truncate(2), fallocate(2), fsync(2) and their relatives.

import { type Errno, OPEN, OpenFile } from '@netreel/process';
import type { Blocking, CallTable, Result, Thread } from '../contract.js';
import { usable } from './guest-file.js';
import { openFlaw, truncate } from './open.js';
import { named } from './status.js';
import { treeOf } from './trees.js';

const FALLOCATE = { KEEP_SIZE: 1, PUNCH_HOLE: 2, ZERO_RANGE: 16 } as const;
const ZEROS = new Uint8Array(0x10_0000);
const ADVICE_MAX = 5;

/** Their handlers. */
export const STORAGE_CALLS: CallTable = {
  truncate(thread) {
    const found = thread.long(1) < 0 ? 'EINVAL' : named(thread);
    if (typeof found === 'string') return found;
    if (found.status.kind !== 'file' && found.status.kind !== 'folder') return 'EINVAL';
    return openFlaw(thread, found, OPEN.WRONLY) ?? truncate(thread, found, thread.long(1));
  },

  ftruncate(thread) {
    const file = usable(thread, thread.int(0));
    return file instanceof OpenFile && thread.long(1) >= 0 ? file.resize(thread.long(1)) : 'EINVAL';
  },

  fallocate(thread) {
    const [file, mode, from, length] = [usable(thread, thread.int(0)), thread.int(1), thread.long(2), thread.long(3)];
    if (from < 0 || length <= 0) return 'EINVAL';
    const action = mode & ~FALLOCATE.KEEP_SIZE;
    if (action !== 0 && action !== FALLOCATE.ZERO_RANGE && mode !== (FALLOCATE.PUNCH_HOLE | FALLOCATE.KEEP_SIZE)) {
      return 'ENOTSUP';
    }
    if (!(file instanceof OpenFile)) return file.kind === 'pipe' ? 'ESPIPE' : 'ENODEV';
    if ((file.flags & OPEN.ACCMODE) === OPEN.RDONLY) return 'EBADF';
    if (file.kind !== 'file') return 'ENODEV';
    const sizeBytes = file.inode.sizeBytes();
    return (
      (action === 0 ? undefined : zero(file, from, Math.min(from + length, sizeBytes)))
      ?? (action === mode && from + length > sizeBytes ? file.resize(from + length) : undefined)
    );
  },

  fsync: (thread) => sync(thread, false),
  fdatasync: (thread) => sync(thread, true),
  sync: (thread) => void treeOf(thread.sys).sync?.(),
  syncfs(thread) {
    usable(thread, thread.int(0));
    return void treeOf(thread.sys).sync?.();
  },

  // These three only concern the page cache. Even sync_file_range(2) promises nothing after a power loss.
  sync_file_range: (thread) =>
    !(usable(thread, thread.int(0)) instanceof OpenFile)
      ? 'ESPIPE'
      : thread.long(1) < 0 || thread.long(2) < 0 || (thread.int(3) & ~7) !== 0
        ? 'EINVAL'
        : undefined,
  readahead: (thread) => (usable(thread, thread.int(0)).kind === 'file' ? undefined : 'EINVAL'),
  fadvise64: (thread) =>
    usable(thread, thread.int(0)).kind === 'pipe'
      ? 'ESPIPE'
      : thread.long(2) < 0 || thread.int(3) >>> 0 > ADVICE_MAX
        ? 'EINVAL'
        : undefined,
};

function sync(thread: Thread, isDataOnly: boolean): Result | Blocking {
  const file = usable(thread, thread.int(0));
  if (!(file instanceof OpenFile)) return 'EINVAL';
  const delayNs = file.syncDelayNs;
  return delayNs === 0 ? file.sync(false, isDataOnly) : syncSlowly(thread, file, isDataOnly, delayNs);
}

/** No caught signal interrupts the wait for a disk. */
function* syncSlowly(thread: Thread, file: OpenFile, isDataOnly: boolean, delayNs: number): Blocking {
  yield* thread.fallBehind('sync', delayNs);
  return file.sync(true, isDataOnly);
}

function zero(file: OpenFile, from: number, to: number): Errno | undefined {
  const { flags } = file;
  file.flags &= ~OPEN.APPEND;
  let count: number | Errno = 0;
  for (let at = from; at < to && typeof count === 'number'; at += ZEROS.length) {
    count = file.writeAt(at, ZEROS.subarray(0, to - at));
  }
  file.flags = flags;
  return typeof count === 'string' ? count : undefined;
}
