// What the publishers and readers of one workload know together, and the changes that they make.

import { type ClientOperation, type Invocation, eventOf, isNumeric } from '@netreel/checkers';
import { MICROSECOND, type Operation, type SimTime } from '@netreel/sim';
import { RETRY_NS } from '../audit.js';
import { OperationGenerator } from '../generator.js';
import { type ClientsPlan, type OperationPlan, usesPlaceholder } from '../plan.js';
import type { Recorder } from '../recorder.js';
import type { ClientRuntime } from '../runtime.js';

/** A client goes to the next target after an error. */
export interface Client {
  readonly number: number;
  targetIndex: number;
}

export class Feed {
  /** The position of the workload's first event, after which all readers begin. Empty while none is known. */
  origin = '';
  /** The position of the last trim that may have taken effect. */
  trimmedAt: string | undefined;
  /** When the last trim began that was to remove all events, by the lab's clock. */
  emptiedAt: SimTime | undefined;
  /** In the order in which they became known. */
  readonly positions: string[] = [];
  /** By each event that has been sent: its position, once that is known. */
  readonly sent = new Map<unknown, string | undefined>();
  /** The acknowledged values that nobody has tried to delete. */
  readonly live: number[] = [];
  readonly values: OperationGenerator;

  constructor(
    readonly plan: ClientsPlan,
    readonly recorder: Recorder,
  ) {
    this.values = new OperationGenerator(plan);
  }

  operationOf(type: string): OperationPlan | undefined {
    return this.plan.operations.find((each) => each.type === type);
  }

  /** Empty for an operation that names its own server. */
  targetsOf(type: string): readonly string[] {
    return usesPlaceholder(this.operationOf(type)!, 'target') ? this.plan.targets : [];
  }

  canCount(position: string): boolean {
    return !this.plan.feed!.traits.isOpaque && isNumeric(position);
  }

  /** Whether a trim may have removed all acknowledged events. */
  get mayBeEmpty(): boolean {
    const { emptiedAt, recorder } = this;
    return (
      emptiedAt !== undefined
      && !recorder.operations.some(
        ({ type, outcome, start }) => type === 'publish' && outcome === 'ok' && start > emptiedAt,
      )
    );
  }

  learn(event: unknown, position: string): void {
    if (this.sent.get(event) !== undefined) return;
    this.sent.set(event, position);
    this.positions.push(position);
  }

  /** A delete takes the oldest live value, and becomes a publish if there is none. */
  nextChange(wantsDelete = false): Invocation {
    const old = wantsDelete ? this.live.shift() : undefined;
    const value = old ?? this.values.newValue();
    const change = { type: old === undefined ? 'publish' : 'delete', key: String(value), value };
    this.sent.set(eventOf(change), undefined);
    return change;
  }

  *perform(
    runtime: ClientRuntime,
    client: Client,
    invocation: Invocation,
    phase?: ClientOperation['phase'],
  ): Operation<ClientOperation> {
    const { type } = invocation;
    const targets = this.targetsOf(type);
    const target = targets[client.targetIndex % targets.length];
    const done = yield* this.recorder.perform(runtime, client.number, { ...invocation, ...(target && { target }) });
    const { outcome, position } = done;
    this.recorder.record({ ...done, ...(phase && { phase }) });
    if (outcome !== 'ok') client.targetIndex++;
    else if (type === 'publish') this.live.push(done.value as number);
    if (type === 'trim' && outcome !== 'failed') this.trimmedAt = position;
    // Only a reader can tell where an opaque position lies.
    if (type !== 'trim' && position !== undefined && this.canCount(position)) this.learn(eventOf(done), position);
    return done;
  }

  /** Tries all targets until an operation succeeds, for `recover` at most. Returns the last attempt. */
  *insist(
    runtime: ClientRuntime,
    next: () => Invocation,
    phase?: ClientOperation['phase'],
  ): Operation<ClientOperation> {
    const client = { number: 1, targetIndex: 0 };
    for (const until = runtime.now() + this.plan.recoverNs; ;) {
      yield* runtime.sleep(MICROSECOND);
      const done = yield* this.perform(runtime, client, next(), phase);
      if (done.outcome === 'ok') return done;
      if (client.targetIndex % Math.max(1, this.plan.targets.length) !== 0) continue;
      if (runtime.now() >= until) return done;
      yield* runtime.sleep(RETRY_NS);
    }
  }
}
