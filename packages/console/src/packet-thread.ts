// Traces the packets of a run beside the server.

import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import { Follower, type JournalChoice, type LabState, type Paths, readReplayPlan, withRun } from '@netreel/lab';
import { tracePackets } from './trace-packets.js';

export interface RunPlace {
  readonly paths: Paths;
  readonly choice: JournalChoice;
  /** As `withRun` takes it. */
  readonly reference: string;
}

/** With `lab`, the thread answers each message with that lab's latest packets. */
export type PacketOrder = RunPlace & ({ readonly from: number; readonly until: number } | { readonly lab: LabState });

const order = workerData as PacketOrder;
const port = parentPort!;

// A failure reaches the server as the thread's error event.
void withRun(order.paths, order.choice, order.reference, () => undefined, async (journal, run) => {
  if ('lab' in order) {
    const follower = await Follower.open(journal, order.lab);
    for (;;) {
      await once(port, 'message');
      port.postMessage(await follower.take());
    }
  }
  for (const news of tracePackets(await readReplayPlan(journal, run), order.from, order.until)) port.postMessage(news);
});
