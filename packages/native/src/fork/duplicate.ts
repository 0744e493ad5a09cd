// A copy of this very process, as it is: memory, programs that wait in the middle of a line, all. The system shares the
// pages until one of the two writes to them, so a copy takes milliseconds.
//
// What a copy does not get: threads other than this one, and connections. Node's other threads only help; a process
// that is to be copied runs with `--single-threaded`, and needs none of them. Each connection ends for the copy, as if
// its other side had gone; whoever used it connects again, as after any such loss.

import { closeSync, readFileSync, readdirSync, readlinkSync } from 'node:fs';
import { type SystemCalls, memorySpans } from './system-calls.js';

/** True in the copy. To be called from the event loop's own turn (`setImmediate`), never while it hands out news. */
export function duplicate(system: SystemCalls): boolean {
  if (forkProcess(system) !== 0) return false;
  system.renewLoop();
  endConnections(system);
  return true;
}

/** fork(2) with V8's heap, and without waiters that the copy lacks. Returns the copy's process id, or 0 in the copy. */
export function forkProcess(system: SystemCalls): number {
  const conditions = conditionsOfThreads(system);
  const spans = memorySpans();
  // V8 keeps its heap from copies. Between here and the copy it should need no new page: one would be missing there.
  for (let index = 0; index < spans.length; index++) system.sharePages(spans[index]![0], spans[index]![1]);
  const copy = system.fork();
  if (copy === 0) for (const address of conditions) system.renewCondition(address);
  return copy;
}

/** Numbers of the call by which a thread sleeps until a word in memory changes (futex), on x64 and arm64. */
const SLEEPS = ['202', '98'];

/** Condition variables that several other threads of this process wait for: those of pools of threads. */
function conditionsOfThreads({ conditionOffset, processId }: SystemCalls): readonly number[] {
  if (conditionOffset === undefined) return [];
  const sleepers = new Map<number, number>();
  const own = String(processId());
  for (const thread of readdirSync('/proc/self/task')) {
    if (thread === own) continue;
    const [call, word] = readFileSync(`/proc/self/task/${thread}/syscall`, 'latin1').split(' ');
    if (!SLEEPS.includes(call!)) continue;
    // Two groups of them take turns, each with a word of its own.
    const address = parseInt(word!, 16);
    const condition = address - (address % 8) - conditionOffset;
    sleepers.set(condition, (sleepers.get(condition) ?? 0) + 1);
  }
  return [...sleepers].filter(([, count]) => count > 1).map(([condition]) => condition);
}

/**
 * Every socket becomes the end of a line at whose other end is nobody. Standard output stays, and on standard input
 * nothing comes any more.
 */
function endConnections(system: SystemCalls): void {
  const [here, there] = system.socketPair();
  closeSync(there);
  for (const name of readdirSync('/proc/self/fd')) {
    const file = Number(name);
    if (file <= 2 || file === here || !isSocket(name)) continue;
    system.replaceFile(here, file);
  }
  closeSync(here);
  // Its other end stays open, in this process itself.
  const [silent] = system.socketPair();
  system.replaceFile(silent, 0);
  closeSync(silent);
}

function isSocket(name: string): boolean {
  try {
    return readlinkSync(`/proc/self/fd/${name}`).startsWith('socket:');
  } catch {
    // The folder's own number, gone again.
    return false;
  }
}
