// The one session that PGlite has, lent to the connections of a database: to one at a time, from its first message to
// the end of its transaction, or until that is suspended (transaction.ts). What belongs to a connection (settings, its
// unnamed statement) is put back when its turn comes.

import { reportCaveat } from '../caveat.js';
import { AdvisoryFunctions } from '../engine/advisory-functions.js';
import type { Engine } from '../engine/engine.js';
import { replaceSessionFunctions } from '../engine/session-functions.js';
import { commandTags, messagesIn } from '../wire/read.js';
import { readyForQuery, simpleQuery } from '../wire/write.js';
import { Administration, type Postmaster, isAboutConnections } from './administration.js';
import { AdvisoryLocks } from './advisory-locks.js';
import { notify } from './channels.js';
import { CANCELLED, type Client, type Order, type Reply } from './client.js';
import { idleTimeouts } from './idle-timers.js';
import type { Log } from './log.js';
import { CHANGED_SETTINGS, resetting, settingsFrom } from './settings.js';
import { FAIL, Transaction } from './transaction.js';
import type { Waiting } from './waiting.js';

export interface BackendPorts {
  readonly engine: Engine;
  /** Writes what has changed to the data directory. */
  readonly save: () => void;
  readonly waiting: Waiting;
  readonly log: Log;
  /** PostgreSQL's first user. */
  readonly superuser: string;
  /** Called when a transaction may have changed roles or the list of databases. */
  readonly changedShared: () => void;
  readonly postmaster: Postmaster;
  /** Called after ALTER SYSTEM. */
  readonly alteredSystem: () => void;
  /** Called when a transaction is over, and before the next. */
  readonly rested: () => void;
}

/** In PostgreSQL these wait for every transaction that has read their table. */
const LOCKS_READERS_OUT = /^(?:ALTER TABLE|DROP (?:TABLE|SCHEMA|INDEX|VIEW)|TRUNCATE|LOCK TABLE)/;

export class Backend {
  /** All connections of the database. */
  readonly clients = new Set<Client>();
  private holder: Client | undefined;
  private readonly queue: Client[] = [];
  /** The settings that are in force. */
  private settings = '';
  private unnamedOf: Client | undefined;
  private isTurning = false;
  private readonly due: (() => void)[] = [];
  private readonly locks: AdvisoryLocks;
  private readonly administration: Administration;

  constructor(private readonly ports: BackendPorts) {
    const { engine, postmaster } = ports;
    this.locks = new AdvisoryLocks(new AdvisoryFunctions(engine.builtins), () => engine.mute());
    this.administration = new Administration(postmaster);
    replaceSessionFunctions(engine.builtins, this.administration);
  }

  /** Runs `action` in a new session of the first user, as soon as no transaction is open. */
  between(action: () => void): void {
    this.due.push(action);
    if (this.holder === undefined) this.doDue();
  }

  private doDue(): void {
    if (this.due.length === 0) return;
    this.reset();
    for (const action of this.due.splice(0)) action();
    this.ports.save();
  }

  /** To what a new session of the first user has. */
  private reset(): void {
    this.query(resetting(this.ports.superuser));
    this.settings = '';
  }

  /** A connection has something to say, or is gone. */
  wake(client: Client): void {
    if (this.holder !== client && !client.isAsleep && !this.queue.includes(client)) {
      this.queue.push(client);
      if (this.holder !== undefined && !client.isGone) this.ports.waiting.begins(client, this.holder);
    }
    this.turn();
  }

  /** The connection does not wait any longer. */
  forget(client: Client): void {
    this.locks.stopWaiting(client);
    this.dequeue(client);
  }

  private dequeue(client: Client): void {
    const place = this.queue.indexOf(client);
    if (place >= 0) this.queue.splice(place, 1);
    this.ports.waiting.ends(client);
  }

  /** Carries out one SQL text in between, in whatever transaction there is. */
  readonly query = (sql: string): Buffer => {
    this.unnamedOf = undefined;
    return this.ports.engine.run(simpleQuery(sql));
  };

