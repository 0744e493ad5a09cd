// Blocking reads from a pipe, a file or a terminal.

import type { Operation } from '@netreel/sim';
import type { Memory, Outlet, TextSource } from './contract.js';
import type { Waiting } from './waiting.js';

/** Input longer than this counts as the reader's memory while it waits for the end. */
const COUNTED_BYTES = 1_048_576;

/** Charges the text that has arrived so far to the reader's memory. */
function hold(reader: { readonly memory: Memory }, from: TextSource, sizeBytes = from.heldBytes ?? 0): void {
  if (sizeBytes >= COUNTED_BYTES) reader.memory.hold(from, sizeBytes);
}

export function* lineFrom(waiting: Waiting, from: TextSource, reader: { readonly memory: Memory }):
  Operation<string | undefined> {
  for (;;) {
    const taken = from.takeLine();
    if (taken !== 'wait') return taken?.line;
    hold(reader, from);
    yield* waiting.forText(from, false);
  }
}

export function* lineOrSignal(waiting: Waiting, from: TextSource):
  Operation<{ readonly line: string } | 'end' | 'signal'> {
  for (;;) {
    const taken = from.takeLine();
    if (taken !== 'wait') return taken ?? 'end';
    if (!waiting.signalled) yield* waiting.forText(from, true);
    if (!waiting.signalled) continue;
    waiting.signalled = false;
    return 'signal';
  }
}

export function* allFrom(waiting: Waiting, from: TextSource, reader: { readonly memory: Memory }): Operation<string> {
  for (;;) {
    const taken = from.takeAll();
    if (taken !== 'wait') {
      hold(reader, from, taken.text.length);
      return taken.text;
    }
    hold(reader, from);
    yield* waiting.forText(from, false);
  }
}

export function* someFrom(waiting: Waiting, from: TextSource): Operation<string | undefined> {
  for (;;) {
    const taken = from.takeSome();
    if (taken !== 'wait') return taken;
    yield* waiting.forText(from, false);
  }
}

/** Waits for room in the outlet, so that a program that copies is not faster than its reader. */
export function* roomIn(waiting: Waiting, outlet: Outlet): Operation<void> {
  yield* waiting.park<void>((wake) => {
    const wakeup = waiting.once(() => wake());
    let waits = true;
    // Several processes may wait for the same outlet.
    const others = outlet.onRoom;
    outlet.onRoom = () => {
      others?.();
      if (waits) wakeup.call();
    };
    return () => {
      waits = false;
      wakeup.cancel();
    };
  });
}

/** Sleeps, but first waits until the outlet has drained what the process wrote beyond its capacity. */
export function* sleepBehind(waiting: Waiting, outlet: Outlet, ns: number): Operation<void> {
  yield* roomIn(waiting, outlet);
  yield* waiting.sleep(ns);
}
