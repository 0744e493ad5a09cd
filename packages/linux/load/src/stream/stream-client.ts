// Holds the stream of a workload, and tells for each of its requests whether a message arrives.

import { unlessGivenUp } from '@netreel/patterns';
import type { Sys } from '@netreel/process';
import { NEVER, type Operation, SECOND, type SimTime } from '@netreel/sim';
import { isMatch } from '../clients/answer.js';
import { Awaited } from '../clients/awaited.js';
import { Deadline } from '../deadline.js';
import { filledMessage, filledText } from '../http/fill.js';
import type { AnswerPattern } from '../http/plan.js';
import type { Session } from '../http/session.js';
import type { Sessions } from '../http/sessions.js';
import { LATE } from '../reasons.js';
import { StreamConnection } from './connection.js';
import type { MessageTurn, StreamPlan, StreamVisit } from './plan.js';

/** A lost connection is replaced after this time, or as soon as a request is due. */
const RECONNECT_NS = SECOND;
const SILENT = 'Connected, but the message did not arrive';

/** What has happened since one request was due. */
class Inbox {
  readonly messages: string[] = [];
  /** Why the last connection ended, or could not be made. */
  failure: string | undefined;
  changed = new Awaited<true>();

  /** `session`: that of the last connection, which may have ended since. */
  constructor(public session: Session | undefined) {}

  /** False if `until` comes before the next change. */
  *wait(sys: Sys, until: SimTime): Operation<boolean> {
    this.changed = new Awaited();
    return (yield* this.changed.wait(sys, until)) === true;
  }
}

export class StreamClient {
  private readonly plan: StreamPlan;
  private readonly inboxes = new Set<Inbox>();
  private readonly position = { lastId: '' };
  private holderPid: number | undefined;
  private connection: StreamConnection | undefined;
  /** Set while the connection is open and subscribed. */
  private session: Session | undefined;
  private needed = new Awaited<true>();
  private attempts = 0;

  constructor(
    private readonly owner: Sys,
    private readonly sessions: Sessions,
    private readonly visit: StreamVisit,
    private readonly timeoutNs: number,
  ) {
    this.plan = visit.stream;
  }

  /** Why the request with these values failed; undefined when its message has arrived. */
  *ask(sys: Sys, values: Readonly<Record<string, string>>, deadline: Deadline): Operation<string | undefined> {
    const inbox = new Inbox(this.session);
    this.inboxes.add(inbox);
    this.holderPid ??= this.owner.fork((child) => this.hold(child), ['load', 'stream'], { input: '' }).pid;
    try {
      if (this.plan.send === undefined && this.visit.requests.length === 0) {
        return yield* this.listen(sys, inbox, deadline);
      }
      const held = yield* this.connected(sys, inbox, deadline);
      if (typeof held === 'string') return held;
      inbox.messages.length = 0;
      const session = this.sessions.beside(held, values);
      const failure = yield* session.sendAll(sys, this.visit.requests, deadline);
      if (held.isLoggedIn && !session.isLoggedIn && held === this.session) this.close();
      if (failure !== undefined) return failure;
      if (this.session !== undefined) this.send(this.plan, session);
      return yield* this.listen(sys, inbox, deadline, session);
    } finally {
      this.inboxes.delete(inbox);
    }
  }

  /** A later request begins anew, with a login. */
  close(): void {
    this.connection?.close();
    if (this.holderPid !== undefined) this.owner.kill(this.holderPid, 'SIGKILL');
    this.holderPid = this.session = undefined;
  }

  private *connected(sys: Sys, inbox: Inbox, deadline: Deadline): Operation<Session | string> {
    this.needed.resolve(true);
    if (this.session === undefined) yield* inbox.wait(sys, deadline.at);
    return inbox.session ?? inbox.failure ?? LATE;
  }

  /** The message may also come on the next connection, as one that the server repeats. */
  private *listen(sys: Sys, inbox: Inbox, deadline: Deadline, own?: Session): Operation<string | undefined> {
    this.needed.resolve(true);
    do {
      for (const text of inbox.messages.splice(0)) {
        const isFound = isExpected(this.plan, own ?? inbox.session!, text);
        if (isFound !== false) return isFound === true ? undefined : isFound;
      }
      // The workload ends at its last deadline, and must have the reason by then.
    } while (yield* inbox.wait(sys, deadline.at - 1));
    return inbox.failure ?? (this.session === undefined ? LATE : SILENT);
  }

  private *hold(sys: Sys): Operation<number> {
    const { name } = this.visit;
    for (;;) {
      const deadline = new Deadline(sys.now() + this.timeoutNs);
      const values = { id: `${name}-stream-${++this.attempts}` };
      this.connection = new StreamConnection(sys, this.plan, this.position);
      const failure = yield* this.sessions.use(sys, name, values, deadline, (session) =>
        this.converse(session, deadline),
      );
      this.connection.close();
      this.session = undefined;
      this.needed = new Awaited();
      for (const inbox of this.inboxes) inbox.failure = failure;
      this.wakeAll();
      yield* this.needed.wait(sys, sys.now() + RECONNECT_NS);
    }
  }

  /** Returns why the connection has ended. */
  private *converse(session: Session, deadline: Deadline): Operation<string> {
    const connection = this.connection!;
    const failure = (yield* connection.open(session, deadline)) ?? (yield* this.subscribe(session, deadline));
    if (failure !== undefined) {
      session.isLoggedIn = false;
      return failure;
    }
    this.session = session;
    for (const inbox of this.inboxes) inbox.session = session;
    for (;;) {
      this.wakeAll();
      const message = yield* connection.receive(NEVER);
      if (typeof message !== 'string') {
        for (const { messages } of this.inboxes) messages.push(message.text);
        continue;
      }
      // Some servers accept the connection of a session that they have forgotten, and close it.
      if (this.owner.now() < deadline.at) session.isLoggedIn = false;
      return message;
    }
  }

  private *subscribe(session: Session, deadline: Deadline): Operation<string | undefined> {
    for (const turn of this.plan.subscribe) {
      this.send(turn, session);
      while (turn.expect !== undefined) {
        const message = yield* this.connection!.receive(deadline.at);
        if (typeof message === 'string') return `Not subscribed: ${message}`;
        const isFound = isExpected(turn, session, message.text);
        if (typeof isFound === 'string') return `Not subscribed: ${isFound}`;
        if (isFound) break;
      }
    }
    return undefined;
  }

  private send({ send }: MessageTurn, { values }: Session): void {
    if (send !== undefined) this.connection!.send(filledMessage(send, values));
  }

  private wakeAll(): void {
    for (const { changed } of [...this.inboxes]) changed.resolve(true);
  }
}

/** A string says why the search was given up. */
function isExpected({ expect }: MessageTurn, { values }: Session, text: string): boolean | string {
  const matches = (pattern: AnswerPattern): boolean => {
    if (!('text' in pattern)) return isMatch(pattern, { status: 0, text, errorText: '' });
    const [, ...rests] = text.split(filledText(pattern.text, values));
    // The message with chat-12 is not the one with chat-1.
    const endsWithValue = /\$\{?\w+\}?$/.test(pattern.text);
    return rests.some((rest) => !endsWithValue || !/^\d/.test(rest));
  };
  return unlessGivenUp<boolean | string>(() => expect?.some(matches) ?? true, String);
}
