// Carries out single operations, and keeps the history.

import type { Operation, SimTime } from '@netreel/sim';
import { type Completion, type Reply, completionOf } from './answer.js';
import {
  type CalibrationResult,
  type ClientHistory,
  type ClientOperation,
  type HistoryPart,
  type Invocation,
  ReadDifferences,
  type Unfinished,
} from '@netreel/checkers';
import type { LastReads } from './ending.js';
import { Exchanges } from './exchanges.js';
import { type ClientsPlan, FINAL_READ, type OperationPlan } from './plan.js';
import type { Call, ClientRuntime } from './runtime.js';

/** One record of the run has to hold the history. */
const HISTORY_LENGTH_MAX = 16 * 1_048_576;
/** The checkers have every read whole in memory. */
const WHOLE_LENGTH_MAX = 64 * 1_048_576;

export class Recorder {
  readonly operations: ClientOperation[] = [];
  calibration: CalibrationResult | undefined;
  /** Those of the plan, and the new lists of surges. */
  readonly keys: string[];
  hasSurged = false;
  wasReshaped = false;
  private lastClient: number;
  private readonly differences = new ReadDifferences();
  private storedLength = 0;
  private wholeLength = 0;
  private invoked = 0;
  /** The types of operation of which one has reached a server. */
  private readonly networked = new Set<string>();
  private handedOver = 0;
  /** The operations that have begun and not ended. */
  private readonly open = new Set<Omit<ClientOperation, 'end' | 'outcome'>>();

  constructor(
    private readonly plan: ClientsPlan,
    readonly exchanges = new Exchanges(plan),
  ) {
    this.keys = [...plan.keys];
    this.lastClient = plan.group ? 2 : plan.clients;
  }

  /** The number of a client beside those of the plan. */
  newClient(): number {
    return ++this.lastClient;
  }

  nextId(): string {
    return `${this.plan.name}-${++this.invoked}`;
  }

  get isFull(): boolean {
    return this.reachedLimit !== undefined;
  }

  /** The size at which the history became full, in words. */
  get reachedLimit(): string | undefined {
    if (this.storedLength > HISTORY_LENGTH_MAX) return '16 MB';
    return this.wholeLength > WHOLE_LENGTH_MAX ? '64 MB with all values of its reads' : undefined;
  }

  /** A surge ends here, which leaves room for the workload's own operations. */
  get isHalfFull(): boolean {
    return this.wholeLength > HISTORY_LENGTH_MAX / 2;
  }

  /** Returns the operation once it has ended. The caller records it. */
  *perform(...given: Parameters<Recorder['carryOut']>): Operation<ClientOperation> {
    const ended = given[0].beginRequest?.();
    const done = yield* this.carryOut(...given);
    const failure = done.outcome === 'ok' ? undefined : (done.reason ?? done.outcome);
    ended?.({ workload: this.plan.name, request: `${done.type} of client ${done.client}`, failure });
    return done;
  }

  private *carryOut(
    runtime: ClientRuntime,
    client: number,
    { wantsLocal, shape, ...invocation }: Invocation & Pick<Call, 'wantsLocal' | 'shape'>,
    operation = this.plan.operations.find(({ type }) => type === invocation.type)!,
  ): Operation<ClientOperation> {
    const { plan, exchanges } = this;
    const start = runtime.trueNow();
    const call = {
      ...invocation,
      client,
      id: this.nextId(),
      ...(wantsLocal && { wantsLocal }),
      ...(shape && { shape }),
    };
    const begun = { client, ...invocation, start };
    this.open.add(begun);
    const reply = yield* runtime.send(operation, call, runtime.now() + plan.timeoutNs);
    this.open.delete(begun);
    const times = { ...begun, end: runtime.trueNow() };
    if ('outcome' in reply) return { ...times, ...reply };
    const completion = this.byContact(
      completionOf(reply, { ...operation, type: invocation.type }, plan),
      reply,
      operation,
    );
    exchanges.note(operation, call, reply, completion);
    const oddExchange = exchanges.ifOdd(operation, call, reply, completion);
    const isLocal = operation.type === FINAL_READ || ('isLocal' in reply && reply.isLocal);
    return { ...times, ...completion, ...(isLocal && { isLocal }), ...(oddExchange && { oddExchange }) };
  }

  /**
   * An operation of which nothing reached a server has failed, whatever its client printed. A success stands if the
   * client may have answered by itself: a session from its memory, or a command that has never needed a server.
   */
  private byContact(completion: Completion, { contact }: Reply, { type, transport }: OperationPlan): Completion {
    if (contact === 'made') this.networked.add(type);
    const { outcome, reason = 'Nothing reached a server' } = completion;
    const isFalseSuccess = outcome === 'ok' && transport.kind === 'command' && this.networked.has(type);
    return contact === 'failed' && (outcome === 'unknown' || isFalseSuccess)
      ? { outcome: 'failed', reason }
      : completion;
  }

  record(operation: ClientOperation): void {
    this.operations.push(operation);
    const stored = this.differences.encode(operation);
    const { length } = JSON.stringify(operation);
    this.wholeLength += length;
    this.storedLength += stored === operation ? length : JSON.stringify(stored).length;
  }

  /** The clients' processes were ended at `end`. Each operation that they had begun may have taken effect. */
  abandonOpenOperations(end: SimTime): void {
    for (const begun of this.open) {
      const reason = 'Its client was ended';
      this.record({ ...begun, end, outcome: 'unknown', reason, ...(begun.client === 0 && { phase: 'repeated' }) });
    }
    this.open.clear();
  }

  /** What has been recorded since the last call, and the latest final reads. */
  nextPart(finalReads?: LastReads): Pick<HistoryPart, 'kept' | 'operations'> {
    const kept = this.handedOver;
    this.handedOver = this.operations.length;
    return { kept, operations: [...this.operations.slice(kept), ...(finalReads?.operations ?? [])] };
  }

  /** All that is recorded so far, and the latest final reads. */
  history(unfinished: Unfinished | undefined, finalReads?: LastReads): ClientHistory {
    const { data, name, roundNs, timeoutNs, leaseNs, feed } = this.plan;
    const operations = [...this.operations, ...(finalReads?.operations ?? [])].sort((a, b) => a.end - b.end);
    return {
      data,
      name,
      keys: this.keys,
      roundNs,
      timeoutNs,
      ...(leaseNs !== undefined && { leaseNs }),
      ...(feed && { feed: feed.traits }),
      operations,
      exchanges: this.exchanges.samples(),
      ...(this.hasSurged && { hasSurged: true }),
      ...(this.wasReshaped && { wasReshaped: true }),
      ...(this.calibration && { calibration: this.calibration }),
      ...(unfinished !== undefined && { unfinished }),
      ...(finalReads?.settling && { settling: finalReads.settling }),
    };
  }
}