  private turn(): void {
    if (this.isTurning) return;
    this.isTurning = true;
    for (let holder = this.holder ?? this.takeNext(); holder !== undefined; holder = this.holder ?? this.takeNext()) {
      if (holder.isGone) this.leave(holder);
      else if (!holder.isAsleep && holder.inbox.length > 0) this.carryOut(holder);
      else if (!holder.isAsleep && !holder.isInTransaction) this.release(holder);
      else if (!this.serveOthers(holder)) break;
    }
    this.isTurning = false;
    const { holder } = this;
    if (holder?.isWaitedFor === true && this.queue.length > 0) this.ports.waiting.watch(holder);
  }

  private takeNext(): Client | undefined {
    this.doDue();
    const [next] = this.queue;
    if (next !== undefined) this.dequeue(next);
    return (this.holder = next);
  }

  private release(client: Client): void {
    this.ports.waiting.rests();
    this.holder = undefined;
    if (client.isGone || (client.inbox.length > 0 && !client.isAsleep)) this.queue.push(client);
  }

  /** The holder sleeps, or is idle in its transaction. False if nobody else can go on. */
  private serveOthers(holder: Client): boolean {
    const { engine } = this.ports;
    const { transaction, status, isInSeries } = holder;
    if (this.queue.length === 0) return false;
    if (!isInSeries && transaction?.canLeave(status, engine) === true) {
      transaction.suspend(status, engine, this.query);
      this.release(holder);
      return true;
    }
    const visitor = isInSeries || status === 'E' ? undefined : this.queue.find(mayVisit);
    if (visitor !== undefined) {
      this.visit(visitor, status === 'T');
      return true;
    }
    if ((holder.hasOpenWork || holder.isAsleep) && this.queue.some(({ isGone }) => !isGone)) {
      reportCaveat('one-session');
    }
    return false;
  }

  /** Runs a statement about connections within the holder's transaction: it may be the one that ends it. */
  private visit(client: Client, isInTransaction: boolean): void {
    this.dequeue(client);
    if (isInTransaction) this.query('savepoint netreel_visit');
    const answer = this.run(client, client.nextOrder(), true);
    if (isInTransaction) this.query('rollback to netreel_visit; release netreel_visit');
    this.administration.sendSignals();
    const ready = readyForQuery('I');
    client.reply(client.answered(Buffer.concat([answer.subarray(0, -ready.length), ready])).bytes);
  }

  private carryOut(client: Client): void {
    const { engine, save, waiting } = this.ports;
    waiting.rests();
    if (client.settings !== this.settings) this.query(resetting(this.ports.superuser) + client.settings);
    this.settings = client.settings;
    const transaction = (client.transaction ??= new Transaction());
    transaction.resume(client.status, engine, this.query);
    const { hasOpenWork } = client;
    const order = client.nextOrder();
    const { nextTransactionId, clock } = engine;
    this.locks.begin(client, hasOpenWork);
    const answer = this.run(client, order, false);
    // What is committed is in the data directory: the answer goes out after that.
    save();
    const sleptMs = clock.aheadMs;
    clock.aheadMs = 0;
    if (this.locks.end()) {
      // The session is free for others while this connection waits for a lock.
      engine.run(client.putBack(order, answer));
      this.unnamedOf = this.holder = client.transaction = undefined;
    } else {
      transaction.hasWritten ||= engine.nextTransactionId !== nextTransactionId;
      transaction.ran(order.received, answer);
      this.finish(client, transaction, answer, sleptMs);
    }
    this.administration.sendSignals();
  }

  private run(client: Client, { messages, needsUnnamed, setsUnnamed, extending }: Order, isVisit: boolean): Buffer {
    const { engine } = this.ports;
    engine.extensions.prepareFor(extending);
    if (needsUnnamed !== undefined && this.unnamedOf !== client) engine.run(needsUnnamed);
    if (needsUnnamed !== undefined || setsUnnamed) this.unnamedOf = client;
    return this.administration.runFor(client, isVisit, () => engine.run(messages));
  }

