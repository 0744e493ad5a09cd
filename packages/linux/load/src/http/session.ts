// One user of an application: its cookies, the values that it has saved, and the requests that it sends.

import { unlessGivenUp } from '@netreel/patterns';
import type { Sys } from '@netreel/process';
import { type HttpAddress, originOf, parseAddress, resolveAddress } from '@netreel/programs';
import type { Operation, SimTime } from '@netreel/sim';
import { type NoAnswer, isMatch, shortened } from '../clients/answer.js';
import type { Deadline } from '../deadline.js';
import type { CookieJar } from './cookies.js';
import { type Fetched, KEEP_METHOD, fetchAnswer, storeCookies, withCookies } from './fetch.js';
import { filledRequest, filledText } from './fill.js';
import type { AnswerPattern, RequestPlan, RequestTemplate } from './plan.js';
import { savedValue } from './saved-value.js';
import type { Probe, SessionEndDetector } from './session-end.js';
import type { HttpRequest, HttpTransport, OpenAnswer } from './transport.js';

/** RFC 9110 section 9.2.2. */
const IDEMPOTENT = ['GET', 'HEAD', 'OPTIONS', 'PUT', 'DELETE'];
export const PAGE_LENGTH_MAX = 16 * 1_048_576;
export const LOGIN_REDIRECT = 'Redirected to the login page';

type Handling = Pick<HttpRequest, 'isIdempotent' | 'textLengthMax'>;

/** What the sessions of a workload with a login share. */
export interface LoginWatch {
  readonly detector: SessionEndDetector;
  /** A client like this session that has not logged in. Its `$id` and `$uuid` are those of no visit. */
  anonymousFor(session: Session): Session;
}

export class Session {
  /** False before the login, and after an answer which suggests that the server has forgotten it. */
  isLoggedIn = false;
  /** It has logged in for its current visit. */
  isNew = false;

  /** Relative URLs are resolved against `base`. */
  constructor(
    private readonly transport: HttpTransport,
    private readonly base: HttpAddress | undefined,
    readonly cookies: CookieJar | undefined,
    readonly values: Map<string, string>,
    private readonly watch?: LoginWatch,
  ) {}

  /** Sends requests in their order, up to the first that fails. Returns why it did. */
  *sendAll(
    sys: Sys,
    requests: readonly RequestPlan[],
    deadline: Deadline,
    onSuccess?: (place: number, answer: Fetched) => void,
    onFailure?: (place: number, answer: Fetched, failure: string) => void,
  ): Operation<string | undefined> {
    for (const [place, request] of requests.entries()) {
      const { method, url, ok, save } = request;
      const readsText = Object.keys(save).length > 0 || ok.some((pattern) => !('status' in pattern));
      const reply = yield* this.send(sys, filledRequest(request, this.values), deadline, {
        isIdempotent: IDEMPOTENT.includes(method),
        textLengthMax: readsText || onSuccess || this.isLoggedIn ? PAGE_LENGTH_MAX : 0,
      });
      if ('reason' in reply) return reply.reason;
      const patterns = ok.map((pattern) => this.filled(pattern));
      const problem =
        unlessGivenUp(() => mismatchOf(patterns, reply) ?? this.save(request, reply), String)
        ?? (yield* this.checkSession(sys, request, reply, deadline));
      if (problem === undefined) {
        onSuccess?.(place, reply);
        continue;
      }
      if (reply.head.status < 500) this.isLoggedIn = false;
      const path = url.replace(/^\w+:\/\/[^/]*/, '') || '/';
      const failure = shortened(`${reply.textProblem ?? problem} for ${method} ${path}`);
      onFailure?.(place, reply, failure);
      return failure;
    }
    return undefined;
  }

  /** Sends a request whose placeholders are filled. */
  *send(sys: Sys, request: RequestTemplate, deadline: Deadline, handling: Handling): Operation<Fetched | NoAnswer> {
    const reply = yield* this.fetch(sys, request, deadline, handling);
    if ('reason' in reply || !this.isLoggedIn) return reply;
    const target = reply.redirect ?? (reply.isRedirected ? reply.address : undefined);
    if (target === undefined) return reply;
    const get = this.probe(sys, deadline, () => ({ method: 'GET', url: target.text, headers: {}, redirects: false }));
    // A login page has the status 200, and would pass for the page that was asked for.
    if (!(yield* this.watch!.detector.isLoginPage(target, get, reply.redirect ? undefined : reply))) return reply;
    this.isLoggedIn = false;
    return { reason: LOGIN_REDIRECT, wasSent: true };
  }

