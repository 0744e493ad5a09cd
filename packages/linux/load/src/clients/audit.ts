// The reads of client 0, which come before and after the clients' work.

import { MILLISECOND, type Operation, writeDuration } from '@netreel/sim';
import { type ClientOperation, DATA_TYPES, type Unfinished } from '@netreel/checkers';
import { LATE } from '../reasons.js';
import { shortened } from './answer.js';
import { type ClientsPlan, FINAL_READ, type OperationPlan, usesPlaceholder } from './plan.js';
import type { Recorder } from './recorder.js';
import type { ClientRuntime } from './runtime.js';
import { dialectOf } from './sessions/dialects.js';

/** The pause between two attempts. */
export const RETRY_NS = 500 * MILLISECOND;

/** Undefined stands for all keys, where one read returns them all. */
export type Key = string | undefined;

export class Audit {
  readonly keys: readonly Key[];
  /** The operation of the reads after the work. */
  readonly finalRead: OperationPlan;

  constructor(
    private readonly runtime: ClientRuntime,
    private readonly plan: ClientsPlan,
    readonly read: OperationPlan,
    private readonly recorder: Recorder,
  ) {
    this.keys = DATA_TYPES[plan.data].spansKeys ? [undefined] : recorder.keys;
    this.finalRead = plan.operations.find(({ type }) => type === FINAL_READ) ?? read;
  }

  /**
   * Reads each key until a target answers, which also waits for a system that is still starting. Returns why the
   * workload cannot go on.
   */
  *readFirst(): Operation<Unfinished | undefined> {
    const { runtime, plan } = this;
    const targets = this.targetsOf(this.read);
    const { answer } = DATA_TYPES[plan.data];
    let attempt = 0;
    for (const key of this.keys) {
      for (const until = runtime.now() + plan.recoverNs; ;) {
        const read = yield* this.readOnce(key, targets[attempt % targets.length]);
        this.recorder.record({ ...read, phase: 'first' });
        if (read.outcome === 'ok' && answer?.fits(read.result ?? null, plan.keys) === false) {
          const returned = shortened(JSON.stringify(read.result));
          const hint = 'the key "value" says where that is in an answer';
          return { kind: 'unreadable answer', detail: `read returned ${returned}, not ${answer.description}; ${hint}` };
        }
        if (read.outcome === 'ok') break;
        if (runtime.now() >= until) return unanswered('first', read, plan);
        if (++attempt % targets.length === 0) yield* runtime.sleep(RETRY_NS);
      }
    }
    return undefined;
  }

  /** Reads these keys on all targets. A target that is silent twice in a row is not asked for the remaining keys. */
  *readAll(keys: readonly Key[]): Operation<Map<Key, ClientOperation[]>> {
    // Without autocommit, a transaction's `read` begins a transaction, and its session would keep that snapshot.
    if (this.plan.data === 'transactions') yield* this.runtime.closeSessions?.() ?? [];
    const reads = new Map(keys.map((key) => [key, [] as ClientOperation[]]));
    for (const target of this.targetsOf(this.finalRead)) {
      let silences = 0;
      for (const key of keys) {
        const read = yield* this.readOnce(key, target, true);
        reads.get(key)!.push(read);
        silences = read.reason === LATE ? silences + 1 : 0;
        if (silences === 2) break;
      }
    }
    return reads;
  }

  private targetsOf(operation: OperationPlan): readonly (string | undefined)[] {
    const { targets } = this.plan;
    return targets.length > 0 && usesPlaceholder(operation, 'target') ? targets : [undefined];
  }

  private readOnce(key: Key, target: string | undefined, isFinal?: true): Operation<ClientOperation> {
    const call = {
      type: 'read',
      ...(target === undefined ? {} : { target }),
      ...(key === undefined ? {} : { key }),
      ...(isFinal && { wantsLocal: isFinal }),
    };
    return this.recorder.perform(this.runtime, 0, call, isFinal ? this.finalRead : this.read);
  }
}

export function unanswered(
  phase: 'first' | 'final',
  { target, reason }: ClientOperation,
  plan: ClientsPlan,
): Unfinished {
  const detail = `no target answered within ${writeDuration(plan.recoverNs)}; the last attempt${
    target === undefined ? '' : `, on ${target},`
  } ended with: ${phase === 'first' ? withSessionHint(reason!, plan) : reason!}`;
  return { kind: `no ${phase} read`, detail };
}

/** If an unknown client program has never answered, the silence may be its own and not the server's. */
export function withSessionHint(reason: string, { operations }: ClientsPlan): string {
  const hasUnknownProgram = operations.some(
    ({ transport }) =>
      transport.kind === 'line'
      && transport.session.kind === 'program'
      && dialectOf(transport.session.command).dialect.isUnknown,
  );
  return reason === LATE && hasUnknownProgram
    ? `${reason}. If the server is up, the program of "session" may buffer its output or wait for the end of its `
        + 'input; without "session", each operation is a shell line'
    : reason;
}
