// Work that the kernel does for a program while that waits: an operation over the system calls, such as asking for a
// name.

import { NEVER, type Operation, type Running, type SimTime, runOperation, suspended } from '@netreel/sim';
import type { Sys } from '@netreel/process';
import type { Waits } from '../calls/call.js';
import type { PythonProcess } from './python-process.js';

type Waitable = Parameters<Sys['waitReadable']>[0][number];

/** `finished` makes an answer of its result. */
export function beside<T>(process: PythonProcess, work: (sys: Sys) => Operation<T>, finished: (result: T) => number):
Waits {
  let answer: number | undefined;
  const sys = Object.create(process.sys, {
    random: { value: process.sys.draws },
    waitReadable: { value: (sockets: readonly Waitable[], until: SimTime) => waitReadable(process, sockets, until) },
  }) as Sys;
  const abandon = (): void => running?.abandon();
  let running: Running<T> | undefined = undefined;
  process.onEnd.add(abandon);
  running = runOperation(work(sys), { returned: (result) => {
    process.onEnd.delete(abandon);
    answer = finished(result);
    process.wake();
  } });
  return { attempt: () => answer };
}

function* waitReadable(process: PythonProcess, sockets: readonly Waitable[], until: SimTime): Operation<boolean> {
  const isReady = (): boolean => sockets.some((socket) => socket.readable());
  if (isReady()) return true;
  if (until <= process.sys.now()) return false;
  yield* suspended<void>((resume) => {
    let isOver = false;
    const alarm = { at: until, wake: () => {
      if (isOver) return;
      isOver = true;
      process.alarms.delete(alarm);
      for (const socket of sockets) socket.onReadable = undefined;
      resume();
    } };
    if (until !== NEVER) process.alarms.add(alarm);
    // Within the program's own turn, as everything that it does.
    for (const socket of sockets) socket.onReadable = () => {
      process.alarms.add({ at: 0, wake: alarm.wake });
      process.wake();
    };
  });
  return isReady();
}
