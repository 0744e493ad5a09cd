// One connection after its log-in: what it asks, as PGlite's one session takes it, and what it hears.

import { fieldsOf, type Message, messagesIn } from '../wire/read.js';
import { closeStatement, type Complaint, copyIn, errorResponse, message, readyForQuery, simpleQuery,
  sync } from '../wire/write.js';
import type { Backend } from './backend.js';
import { Notes } from './notes.js';
import { StatementNames } from './statement-names.js';

/** `I`: in no transaction. `T`: in one. `E`: in one that failed. */
export type Status = 'I' | 'T' | 'E';

/** Where answers go. */
export interface Line {
  write(bytes: Uint8Array): unknown;
  end(): unknown;
}

/** Messages that can be carried out in one go. */
export interface Order {
  readonly messages: Buffer;
  /** As the client sent them. */
  readonly received: readonly Message[];
  /** The unnamed statement that these messages go on with. */
  readonly needsUnnamed: Buffer | undefined;
  readonly setsUnnamed: boolean;
  /** Texts with CREATE EXTENSION in them. */
  readonly extending: string;
}

const CANCELLED: Complaint = { code: '57014', text: 'canceling statement due to user request' };

export class Client {
  /** What it asked and PostgreSQL has not seen yet. */
  inbox: Message[] = [];
  /** As SQL, what its settings differ by from those of a new session. */
  settings = '';
  isGone = false;
  readonly notes = new Notes();
  private status: Status = 'I';
  /** Whether PostgreSQL has still to say that it is ready. */
  private isInSeries = false;
  private hasExecutedInSeries = false;
  private readonly names: StatementNames;
  private unnamed: Buffer | undefined;
  private copying: Message[] | undefined;
  private wakeUp: ((isCancelled: boolean) => void) | undefined;

  /** `name` is for the log. */
  constructor(readonly pid: number, readonly name: string, private readonly line: Line,
    private readonly backend: Backend) {
    this.names = new StatementNames(pid);
  }

  get isInTransaction(): boolean {
    return this.isInSeries || this.status !== 'I';
  }

  /** Whether a rollback would undo something that the client was told is done. */
  get hasOpenWork(): boolean {
    return this.hasExecutedInSeries || this.status !== 'I';
  }

  get isWaitedFor(): boolean {
    return this.isInTransaction && this.inbox.length === 0 && this.wakeUp === undefined;
  }

  received(received: Message): void {
    if (this.copying !== undefined) {
      this.collect(this.copying, received);
      return;
    }
    const format = this.names.formatOfCopy(received);
    if (format === undefined) {
      this.inbox.push(received);
    } else {
      // PGlite wants all data of a COPY at once: the client is asked for them here.
      this.copying = [received];
      this.write(copyIn(format === 'binary'));
    }
  }

  private collect(copied: Message[], received: Message): void {
    const { type } = received;
    if (type !== 'S' && type !== 'H') copied.push(received);
    if (type !== 'c' && type !== 'f') return;
    this.copying = undefined;
    this.inbox.push(...copied);
  }

  /** Has what was received carried out. */
  goOn(): void {
    if (this.inbox.length > 0) this.backend.wake(this);
  }

  /** Takes from the inbox what can be carried out at once. */
  nextOrder(): Order {
    const taken: Buffer[] = [];
    const received: Message[] = [];
    let needsUnnamed: Buffer | undefined;
    let setsUnnamed = false;
    for (let next = this.inbox.shift(); next !== undefined; next = this.inbox.shift()) {
      const asked = this.notes.take(next, this.status !== 'I');
      const { bytes, name } = this.names.translate(asked);
      if (name === '' && next.type === 'P') {
        this.unnamed = bytes;
        setsUnnamed = true;
      } else if (name === '' && !setsUnnamed) {
        needsUnnamed = this.unnamed;
      }
      taken.push(bytes);
      received.push(next);
      this.hasExecutedInSeries ||= next.type === 'E';
      if (next.type === 'Q' || next.type === 'S') break;
    }
    while (/^[dcf]$/.test(this.inbox[0]?.type ?? '')) {
      received.push(this.inbox[0]!);
      taken.push(this.inbox.shift()!.bytes);
    }
    this.isInSeries = true;
    return { messages: Buffer.concat(taken), received, needsUnnamed, setsUnnamed,
      extending: this.notes.takeExtending() };
  }

