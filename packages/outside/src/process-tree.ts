// Processes of this machine that one process started, and theirs.

import { readFileSync } from 'node:fs';

/** Who was started first stands first. */
export function startedBy(pid: number): readonly number[] {
  return childrenOf(pid).flatMap((child) => [child, ...startedBy(child)]);
}

export function signalAll(pids: readonly number[], signal: NodeJS.Signals | number): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch {
      // It ended a moment ago.
    }
  }
}

function childrenOf(pid: number): readonly number[] {
  try {
    const text = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
    return text === '' ? [] : text.split(' ').map(Number);
  } catch {
    return [];
  }
}
