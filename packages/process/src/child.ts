// A process as the one that started it sees it, and how that one waits for its end. wait(2).

import type { Operation } from '@netreel/sim';
import type { Child, Signal } from './contract.js';
import type { Waiting } from './waiting.js';

/** What is known of a process that somebody started. */
export interface Started {
  readonly pid: number;
  readonly exitCode: number | undefined;
  readonly endedBy: Signal | undefined;
  /** Called once, when it has ended. */
  onExit: ((exitCode: number) => void) | undefined;
}

/** `waiting`: how its parent waits. `forget`: the parent has seen its end. */
export function childOf(child: Started, waiting: Waiting, forget: () => void): Child {
  function* ending(interruptible: boolean): Operation<number | undefined> {
    if (child.exitCode === undefined && !(interruptible && waiting.signalled)) {
      yield* waiting.park<void>((wake) => {
        const waker = waiting.once(() => wake());
        child.onExit = () => {
          forget();
          waker.call();
        };
        if (interruptible) waiting.interrupt = waker.call;
        return () => waker.cancel();
      });
    }
    if (interruptible) waiting.signalled = false;
    return child.exitCode;
  }
  return {
    pid: child.pid,
    get exitCode() { return child.exitCode; },
    get endedBy() { return child.endedBy; },
    wait: function* () { return (yield* ending(false))!; },
    waitOrSignal: () => ending(true),
  };
}
