// Waiting for what other processes do.

import { setTimeout as sleep } from 'node:timers/promises';

/** Polls until `holds`. Gives up in the end, so that nothing polls on after a failure. */
export async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + 400_000;
  for (let pauseMs = 5; !(await holds()); pauseMs = Math.min(2 * pauseMs, 100)) {
    if (performance.now() > deadlineMs) throw new Error(`never came true: ${String(holds)}`);
    await sleep(pauseMs);
  }
}