  /** Asks for a stream, with the `fields` of its protocol. A string says why no answer began. */
  *open(
    sys: Sys,
    template: RequestTemplate,
    fields: HttpRequest['headers'],
    until: () => SimTime,
    receiveBufferBytes?: number,
  ): Operation<OpenAnswer | string> {
    const { method, url, body, headers: given } = filledRequest(template, this.values);
    const { base } = this;
    const address = base ? resolveAddress(base, url.replace(/^ws(?=s?:)/, 'http')) : parseAddress(url);
    if (address === undefined) return 'Not an HTTP address';
    const all = Object.entries({ ...(base && { Origin: originOf(base) }), ...given, ...fields });
    const headers = Object.fromEntries(new Map(all.map((each) => [each[0].toLowerCase(), each])).values());
    const request = { method, address, headers, body, isIdempotent: true, textLengthMax: 0 };
    const answer = yield* this.transport.open(sys, withCookies(sys, request, this.cookies), until, receiveBufferBytes);
    if (typeof answer !== 'string') storeCookies(sys, answer.head.lines, address, this.cookies);
    return answer;
  }

  private *fetch(
    sys: Sys,
    { method, url, headers, body, redirects }: RequestTemplate,
    deadline: Deadline,
    handling: Handling,
  ): Operation<Fetched | NoAnswer> {
    const { transport, base, cookies } = this;
    const address = base === undefined ? parseAddress(url) : resolveAddress(base, url);
    if (address === undefined) return { reason: 'Not an HTTP address', wasSent: false };
    const user = address.user ?? (address.named === base?.named ? base.user : undefined);
    const follows = (status: number): boolean => redirects ?? (method === 'GET' || KEEP_METHOD.includes(status));
    return yield* fetchAnswer(
      sys,
      { method, address: { ...address, user }, headers, body, ...handling },
      { transport, cookies, deadline, follows },
    );
  }

  /** Returns why a response that looks like a success is none. */
  private *checkSession(
    sys: Sys,
    request: RequestPlan,
    reply: Fetched,
    deadline: Deadline,
  ): Operation<string | undefined> {
    if (!this.isLoggedIn) return undefined;
    const repeat = this.probe(sys, deadline, ({ values }) => filledRequest(request, values));
    const state = yield* this.watch!.detector.stateAfter(request, reply, this.isNew, repeat);
    this.isLoggedIn = state === 'alive';
    return state === 'ended' ? 'The session has ended' : undefined;
  }

  private probe(sys: Sys, deadline: Deadline, requestOf: (client: Session) => RequestTemplate): Probe {
    const clientOf = (hasSession: boolean): Session => (hasSession ? this : this.watch!.anonymousFor(this));
    return function* (hasSession) {
      const client = clientOf(hasSession);
      const handling = { isIdempotent: true, textLengthMax: PAGE_LENGTH_MAX };
      const reply = yield* client.fetch(sys, requestOf(client), deadline, handling);
      return 'reason' in reply ? undefined : reply;
    };
  }

  private filled(pattern: AnswerPattern): AnswerPattern {
    return 'text' in pattern ? { text: filledText(pattern.text, this.values) } : pattern;
  }

  private save({ save }: RequestPlan, { address, head, text }: Fetched): string | undefined {
    const answer = { address, text, header: head.field, cookie: (key: string) => this.cookies?.get(key) };
    for (const [name, source] of Object.entries(save)) {
      const value = savedValue(source, answer, this.values);
      if (value === undefined) return `No $${name} in the answer`;
      this.values.set(name, value);
    }
    return undefined;
  }
}

function mismatchOf(ok: readonly AnswerPattern[], { head: { status }, text }: Fetched): string | undefined {
  const matches = (pattern: AnswerPattern): boolean => isMatch(pattern, { status, text, errorText: '' });
  const statuses = ok.filter((pattern) => 'status' in pattern);
  const texts = ok.filter((pattern) => !('status' in pattern));
  if (statuses.length === 0 ? status >= 400 : !statuses.some(matches)) return `HTTP ${status}`;
  return texts.length === 0 || texts.some(matches) ? undefined : 'Not the expected text';
}
