// Traces the packets of a recorded run beside the server.

import { parentPort, workerData } from 'node:worker_threads';
import { type JournalChoice, type Paths, readReplayPlan, withRun } from '@netreel/lab';
import { tracePackets } from './trace-packets.js';

export interface PacketOrder {
  readonly paths: Paths;
  readonly choice: JournalChoice;
  /** As `withRun` takes it. */
  readonly reference: string;
  readonly from: number;
}

const { paths, choice, reference, from } = workerData as PacketOrder;

// A failure reaches the server as the thread's error event.
void withRun(paths, choice, reference, () => undefined, readReplayPlan).then((plan) => {
  for (const news of tracePackets(plan, from)) parentPort!.postMessage(news);
});
