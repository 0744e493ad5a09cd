// Asks for the pages of writes as the user who wrote them.

import { type Sys, calendarAt } from '@netreel/process';
import { type Operation, SECOND } from '@netreel/sim';
import { Deadline } from '../deadline.js';
import type { Fetched } from '../http/fetch.js';
import type { RequestTemplate } from '../http/plan.js';
import { LOGIN_REDIRECT, PAGE_LENGTH_MAX, type Session } from '../http/session.js';
import type { Sessions } from '../http/sessions.js';
import { countText, decoyOf } from './markers.js';
import { nextPageOf } from './pages.js';
import { type Content, contentOf } from './traits.js';
import type { Page, Write } from './writes.js';

export interface Part {
  readonly answer: Fetched;
  readonly content: Content;
}

/** A list has several parts. A string says why the page could not be looked at. */
export type Parts = readonly [Part, ...Part[]] | string;

/** A write, and a page that shows it. */
export interface Sample {
  readonly write: Write;
  readonly page: Page;
  readonly isList: boolean;
}

export const READ_NS = 10 * SECOND;
const PARTS_MAX = 20;

export class PageReader {
  /** The answers of the current round. */
  private readonly answers = new Map<string, Parts>();

  constructor(
    private readonly sys: Sys,
    private readonly sessions: Sessions,
    private readonly user: string,
    private readonly hasLogin: boolean,
  ) {}

  beginRound(logsInAgain: boolean): void {
    this.answers.clear();
    if (logsInAgain && this.hasLogin) this.sessions.forget(this.user);
  }

  *read(write: Write, page: Page, isList: boolean): Operation<Parts> {
    // Without a login, each session is another user.
    const key = `${page.key} ${this.hasLogin ? '' : this.cookiesFor(page, write.session.cookies)}`;
    if (!this.answers.has(key)) this.answers.set(key, yield* this.readParts(write, page, isList));
    return this.answers.get(key)!;
  }

  /** How often the page has a marker that was never written, if asked for it. Undefined without an answer. */
  *echoes(write: Write, page: Page): Operation<number | undefined> {
    const decoy = decoyOf(write.text);
    const { url, body = '', headers } = write.requestFor(page, write.session);
    if (countText(JSON.stringify([url, body, headers]), write.text) === 0) return 0;
    const part = yield* this.asUser(write, (session) => {
      const request = JSON.stringify(write.requestFor(page, session)).replaceAll(write.text, decoy);
      return this.send(session, JSON.parse(request) as RequestTemplate);
    });
    return typeof part === 'string' ? undefined : countIn(part, decoy);
  }

  /** Whether the page lacks the write for a client that has the cookies from before it. */
  *isFromCookies(write: Write, page: Page, isList: boolean): Operation<boolean> {
    const { session, cookiesBefore } = write;
    const before = this.cookiesFor(page, cookiesBefore);
    if (before === '' || before === this.cookiesFor(page, session.cookies)) return false;
    const parts = yield* this.readParts(write, page, isList, this.sessions.beside(session, {}, cookiesBefore!.copy()));
    return (
      typeof parts !== 'string'
      && parts.every((part) => part.answer.head.status < 300 && countIn(part, write.text) === 0)
    );
  }

  /** Reads anew, as `client` or else as the user who wrote. */
  *readParts(write: Write, page: Page, isList: boolean, client?: Session): Operation<Parts> {
    const read = ({ address }: Pick<Page, 'address'>): Operation<Part | string> => {
      const send = (session: Session) => this.send(session, write.requestFor({ ...page, address }, session));
      return client ? send(client) : this.asUser(write, send);
    };
    const first = yield* read(page);
    if (typeof first === 'string') return first;
    const parts: [Part, ...Part[]] = [first];
    while (isList && parts.length < PARTS_MAX) {
      const { answer, content } = parts.at(-1)!;
      const address = nextPageOf(answer, content);
      const part = address && (yield* read({ address }));
      if (typeof part !== 'object') break;
      parts.push(part);
    }
    return parts;
  }

  private *asUser(write: Write, work: (session: Session) => Operation<Part | string>): Operation<Part | string> {
    if (!this.hasLogin) return yield* work(write.session);
    return yield* this.sessions.use(this.sys, this.user, {}, new Deadline(this.sys.now() + READ_NS), work);
  }

  private *send(session: Session, request: RequestTemplate): Operation<Part | string> {
    const { sys } = this;
    const handling = { isIdempotent: true, textLengthMax: PAGE_LENGTH_MAX };
    const answer = yield* session.send(sys, request, new Deadline(sys.now() + READ_NS), handling);
    if ('reason' in answer) return answer.reason;
    if (answer.head.status === 401) session.isLoggedIn = false;
    return { answer, content: contentOf(answer.text) };
  }

  private cookiesFor({ address }: Page, jar: Session['cookies']): string {
    return jar?.fieldFor(address, calendarAt(this.sys.wallTime())) ?? '';
  }
}

export const countIn = ({ answer }: Part, marker: string): number =>
  answer.head.status < 300 ? countText(answer.text, marker) : 0;

/** Why a page that lacks a write says nothing about it. A workload may have logged in during its set-up. */
export const refusalOf = ({ answer, content }: Part): string | undefined =>
  answer.isRedirected && content.asksForPassword ? LOGIN_REDIRECT : undefined;
