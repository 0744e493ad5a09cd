// The end of a workload whose readers give no position. Nobody can read such a feed again, and a quiet reader may be
// deaf. So every reader reconnects while each target publishes further events, the probes, and must get them.

import { type ClientOperation, type Unfinished, laggingReadersOf } from '@netreel/checkers';
import { NEVER, type Operation, type SimTime } from '@netreel/sim';
import { RETRY_NS } from '../audit.js';
import type { LastReads } from '../ending.js';
import type { ClientRuntime, Task } from '../runtime.js';
import type { Feed } from './feed.js';
import { type Reader, keepsToMember } from './reader.js';

/** Each target gets so many probes within one `timeout`, since a reader takes an unknown time to subscribe. */
const PROBES = 3;

const isOk = ({ outcome }: ClientOperation): boolean => outcome === 'ok';
const hasEvents = ({ subscription }: ClientOperation): boolean => subscription!.events.length > 0;

export class FinalProbe implements LastReads {
  readonly settling = undefined;
  private readonly attempts = new Map<Reader, ClientOperation[]>();
  /** Those of the current pass. */
  private probes: ClientOperation[] = [];

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly feed: Feed,
    private readonly readers: readonly Reader[],
  ) {}

  get operations(): ClientOperation[] {
    return [...this.attempts.values()].flatMap((all) => {
      const final = all.filter(isOk).at(-1) ?? all.at(-1);
      return all.map((each) => ({ ...each, phase: each === final ? ('final' as const) : ('repeated' as const) }));
    });
  }

  *readInterim(): Operation<Unfinished> {
    yield* [];
    return { kind: 'no final read', detail: 'the clients were ended before the final reconnection' };
  }

  *settle(): Operation<Unfinished | undefined> {
    const { runtime, feed, attempts, readers } = this;
    const { recorder, plan } = feed;
    for (const each of this.operations) recorder.record({ ...each, phase: 'repeated' });
    for (const reader of readers) attempts.set(reader, []);
    yield* runtime.sleep(plan.settleNs ?? 0);
    const until = runtime.now() + plan.recoverNs;
    let due = readers;
    for (let pass = 1; ; pass++) {
      yield* this.probe(due);
      if (this.probes.some(isOk)) {
        const lagging = laggingReadersOf([...recorder.operations, ...this.operations], plan.feed!.traits);
        due = due.filter((reader) => lagging.has(reader.number) || !hasEvents(attempts.get(reader)!.at(-1)!));
      }
      if (due.length === 0 || (runtime.now() >= until && pass >= plan.targets.length)) return this.unfinished();
      yield* runtime.sleep(RETRY_NS);
    }
  }

  private *probe(readers: readonly Reader[]): Operation<void> {
    const { runtime, feed } = this;
    const { timeoutNs } = feed.plan;
    const lastProbeAt = runtime.now() + timeoutNs;
    const count = Math.max(1, feed.targetsOf('publish').length);
    this.probes = [];
    yield* runtime.together([
      ...readers.map((reader) => this.reconnect(reader, lastProbeAt + timeoutNs)),
      ...Array.from(
        { length: count },
        (_, index): Task =>
          (own) =>
            this.publish(own, index, lastProbeAt),
      ),
    ]);
  }

  private reconnect(reader: Reader, patientFrom: SimTime): Task {
    const attempts = this.attempts.get(reader)!;
    const terms = { until: NEVER, patienceNs: this.feed.plan.timeoutNs, patientFrom };
    return function* (own) {
      attempts.push(...(yield* reader.subscribe(own, terms)));
      if (!keepsToMember(reader.habit)) reader.moveOn();
    };
  }

  private *publish(runtime: ClientRuntime, targetIndex: number, until: SimTime): Operation<void> {
    const { feed } = this;
    const pauseNs = Math.ceil(feed.plan.timeoutNs / (PROBES + 1));
    const number = feed.recorder.newClient();
    do {
      yield* runtime.sleep(pauseNs);
      this.probes.push(yield* feed.perform(runtime, { number, targetIndex }, feed.nextChange(), 'repeated'));
    } while (runtime.now() + pauseNs < until);
  }

  private unfinished(): Unfinished | undefined {
    const { probes, operations } = this;
    if (!probes.some(isOk))
      return { kind: 'no final read', detail: `no target took a publish in the end: ${probes.at(-1)!.reason!}` };
    if (operations.some(hasEvents)) return undefined;
    const reason = operations.at(-1)?.reason ?? 'Nothing came';
    return { kind: 'no final read', detail: `no reader got an event in the end: ${reason}` };
  }
}
