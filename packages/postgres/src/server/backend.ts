// The one session that PGlite has, lent to the connections of a database: to one at a time, from its first message to
// the end of its transaction. What belongs to a connection (settings, its unnamed statement) is put back when its turn
// comes.

import type { Engine } from '../engine/engine.js';
import { messagesIn } from '../wire/read.js';
import { simpleQuery } from '../wire/write.js';
import { AdvisoryLocks } from './advisory-locks.js';
import { notify } from './channels.js';
import { cancellation, type Client } from './client.js';
import type { Log } from './log.js';
import { CHANGED_SETTINGS, resetting, settingsFrom } from './settings.js';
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
  /** Called when a transaction is over, and before the next. */
  readonly rested: () => void;
}

export class Backend {
  /** All connections of the database. */
  readonly clients = new Set<Client>();
  private holder: Client | undefined;
  private readonly queue: Client[] = [];
  /** The settings that are in force. */
  private settings = '';
  private unnamedOf: Client | undefined;
  /** Whether an answer is held back until the time has passed that it took. */
  private isAsleep = false;
  private isTurning = false;
  private due: string | undefined;
  private readonly locks: AdvisoryLocks;

  constructor(private readonly ports: BackendPorts) {
    this.locks = new AdvisoryLocks(ports.engine.advisoryFunctions, () => ports.engine.mute());
  }

  /** Has SQL carried out as soon as no transaction is open. */
  between(sql: string): void {
    this.due = sql;
    if (this.holder === undefined) this.doDue();
  }

  private doDue(): void {
    const { due } = this;
    this.due = undefined;
    if (due === undefined) return;
    this.reset();
    this.query(due);
    this.ports.save();
  }

  /** To what a new session of the first user has. */
  private reset(): void {
    this.query(resetting(this.ports.superuser));
    this.settings = '';
  }

  /** A connection has something to say, or is gone. */
  wake(client: Client): void {
    if (this.holder !== client && !this.queue.includes(client)) {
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
  query(sql: string): Buffer {
    this.unnamedOf = undefined;
    return this.ports.engine.run(simpleQuery(sql));
  }

  private turn(): void {
    if (this.isTurning) return;
    this.isTurning = true;
    while (!this.isAsleep) {
      if (this.holder === undefined) {
        const [next] = this.queue;
        if (next === undefined) break;
        this.dequeue(next);
        this.doDue();
        this.holder = next;
      }
      const { holder } = this;
      if (holder.isGone) this.leave(holder);
      else if (holder.inbox.length > 0) this.carryOut(holder);
      else if (holder.isInTransaction) break;
      else this.release(holder);
    }
    this.isTurning = false;
    const { holder } = this;
    if (holder?.isWaitedFor === true && this.queue.length > 0) this.ports.waiting.watch(holder);
  }

  private release(client: Client): void {
    this.ports.waiting.rests();
    this.holder = undefined;
    if (client.inbox.length > 0 || client.isGone) this.queue.push(client);
  }

  private carryOut(client: Client): void {
    const { engine, save, waiting } = this.ports;
    waiting.rests();
    if (client.settings !== this.settings) this.query(resetting(this.ports.superuser) + client.settings);
    this.settings = client.settings;
    const { hasOpenWork } = client;
    const order = client.nextOrder();
    const { messages, needsUnnamed, setsUnnamed, extending } = order;
    engine.extensions.prepareFor(extending);
    if (needsUnnamed !== undefined && this.unnamedOf !== client) engine.run(needsUnnamed);
    if (needsUnnamed !== undefined || setsUnnamed) this.unnamedOf = client;
    this.locks.begin(client, hasOpenWork);
    const answer = engine.run(messages);
    // What is committed is in the data directory: the answer goes out after that.
    save();
    const { clock } = engine;
    if (this.locks.end()) {
      // The session is free for others while this connection waits for a lock.
      engine.run(client.putBack(order, answer));
      clock.aheadMs = 0;
      this.unnamedOf = this.holder = undefined;
      return;
    }
    if (completes(answer, 'DISCARD ALL')) this.locks.discarded(client);
    if (clock.aheadMs === 0) {
      this.answered(client, answer);
      return;
    }
    this.isAsleep = true;
    client.sleep(clock.aheadMs, (isCancelled) => {
      clock.aheadMs = 0;
      this.isAsleep = false;
      this.answered(client, isCancelled ? this.cancelled(answer) : answer);
      this.turn();
    });
  }

  private answered(client: Client, answer: Buffer): void {
    for (const notification of client.answered(answer)) notify(notification, client.pid, this.clients);
    if (client.isInTransaction) return;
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
    // Others that wait come first now, also when this one has more to say.
    if (this.queue.length > 0) this.release(client);
  }

  /** The statement has slept through its time already: what is open of its transaction fails. */
  private cancelled(answer: Buffer): Buffer {
    const isOpen = [...messagesIn(answer)].some(({ type, body }) => type === 'Z' && body.toString() !== 'I');
    if (isOpen) this.query('do $$ begin raise query_canceled; end $$');
    return cancellation(isOpen ? 'E' : 'I');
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

/** Whether a statement with this command tag was completed. */
function completes(answer: Buffer, tag: string): boolean {
  return answer.includes(tag)
    && [...messagesIn(answer)].some(({ type, body }) => type === 'C' && body.toString() === `${tag}\0`);
}

/** Whether the transaction that ended with this answer was undone. */
function endsInFailure(answer: Buffer): boolean {
  const last = [...messagesIn(answer)].filter(({ type }) => type === 'E' || type === 'C').at(-1);
  return last?.type === 'E' || last?.body.toString() === 'ROLLBACK\0';
}
