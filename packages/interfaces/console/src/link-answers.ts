// Inside the packet thread: answers questions about links and calls, while it re-executes the run up to them.

import { once } from 'node:events';
import type { MessagePort } from 'node:worker_threads';
import { GrowingPlan, type LabState, LinkWatch, queryControl, readReplayPlan } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import { linkLoadsIn } from '@netreel/views';
import type { Calls, Links } from './api.js';

export interface LinkQuestion {
  readonly from: number;
  readonly to: number;
  /** The answer may be about a span that lies so much earlier. */
  readonly lagMaxNs: number;
  readonly wantsCalls: boolean;
}

/** `lab`: the one that still records the run. */
export async function answerLinks(port: MessagePort, journal: Journal, run: string, lab?: LabState): Promise<never> {
  const growing = lab && (await GrowingPlan.open(journal, run));
  const watch = new LinkWatch(growing?.plan ?? (await readReplayPlan(journal, run)));
  let wanted = 0;
  port.on('message', ({ from, to, lagMaxNs, wantsCalls }: LinkQuestion) => {
    wanted = to;
    const { samples } = watch;
    const lagNs = Math.max(0, Math.min(lagMaxNs, to - samples.knownUntil));
    const loads = linkLoadsIn(samples, from - lagNs, to - lagNs) ?? null;
    const isKnown = wantsCalls && to - lagNs <= samples.knownUntil;
    const edges = isKnown ? watch.calls.edgesIn({ from: from - lagNs, until: to - lagNs }) : null;
    port.postMessage({ loads, edges, trouble: '' } satisfies Links & Calls);
  });
  for (;;) {
    await once(port, 'message');
    const progress = lab ? await queryControl(lab.control, { do: 'progress' }) : { storedNs: wanted, quietNs: wanted };
    if (progress === undefined) continue;
    await growing?.read();
    await watch.advance(progress.storedNs, progress.quietNs);
  }
}