  /** An order has failed with `answer`, and shall run again. Returns what takes it back in PostgreSQL. */
  putBack({ received }: Order, answer: Buffer): Buffer {
    this.inbox.unshift(...received);
    this.isInSeries = this.hasExecutedInSeries = false;
    const isIdle = answer.subarray(-readyForQuery('I').length).equals(readyForQuery('I'));
    const parsed = received.filter(({ type }) => type === 'P').map((each) => this.names.nameInSession(each));
    return Buffer.concat([sync, ...(isIdle ? [] : [simpleQuery('rollback')]), ...parsed.map(closeStatement), sync]);
  }

  /** Hands on what PostgreSQL said. Notifications are for all: they come back. */
  answered(answer: Buffer): Message[] {
    const own: Buffer[] = [];
    const notifications: Message[] = [];
    const { tags } = this.notes;
    for (const each of messagesIn(answer)) {
      if (each.type === 'Z') {
        this.isInSeries = this.hasExecutedInSeries = false;
        this.status = each.body.toString() as Status;
        tags.length = 0;
      }
      if (each.type === 'A') notifications.push(each);
      else if (each.type === 'C' && each.body.toString() === 'DO\0' && tags.length > 0) {
        own.push(message('C', tags.shift()!));
      } else if (each.type === 'E') {
        own.push(tags.length > 0 ? withoutContext(each) : this.names.translateBack(each.bytes));
      } else if (each.type !== 'G') {
        own.push(each.bytes);
      }
    }
    this.write(Buffer.concat(own));
    return notifications;
  }

  readonly write = (bytes: Buffer): void => {
    if (!this.isGone && bytes.length > 0) this.line.write(bytes);
  };

  /** Holds the answer back for so long, or until somebody cancels the statement. */
  sleep(ms: number, done: (isCancelled: boolean) => void): void {
    const timer = setTimeout(() => this.wakeUp!(false), ms);
    this.wakeUp = (isCancelled) => {
      clearTimeout(timer);
      this.wakeUp = undefined;
      done(isCancelled);
    };
  }

  /** A cancel request came for it. */
  cancel(): void {
    if (this.wakeUp !== undefined) this.wakeUp(true);
    else if (this.inbox.length > 0) this.fail(CANCELLED);
  }

  /** Ends what it waits for. */
  fail(complaint: Complaint): void {
    const ends = this.inbox.filter(({ type }) => type === 'Q' || type === 'S').length;
    this.inbox = [];
    this.backend.forget(this);
    this.write(Buffer.concat([errorResponse(complaint),
      ...Array.from({ length: ends }, () => readyForQuery(this.status))]));
  }

  /** Hangs up. */
  end(complaint: Complaint): void {
    this.write(errorResponse({ ...complaint, severity: 'FATAL' }));
    this.line.end();
    this.left();
  }

  /** The connection is no more. */
  left(): void {
    if (this.isGone) return;
    this.isGone = true;
    this.inbox = [];
    if (this.wakeUp !== undefined) this.wakeUp(true);
    else this.backend.wake(this);
  }

  /** What PostgreSQL has to hear when the connection is no more. */
  farewell(): Buffer {
    return Buffer.concat([...(this.isInSeries ? [sync] : []), ...(this.isInTransaction ? [simpleQuery('rollback')]
      : []),
      ...this.names.all().map(closeStatement), sync]);
  }
}

export const cancellation = (status: Status): Buffer =>
  Buffer.concat([errorResponse(CANCELLED), readyForQuery(status)]);

/** An error without the functions that it came from. */
const withoutContext = ({ body }: Message): Buffer =>
  message('E', ...[...fieldsOf(body)].filter(([letter]) => letter !== 'W').map(([letter, text]) => letter + text),
    Buffer.alloc(1));
