// A copy has only the thread that forked it, and a lock that another thread held at that moment stays locked there.
// The other threads therefore sleep during a fork, and those that a copy needs are started again in it.

import { readFileSync, readdirSync } from 'node:fs';

/** A thread that wakes by itself, and that copies of the process need too. */
export interface RestartableThread {
  /** Makes the thread sleep until {@link resume}. Returns false if it has not agreed within that time. */
  pause(withinMs: number): boolean;
  resume(): void;
  /** Called in a copy: starts a new thread in place of the lost one. */
  restart(): void;
}

/** A thread of any process, as Linux shows it. */
export interface ThreadState {
  readonly id: number;
  /** False too while it waits for a core or a disk, or is stopped by a signal. */
  readonly isAsleep: boolean;
  /** How often it has gone to sleep. */
  readonly sleeps: number;
  /** Where it waits for another thread. `hidden`: Linux lets only those see this who may trace the process. */
  readonly futex: { readonly address: number; readonly hasTimeout: boolean } | 'hidden' | undefined;
}

/** Far more than a thread waits for a core on a busy machine. */
const PAUSE_MS_MAX = 30_000;
/** The system call number of futex. */
const FUTEX_CALL = process.arch === 'x64' ? '202' : '98';

const running: RestartableThread[] = [];
const lost: RestartableThread[] = [];

/** Has every fork pause this thread, and restart it in the copy. */
export function keepInCopies(thread: RestartableThread): void {
  running.push(thread);
}

/** Returns the other threads once all of them sleep, or undefined if one goes on. {@link resumeThreads} must follow. */
export function pauseThreads(): readonly ThreadState[] | undefined {
  const untilMs = performance.now() + PAUSE_MS_MAX;
  if (!running.every((thread) => thread.pause(PAUSE_MS_MAX))) return undefined;
  // The threads of Node.js wake only for work that this thread gives them.
  while (performance.now() < untilMs) {
    const others = threadsOf('self').filter(({ id }) => id !== process.pid);
    if (others.every(({ isAsleep }) => isAsleep)) return others;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
  }
  return undefined;
}

export function resumeThreads(): void {
  for (const thread of running) thread.resume();
}

/** Called in a new copy. */
export function loseThreads(): void {
  lost.push(...running.splice(0));
}

export function restartThreads(): void {
  for (const thread of lost.splice(0)) {
    thread.restart();
    running.push(thread);
  }
}

/** Throws if the process is gone. */
export function threadsOf(pid: number | 'self'): ThreadState[] {
  return readdirSync(`/proc/${pid}/task`).flatMap((id) => {
    const status = textOf(`/proc/${pid}/task/${id}/status`);
    if (status === undefined) return [];
    const isAsleep = /^State:\s*S/m.test(status);
    const sleeps = Number(/^voluntary_ctxt_switches:\s*(\d+)/m.exec(status)?.[1]);
    const futex = isAsleep ? futexIn(textOf(`/proc/${pid}/task/${id}/syscall`)) : undefined;
    return { id: Number(id), isAsleep, sleeps, futex };
  });
}

function futexIn(call: string | undefined): ThreadState['futex'] {
  if (call === undefined) return 'hidden';
  const [number, address, , , timeout] = call.split(' ');
  return number === FUTEX_CALL ? { address: Number(address), hasTimeout: Number(timeout) !== 0 } : undefined;
}

/** Undefined if the thread has ended, or the file may not be read. */
function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return undefined;
  }
}
