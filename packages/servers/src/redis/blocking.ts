// Clients that wait for keys: who came first is served first.

import type { Database } from './keyspace.js';
import { Refusal } from './refusal.js';
import type { Reply } from './reply.js';
import type { Session, Wait } from './session.js';

export class Blocking {
  /** In the order in which they began to wait. */
  private readonly sessions = new Set<Session>();
  private readonly byKey = new Map<Database, Map<string, Set<Session>>>();
  /** Keys that changed since clients were served last. */
  private ready: { readonly database: Database; readonly key: string }[] = [];

  get size(): number {
    return this.sessions.size;
  }

  add(session: Session, { database, keys }: Wait): void {
    this.sessions.add(session);
    let waiting = this.byKey.get(database);
    if (waiting === undefined) this.byKey.set(database, waiting = new Map<string, Set<Session>>());
    for (const key of keys) {
      const others = waiting.get(key);
      if (others === undefined) waiting.set(key, new Set([session]));
      else others.add(session);
    }
  }

  /** It waits no more. */
  forget(session: Session): void {
    const { wait } = session;
    if (wait === undefined) return;
    session.wait = undefined;
    this.sessions.delete(session);
    const waiting = this.byKey.get(wait.database);
    for (const key of wait.keys) {
      const others = waiting?.get(key);
      others?.delete(session);
      if (others?.size === 0) waiting?.delete(key);
    }
  }

  /** A key has changed: whoever waits for it may look. */
  changed(database: Database, key: string): void {
    if (this.byKey.get(database)?.has(key) === true) this.ready.push({ database, key });
  }

  /** The earliest moment at which somebody has waited long enough. */
  get until(): number {
    let earliest = Infinity;
    for (const { wait } of this.sessions) earliest = Math.min(earliest, wait!.until);
    return earliest;
  }

  /** Those whose time is over. */
  overdue(now: number): Session[] {
    return [...this.sessions].filter(({ wait }) => wait!.until <= now);
  }

  /** Serves all who can be; `run` calls a command's attempt, `answer` says what came of it. */
  serve(run: (session: Session, wait: Wait) => Reply | undefined,
    answer: (session: Session, reply: Reply) => void): void {
    while (this.ready.length > 0) {
      const { ready } = this;
      this.ready = [];
      for (const { database, key } of ready) {
        for (const session of [...this.byKey.get(database)?.get(key) ?? []]) {
          const { wait } = session;
          if (wait === undefined || wait.keys.length === 0) continue;
          const reply = run(session, wait);
          // A value of another kind is nothing that it waits for.
          if (reply === undefined || (reply instanceof Refusal && wait.kind !== 'group')) continue;
          this.forget(session);
          answer(session, reply);
        }
      }
    }
  }

  /** In the order in which they began to wait. */
  all(): Session[] {
    return [...this.sessions];
  }

  /** Those who wait for something else than keys. */
  of(kind: Wait['kind']): Session[] {
    return [...this.sessions].filter(({ wait }) => wait!.kind === kind);
  }
}
