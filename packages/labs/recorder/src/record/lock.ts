// Keeps a second recorder out of a folder by flock(2), which the kernel releases however the holder ends.

import { spawnSync } from 'node:child_process';
import { closeSync, constants, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT, UserError, isDiskFull, writeWhole, makeFolder } from '@netreel/errors';

/** Of open(2) on macOS. */
const O_EXLOCK = 0x20;
/** It follows the pid of a recorder that holds the lock. */
const LOCKED = '\n';

/** Returns the function that releases the lock. */
export function lockFolder(folder: string): () => void {
  makeFolder(folder, 0o700);
  const file = join(folder, 'recorder.pid');
  const other = textOf(file);
  // Recorders up to 0.6.0 have only this file, as do those on a system without flock.
  const isRunning = /^\d+$/.test(other) && Number(other) !== process.pid && isRecorder(other);
  const lock = isRunning ? undefined : take(folder);
  if (lock === undefined) {
    const holder = Number(other) > 0 ? `process ${Number(other)}` : 'another process';
    throw new UserError(EXIT.wrong, `${holder} is already recording into ${folder}; choose another --dir`);
  }
  try {
    writeWhole(file, `${process.pid}${lock.isHeld ? LOCKED : ''}`);
  } catch (error) {
    // The lock needs no space, and the recorder that holds it may free some by deleting expired segments.
    if (!lock.isHeld || !isDiskFull(error)) {
      closeSync(lock.descriptor);
      throw error;
    }
    rmSync(file, { force: true });
  }
  return () => {
    rmSync(file, { force: true });
    closeSync(lock.descriptor);
  };
}

/** Undefined if another process has the lock. */
function take(folder: string): { readonly descriptor: number; readonly isHeld: boolean } | undefined {
  if (process.platform === 'darwin') {
    try {
      return { descriptor: openSync(folder, O_EXLOCK | constants.O_NONBLOCK), isHeld: true };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return undefined;
    }
  }
  // Node.js has no flock. The lock belongs to the open file, so it outlives the program that takes it.
  const descriptor = openSync(folder, 'r');
  const { status, stderr } = spawnSync('flock', ['-n', '0'], { stdio: [descriptor, 'ignore', 'pipe'] });
  if (status !== 1 || stderr.length > 0) return { descriptor, isHeld: status === 0 };
  closeSync(descriptor);
  return undefined;
}

const isRecorder = (pid: string): boolean => /netreel\0record\0/.test(textOf(`/proc/${pid}/cmdline`));

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
