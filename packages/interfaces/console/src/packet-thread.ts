// Traces the packets of a run beside the server, meters its links, or sends probes through a copy of it.

import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import { saveCodeCache } from '@netreel/errors';
import {
  Follower,
  type JournalChoice,
  type LabState,
  OtherBuildError,
  type Paths,
  keptBuildOf,
  manifestOf,
  mustBeSameNode,
  reachAt,
  readReplayPlan,
  withRun,
  refusalOf,
} from '@netreel/lab';
import { failedTimelines } from './failed-timelines.js';
import { answerLinks } from './link-answers.js';
import { tracePackets } from './trace-packets.js';

export interface RunPlace {
  readonly paths: Paths;
  readonly choice: JournalChoice;
  /** As `withRun` takes it. */
  readonly reference: string;
  readonly trust?: boolean | undefined;
}

/** With `lab`, each message is answered with that lab's latest packets. `reachAt` and `failedAt` get one answer. */
export type PacketOrder = RunPlace
  & (
    | { readonly from: number; readonly until: number }
    | { readonly lab: LabState }
    | { readonly reachAt: number }
    | { readonly failedAt: number }
    | { readonly links: { readonly lab: LabState | undefined } }
  );

const order = workerData as PacketOrder;
const port = parentPort!;

let refusal: Error | undefined;

// A failure reaches the server as the thread's error event.
void withRun(
  order.paths,
  order.choice,
  order.reference,
  () => undefined,
  async (journal, run) => {
    refusal = refusalOf(journal, run);
    await mustBeSameNode(journal, await manifestOf(journal, run));
    saveCodeCache();
    if ('links' in order) return answerLinks(port, journal, run, order.links.lab);
    if ('lab' in order) {
      const follower = await Follower.open(journal, order.lab);
      for (;;) {
        await once(port, 'message');
        port.postMessage(await follower.take());
      }
    }
    const plan = await readReplayPlan(journal, run);
    if ('reachAt' in order) port.postMessage(reachAt(plan, order.reachAt));
    else if ('failedAt' in order) port.postMessage(failedTimelines(plan, order.failedAt));
    else for (const news of tracePackets(plan, order.from, order.until)) port.postMessage(news);
  },
).catch((error: unknown) => {
  // An older build would take this order for one of packets.
  if ('links' in order || 'failedAt' in order) throw error;
  const kept = error instanceof OtherBuildError ? keptBuildOf(order.paths, error.manifest) : undefined;
  if (kept === undefined) throw error;
  if (kept.build.isReceived && order.trust !== true) {
    throw new Error(
      'packets need the build that recorded this run, which came from a store; '
        + 'start the console with --trust if you trust the sender',
    );
  }
  // That build may execute the run's programs unasked.
  if (refusal !== undefined) throw refusal;
  // The same file of that build reads this thread's order and answers in its place.
  const { root } = kept.builds.unpack(kept.build, (error as OtherBuildError).manifest);
  createRequire(__filename)(join(root, 'dist', 'packet-thread.js'));
});
