// fork(2) with all memory. V8 marks each page of its heap MADV_DONTFORK. Undoing that takes JavaScript, during which V8
// may map another page, and a copy without that page crashes when it first uses it. A copy therefore waits until its
// parent has compared their sizes.

import { closeSync, readFileSync, readSync, writeSync } from 'node:fs';
import { type ForkCalls, memorySpans } from './fork-calls.js';

/** A difference that lasts through so many forks is not V8's: Linux never copies the mappings of some devices. */
const ATTEMPTS = 4;

/** Returns the copy's process id, 0 in the copy, or -1 if Linux refuses another process. */
export function forkWholeMemory(system: ForkCalls): number {
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const [here, there] = system.socketPair();
    for (const [start, length] of memorySpans()) system.inheritPages(start, length);
    const copy = system.fork();
    if (copy === 0) return awaitApproval(system, here, there);
    closeSync(there);
    const isApproved = copy > 0 && approve(copy, here, attempt === ATTEMPTS);
    closeSync(here);
    if (copy < 0 || isApproved) return copy;
    system.waitFor(copy);
  }
  return -1;
}

function awaitApproval(system: ForkCalls, parents: number, own: number): 0 {
  closeSync(parents);
  if (readSync(own, Buffer.alloc(1)) === 0) system.exit(0);
  closeSync(own);
  return 0;
}

function approve(copy: number, socket: number, whateverItsSize: boolean): boolean {
  try {
    return (whateverItsSize || pagesOf('self') === pagesOf(copy)) && writeSync(socket, '+') === 1;
  } catch {
    // The copy has crashed already.
    return false;
  }
}

const pagesOf = (pid: number | 'self'): number => parseInt(readFileSync(`/proc/${pid}/statm`, 'latin1'), 10);