  /** Messages have run. Their answer is held back for as long as they slept. */
  private finish(client: Client, transaction: Transaction, answer: Buffer, sleptMs: number): void {
    const { builtins } = this.ports.engine;
    const tags = commandTags(answer);
    for (const tag of tags) this.completed(client, tag);
    const setting = (name: string): string => builtins.setting(name);
    client.timers.timeouts = idleTimeouts(setting);
    this.ports.waiting.ran(client, tags, setting);
    client.activity.applicationName = builtins.setting('application_name');
    const reply = client.answered(answer);
    if (!client.isInTransaction) this.endTransaction(client, answer);
    if (sleptMs > 0) {
      // Statements behind the sleep have run already, so nobody may change what they read.
      transaction.isPinned ||= tags.length > 1;
      client.timers.watchTransaction(client.activity.transactionAt ?? Date.now());
      client.sleep(sleptMs, (isCancelled) => this.wakeUp(client, isCancelled ? undefined : reply));
      return;
    }
    this.administration.sendSignals();
    this.deliver(client, reply);
    // Others that wait come first now, also when this one has more to say.
    if (!client.isInTransaction && this.queue.length > 0) this.release(client);
  }

  private completed(client: Client, tag: string): void {
    if (tag === 'DISCARD ALL') this.locks.discarded(client);
    if (tag === 'ALTER SYSTEM') this.ports.alteredSystem();
    if (
      LOCKS_READERS_OUT.test(tag)
      && [...this.clients].some(({ transaction }) => transaction?.isSuspended === true && transaction.hasRead)
    ) {
      reportCaveat('other-statement', `${tag} of postgres did not wait for open transactions that had only read`);
    }
  }

  /** A sleep is over. Without a reply its statement was cancelled. */
  private wakeUp(client: Client, reply: Reply | undefined): void {
    if (reply === undefined && client.status === 'I' && client.transaction?.hasWritten === true) {
      reportCaveat('other-statement', 'a statement of postgres that was ended in pg_sleep has committed its changes');
    }
    if (client.isGone) return;
    if (reply !== undefined) {
      this.deliver(client, reply);
    } else {
      if (this.holder === client && client.status === 'T') this.query(FAIL);
      client.replyWithFailure(CANCELLED, client.isInSeries ? 0 : 1);
    }
    if (this.holder === client || client.inbox.length > 0) this.wake(client);
  }

  private deliver(client: Client, { bytes, notifications }: Reply): void {
    client.reply(bytes);
    for (const notification of notifications) notify(notification, client.pid, this.clients);
  }

  private endTransaction(client: Client, answer: Buffer): void {
    const { notes } = client;
    if (notes.channels.settle(!endsInFailure(answer))) {
      this.query([...this.clients].map(({ notes: { channels } }) => channels.listening).join(''));
    }
    if (notes.changesSettings) {
      client.settings = settingsFrom(this.query(CHANGED_SETTINGS), this.ports.superuser);
      notes.changesSettings = false;
      this.settings = client.settings;
    }
    if (notes.changesShared) {
      this.reset();
      this.ports.changedShared();
    }
    notes.changesShared = false;
    this.ports.rested();
  }

  private leave(client: Client): void {
    this.ports.engine.run(client.farewell());
    this.reset();
    this.ports.save();
    this.clients.delete(client);
    this.holder = undefined;
    this.ports.waiting.rests();
    this.locks.leave(client);
  }
}

/** Whether all that a connection asks is one whole statement about connections. */
function mayVisit({ isGone, isInTransaction, inbox, activity }: Client): boolean {
  const types = inbox.map(({ type }) => type).join('');
  return !isGone && !isInTransaction && /^(?:Q|P?D?BD?EH?S)$/.test(types) && isAboutConnections(activity.query);
}

/** Whether the transaction that ended with this answer was undone. */
function endsInFailure(answer: Buffer): boolean {
  const last = [...messagesIn(answer)].filter(({ type }) => type === 'E' || type === 'C').at(-1);
  return last?.type === 'E' || last?.body.toString() === 'ROLLBACK\0';
}
