// Work that goes on beside the program, as libuv's other threads do it: an operation over the system calls, which
// waits by the program's own loop.

import { NEVER, type Operation, type Running, type SimTime, runOperation, suspended } from '@netreel/sim';
import type { Sys } from '@netreel/process';
import type { Handle } from './loop.js';
import type { NodeProcess } from './node-process.js';

type Waitable = Parameters<Sys['waitReadable']>[0][number];

/** Runs `work` and calls `ended` with its result, within the loop. */
export function beside<T>(node: NodeProcess, work: (sys: Sys) => Operation<T>, ended: (result: T) => void): void {
  const { loop } = node;
  loop.begin();
  const context = node.contexts.capture('GETADDRINFOREQWRAP');
  const sys = Object.create(node.sys, {
    random: { value: node.sys.draws },
    waitReadable: { value: (sockets: readonly Waitable[], until: SimTime) => waitReadable(node, sockets, until) },
  }) as Sys;
  const abandon = (): void => running?.abandon();
  let running: Running<T> | undefined = undefined;
  node.onEnd.add(abandon);
  running = runOperation(work(sys), {
    returned: (result) => loop.soon(() => {
      node.onEnd.delete(abandon);
      loop.end();
      ended(result);
    }, context),
  });
  node.digest.effect();
}

function* waitReadable(node: NodeProcess, sockets: readonly Waitable[], until: SimTime): Operation<boolean> {
  const isReady = (): boolean => sockets.some((socket) => socket.readable());
  if (isReady()) return true;
  if (until <= node.sys.now()) return false;
  yield* suspended<void>((resume) => {
    const handle: Handle = { held: false, poll: () => {
      stopAlarm();
      for (const socket of sockets) socket.onReadable = undefined;
      resume();
      node.digest.effect();
    } };
    const wake = (): void => node.loop.mark(handle);
    const stopAlarm = until === NEVER ? () => undefined : node.loop.alarm(until, wake);
    for (const socket of sockets) socket.onReadable = wake;
  });
  return isReady();
}
