// Copies this process with all its memory, including suspended programs. Pages are shared until written, so a copy
// takes milliseconds. The package's README lists what fork(2) loses, and what restores it.

import { randomUUID } from 'node:crypto';
import { closeSync, readdirSync, readlinkSync } from 'node:fs';
import type { ForkCalls } from './fork-calls.js';
import { type ThreadState, loseThreads, pauseThreads, restartThreads, resumeThreads } from './threads.js';
import { forkWholeMemory } from './whole-memory.js';

/** Node.js draws the random bytes of so many UUIDs at once. */
const CACHED_UUIDS = 128;

/**
 * Returns true in the copy, which then has to call `restartThreads`. Its sockets look as if their peers had closed
 * them, and their users reconnect as after any lost connection. Must be called from `setImmediate`, never while the
 * event loop dispatches I/O.
 */
export function duplicate(system: ForkCalls): boolean {
  if (forkProcess(system, { restartsThreads: false }) !== 0) return false;
  endConnections(system);
  return true;
}

/**
 * Returns the copy's process id, 0 in the copy, or -1 if no copy can be made now. The process must run with
 * `--single-threaded`.
 */
export function forkProcess(system: ForkCalls, { restartsThreads = true } = {}): number {
  const others = pauseThreads();
  const copy = others === undefined ? -1 : forkWholeMemory(system);
  if (copy !== 0) {
    resumeThreads();
    return copy;
  }
  for (const address of conditionsOf(others!, system)) system.reinitCondition(address);
  system.reinitLoop();
  Object.defineProperty(process, 'pid', { value: system.processId() });
  // Copies that work side by side would give their temporary files the same names.
  for (let count = 0; count < CACHED_UUIDS; count++) randomUUID();
  loseThreads();
  if (restartsThreads) restartThreads();
  return 0;
}

/** The addresses of the condition variables on which several threads wait, which are those of thread pools. */
function conditionsOf(threads: readonly ThreadState[], { conditionOffset }: ForkCalls): readonly number[] {
  if (conditionOffset === undefined) return [];
  const waiters = new Map<number, number>();
  for (const { futex } of threads) {
    if (typeof futex !== 'object') continue;
    // glibc alternates between two groups of waiters, each with its own futex word.
    const condition = futex.address - (futex.address % 8) - conditionOffset;
    waiters.set(condition, (waiters.get(condition) ?? 0) + 1);
  }
  return [...waiters].filter(([, count]) => count > 1).map(([condition]) => condition);
}

/** Replaces every socket by one whose peer has closed. Standard output stays, and standard input becomes silent. */
function endConnections(system: ForkCalls): void {
  const [here, there] = system.socketPair();
  closeSync(there);
  for (const name of readdirSync('/proc/self/fd')) {
    const file = Number(name);
    if (file <= 2 || file === here || !isSocket(name)) continue;
    system.replaceFile(here, file);
  }
  closeSync(here);
  // The other end stays open in this process, so standard input does not end.
  const [silent] = system.socketPair();
  system.replaceFile(silent, 0);
  closeSync(silent);
}

function isSocket(name: string): boolean {
  try {
    return readlinkSync(`/proc/self/fd/${name}`).startsWith('socket:');
  } catch {
    // The descriptor through which the folder was listed is closed by now.
    return false;
  }
}
