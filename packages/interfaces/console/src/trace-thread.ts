// Traces connections beside the server. It answers each question that it is sent.

import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import { UserError, saveCodeCache } from '@netreel/errors';
import { openRun, traceAt, withRun } from '@netreel/lab';
import type { RunPlace } from './packet-thread.js';
import type { TraceQuestion, TraceReply } from './tracer.js';

const { paths, choice, reference } = workerData as RunPlace;
const port = parentPort!;

// Any failure but a wrong question reaches the server as the thread's error event.
void withRun(
  paths,
  choice,
  reference,
  () => undefined,
  async (journal, run) => {
    const { seeker } = await openRun(paths, journal, run);
    for (;;) {
      const [{ at, from, target }] = (await once(port, 'message')) as [TraceQuestion];
      port.postMessage(await traceAt(seeker, at, from, target).then((trace) => ({ trace }), refusalOf));
      saveCodeCache();
    }
  },
);

function refusalOf(error: unknown): TraceReply {
  if (error instanceof UserError) return { exit: error.exit, message: error.message };
  throw error;
}
