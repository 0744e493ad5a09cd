// The end of a workload with subscriptions. Every reader reconnects and must reach the last event, and a new reader
// for each member reads all that is kept.

import { type ClientOperation, type Unfinished, laggingReadersOf } from '@netreel/checkers';
import { NEVER, type Operation } from '@netreel/sim';
import { RETRY_NS } from '../audit.js';
import type { LastReads } from '../ending.js';
import type { ClientRuntime, Task } from '../runtime.js';
import type { Feed } from './feed.js';
import { Reader } from './reader.js';

const isAccepted = ({ outcome }: ClientOperation): boolean => outcome === 'ok';

export class FinalReconnection implements LastReads {
  readonly settling = undefined;
  private readonly attempts = new Map<Reader, ClientOperation[]>();
  /** The new readers, which stay on their members. */
  private auditors: readonly Reader[] = [];

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly feed: Feed,
    private readonly readers: readonly Reader[],
  ) {}

  /** A server may hold back its answer while it has no news, so only an auditor's silence tells of a member. */
  get operations(): ClientOperation[] {
    return [...this.attempts].flatMap(([reader, all]) => {
      const final = all.filter(isAccepted).at(-1) ?? (this.auditors.includes(reader) && all.at(-1));
      return all.map((each) => ({ ...each, phase: each === final ? ('final' as const) : ('repeated' as const) }));
    });
  }

  *readInterim(): Operation<Unfinished> {
    yield* [];
    return { kind: 'no final read', detail: 'the clients were ended before the final reconnection' };
  }

  *settle(): Operation<Unfinished | undefined> {
    const { runtime, feed, attempts } = this;
    const { recorder, plan } = feed;
    for (const each of this.operations) recorder.record({ ...each, phase: 'repeated' });
    attempts.clear();
    // An empty feed shows nothing, and a server may hold back its answer until it has an event.
    if (feed.mayBeEmpty) yield* feed.insist(runtime, () => feed.nextChange(), 'repeated');
    yield* runtime.sleep(plan.settleNs ?? 0);
    const count = Math.max(1, feed.targetsOf('subscribe').length);
    this.auditors = Array.from(
      { length: count },
      (_, index) => new Reader(feed, recorder.newClient(), 'oldest', index),
    );
    const all = [...this.readers.filter(({ habit }) => habit !== 'ahead'), ...this.auditors];
    let due = all;
    for (let pass = 1, until = runtime.now() + plan.recoverNs; ; pass++) {
      yield* runtime.together(due.map((reader) => this.reconnect(reader)));
      const lagging = laggingReadersOf([...recorder.operations, ...this.operations], plan.feed!.traits);
      due = all.filter((reader) => lagging.has(reader.number) || !attempts.get(reader)!.some(isAccepted));
      if (due.length === 0 || (runtime.now() >= until && pass >= count)) break;
      yield* runtime.sleep(RETRY_NS);
    }
    const audits = this.auditors.flatMap((reader) => attempts.get(reader)!);
    if (audits.some(isAccepted)) return undefined;
    return { kind: 'no final read', detail: `no target took a subscription in the end: ${audits.at(-1)!.reason!}` };
  }

  private reconnect(reader: Reader): Task {
    const { attempts, auditors, feed } = this;
    attempts.set(reader, attempts.get(reader) ?? []);
    return function* (own) {
      attempts.get(reader)!.push(...(yield* reader.subscribe(own, { until: NEVER, patienceNs: feed.plan.timeoutNs })));
      if (!auditors.includes(reader)) reader.moveOn();
    };
  }
}
