// Carries out single operations, and keeps the history.

import type { Operation } from '@netreel/sim';
import { completionOf } from './answer.js';
import type { ClientHistory, ClientOperation, HistoryPart, Invocation, Unfinished } from '@netreel/checkers';
import type { LastReads } from './ending.js';
import type { ClientsPlan } from './plan.js';
import type { ClientRuntime } from './runtime.js';

/** One record of the run has to hold the history. */
const HISTORY_LENGTH_MAX = 16 * 1_048_576;

export class Recorder {
  readonly operations: ClientOperation[] = [];
  private length = 0;
  private invoked = 0;
  private handedOver = 0;

  constructor(private readonly plan: ClientsPlan) {}

  get isFull(): boolean {
    return this.length > HISTORY_LENGTH_MAX;
  }

  /** Returns the operation once it has ended. The caller records it. */
  *perform(runtime: ClientRuntime, client: number, invocation: Invocation): Operation<ClientOperation> {
    const { plan } = this;
    const operation = plan.operations.find(({ type }) => type === invocation.type)!;
    const start = runtime.trueNow();
    const call = { ...invocation, client, id: `${plan.name}-${++this.invoked}` };
    const reply = yield* runtime.send(operation, call, runtime.now() + plan.timeoutNs);
    const completion = 'outcome' in reply ? reply : completionOf(reply, operation, plan);
    return { client, ...invocation, start, end: runtime.trueNow(), ...completion };
  }

  record(operation: ClientOperation): void {
    this.operations.push(operation);
    this.length += JSON.stringify(operation).length;
  }

  /** What has been recorded since the last call, and the latest final reads. */
  nextPart(finalReads?: LastReads): Pick<HistoryPart, 'kept' | 'operations'> {
    const kept = this.handedOver;
    this.handedOver = this.operations.length;
    return { kept, operations: [...this.operations.slice(kept), ...(finalReads?.operations ?? [])] };
  }

  /** All that is recorded so far, and the latest final reads. */
  history(unfinished: Unfinished | undefined, finalReads?: LastReads): ClientHistory {
    const { data, name, keys, roundNs, timeoutNs, leaseNs } = this.plan;
    const operations = [...this.operations, ...(finalReads?.operations ?? [])].sort((a, b) => a.end - b.end);
    return {
      data,
      name,
      keys,
      roundNs,
      timeoutNs,
      ...(leaseNs !== undefined && { leaseNs }),
      operations,
      ...(unfinished !== undefined && { unfinished }),
      ...(finalReads?.settling && { settling: finalReads.settling }),
    };
  }
}
