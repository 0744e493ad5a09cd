// A transaction as statements to one session.

import { DATA_TYPES, type Statement, type Unfinished } from '@netreel/checkers';
import type { Sys } from '@netreel/process';
import { type Json, MICROSECOND, type Operation, type SimTime, writeDuration } from '@netreel/sim';
import { type Completion, completionOf, extracted, shaped, shortened } from '../answer.js';
import { RETRY_NS, withSessionHint } from '../audit.js';
import type { Exchanges } from '../exchanges.js';
import type { ClientsPlan, StatementPlan, TransactionOperation } from '../plan.js';
import { type Call, filledFor } from '../runtime.js';
import type { SessionPool } from './pool.js';
import { STILL_OPEN, type Session, isUncommitted } from './session.js';

/** Before each statement a client pauses for up to this part of a round, so that transactions interleave. */
const PAUSE_SHARE = 1 / 10;
const PAUSE_MAX_US = 20_000;

export class TransactionClient {
  constructor(
    private readonly sys: Sys,
    private readonly plan: ClientsPlan,
    private readonly pool: SessionPool,
    private readonly operation: TransactionOperation,
    private readonly exchanges: Exchanges,
  ) {}

  /** Tries the targets in turn until one takes `setup`. Returns why none did. */
  *setUp(): Operation<Unfinished | undefined> {
    const { sys, plan, pool } = this;
    const { setup } = this.operation;
    if (setup === undefined) return undefined;
    const until = sys.now() + plan.recoverNs;
    for (let attempt = 0; ; attempt++) {
      const target = plan.targets[attempt % plan.targets.length];
      const call = { type: 'setup', client: 0, id: `${plan.name}-0`, ...(target !== undefined && { target }) };
      const reply = yield* pool.send(setup.transport, call, sys.now() + plan.timeoutNs);
      const { outcome, reason } = completionOf(reply, setup, plan);
      if (outcome === 'ok') return undefined;
      if (sys.now() >= until) {
        const within = writeDuration(plan.recoverNs);
        return {
          kind: 'no setup',
          detail: `no target took it within ${within}; the last attempt ended with: ${withSessionHint(reason!, plan)}`,
        };
      }
      yield* sys.sleep(RETRY_NS);
    }
  }

  *run(call: Call, until: SimTime): Operation<Completion> {
    const session = yield* this.pool.sessionFor(this.operation.commit.transport.session, call, until);
    if ('reason' in session) return { outcome: 'failed', reason: session.reason };
    const { rollback, isPipelined } = this.operation;
    const completion = yield* isPipelined ? this.atOnce(session, call, until) : this.inTurn(session, call, until);
    if (completion.outcome === 'ok' || !session.isOpen) return completion;
    const isRolledBack = rollback && (yield* this.ask(session, rollback, call, until)).outcome === 'ok';
    // A built-in client has rolled back by itself.
    if (!isRolledBack && this.operation.commit.transport.session.kind === 'program') session.close();
    return completion;
  }

  /** A transaction whose commit was never sent has failed. */
  private *inTurn(session: Session, call: Call, until: SimTime): Operation<Completion> {
    const { begin, commit } = this.operation;
    const statements = [...call.statements!];
    const failed = ({ reason }: Completion): Completion => ({ outcome: 'failed', reason: reason!, statements });
    const begun = yield* this.ask(session, begin, call, until);
    if (begun.outcome !== 'ok') return failed(begun);
    for (const [index, statement] of statements.entries()) {
      yield* this.pause(call);
      const done = yield* this.ask(session, this.operation[statement[0]], callOf(statement, call), until);
      if (done.outcome !== 'ok') return failed(done);
      if (statement[0] !== 'read') continue;
      if (!this.isList(done.result)) return failed(unreadable(done.result));
      statements[index] = ['read', statement[1], done.result];
    }
    yield* this.pause(call);
    if (!session.isOpen) return failed({ outcome: 'failed', reason: 'The session ended before the commit' });
    return { ...(yield* this.ask(session, commit, call, until)), statements };
  }

  /** The last line of the answer is a JSON list, with an item for each statement. */
  private *atOnce(session: Session, call: Call, until: SimTime): Operation<Completion> {
    const { plan, operation } = this;
    const lines = [
      filledFor(call, plan, operation.begin.transport.line),
      ...call.statements!.map((each) => filledFor(callOf(each, call), plan, operation[each[0]].transport.line)),
      filledFor(call, plan, operation.commit.transport.line),
    ];
    const reply = yield* session.ask(lines.join('\n'), until);
    const completion = completionOf(reply, operation.commit, plan);
    const whole = { ...operation.commit, transport: { ...operation.commit.transport, line: lines.join('\n') } };
    this.exchanges.note(whole, call, reply, completion);
    if (completion.outcome !== 'ok' || 'reason' in reply) return completion;
    const last = reply.text.trim().split('\n').at(-1)!;
    const items = extracted(last, { path: [] });
    if (!Array.isArray(items) || items.length !== call.statements!.length) {
      return { outcome: 'unknown', reason: shortened(`The commit returned no JSON list of all answers: ${last}`) };
    }
    const statements = [...call.statements!];
    for (const [index, [type, key]] of statements.entries()) {
      if (type !== 'read') continue;
      const list = shaped((items as readonly Json[])[index]!, plan);
      if (!this.isList(list)) return unreadable(list);
      statements[index] = ['read', key, list];
    }
    return { outcome: 'ok', statements };
  }

  private *ask(session: Session, statement: StatementPlan, call: Call, until: SimTime): Operation<Completion> {
    const { line } = statement.transport;
    const reply = yield* session.ask(filledFor(call, this.plan, line), until);
    const isLeftOpen = statement === this.operation.commit && isUncommitted(line, reply);
    const completion = completionOf(isLeftOpen ? STILL_OPEN : reply, statement, this.plan);
    this.exchanges.note(statement, call, reply, completion);
    return completion;
  }

  private pause({ shape }: Call): Operation<void> {
    const usualUs = Math.min(Math.ceil((this.plan.roundNs * PAUSE_SHARE) / MICROSECOND), PAUSE_MAX_US);
    const givenNs = shape?.statementPauseNs;
    const boundUs = givenNs === undefined ? usualUs : Math.min(Math.floor(givenNs / MICROSECOND) + 1, 0x1_0000_0000);
    return this.sys.sleep(this.sys.draws.below(boundUs) * MICROSECOND);
  }

  private isList(result: Json | undefined): result is readonly Json[] {
    return DATA_TYPES.transactions.answer!.fits(result ?? null, this.plan.keys);
  }
}

const callOf = (statement: Statement, call: Call): Call => ({
  ...call,
  key: statement[1],
  ...(statement[0] === 'append' && { value: statement[2] }),
});

const unreadable = (result: Json | undefined): Completion => ({
  outcome: 'unknown',
  reason: shortened(`A read returned no list: ${JSON.stringify(result)}`),
});
