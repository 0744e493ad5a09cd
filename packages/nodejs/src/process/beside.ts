// Work that goes on beside the program, as libuv's thread pool does it.

import { type GuestLoop, type Sys, runBeside } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import type { NodeProcess } from './node-process.js';

/** Runs `work` and calls `ended` with its result, within the loop. */
export function beside<T>(node: NodeProcess, work: (sys: Sys) => Operation<T>, ended: (result: T) => void): void {
  const { loop } = node;
  loop.begin();
  const context = node.contexts.capture('GETADDRINFOREQWRAP');
  runBeside(guestLoopOf(node), work, (result) => loop.soon(() => {
    loop.end();
    ended(result);
  }, context));
  node.digest.effect();
}

function guestLoopOf({ sys, onEnd, loop, digest }: NodeProcess): GuestLoop {
  return { sys, onEnd, alarm: (at, action) => loop.alarm(at, action),
    soon: (action) => loop.mark({ held: false, poll: () => {
      action();
      digest.effect();
    } }) };
}
