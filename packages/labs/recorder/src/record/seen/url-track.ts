// Judges the replies of one watched URL, and reduces them to the changes of its outcome.

import type { RequestPath } from '../paths/request-path.js';
import { UsualGreeting } from './greeting.js';
import { GATEWAY_STATUSES, type Outcome, isSameOutcome, outcomeText } from './outcome.js';
import type { Reply } from './request.js';
import type { StoredUrl, UrlMemory } from './seen.js';
import type { Target } from './targets.js';

interface Request {
  readonly startMs: number;
  reply?: Reply;
}

const LOGIN_STATUSES = [401, 403];
const TOO_MANY_REQUESTS = 429;
/** More wait only while there is no state to write them with. */
const UNWRITTEN_MAX = 100;
/** These end an outage of a port, since docker-proxy accepts a few connections while its container starts. */
const ACCEPTED_MIN = 4;
/** A found port that has given no success in so many requests is tried less often. */
const VAIN_REQUESTS_MAX = 120;
const RARE_MS = 10_000;

export class UrlTrack {
  readonly greeting = new UsualGreeting();
  /** In the order of their starts, which is the order in which they count. */
  private pending: Request[] = [];
  private unwritten: Outcome[] = [];
  private accepted: Outcome[] = [];
  private written: Outcome | undefined;
  /** The requests that belong to an outcome. */
  private count = 0;
  private lastStartMs = 0;
  private isClosed = false;

  constructor(
    private readonly target: Pick<Target, 'address' | 'isFound'>,
    private memory: UrlMemory,
    private readonly notice: (text: string) => void,
    private readonly path?: RequestPath,
  ) {}

  isDue(atMs: number): boolean {
    const isVain = this.isUnproven && this.count >= VAIN_REQUESTS_MAX && this.last?.kind === 'unwatched';
    return !isVain || atMs - this.lastStartMs >= RARE_MS;
  }

  /** Returns the function that takes the request's reply. */
  begin(startMs: number): (reply: Reply) => void {
    const request: Request = { startMs };
    this.pending.push(request);
    this.lastStartMs = startMs;
    return (reply) => {
      request.reply = this.compared(reply);
      while (this.pending[0]?.reply) this.settle(this.pending.shift() as Required<Request>);
    };
  }

  /** The recorder stood still from then on, so its open requests prove nothing. */
  interrupt(atMs: number): void {
    if (this.last) this.add({ atMs: this.pending[0]?.startMs ?? atMs, kind: 'unwatched', isUp: false });
    this.pending = [];
  }

  /** The URL is no longer watched, and what it has once answered no longer counts. */
  end(atMs: number): void {
    this.interrupt(atMs);
    this.memory = {};
  }

  /** The recorder stops, and all requests have ended. */
  close(): void {
    this.isClosed = true;
  }

  /** What is new since the last call. `isWhole` adds the outcome before that. */
  take(isWhole: boolean): StoredUrl | undefined {
    const outcomes = [...(isWhole && this.written ? [this.written] : []), ...this.unwritten];
    [this.written, this.unwritten] = [this.last, []];
    if (!isWhole && !this.isClosed && outcomes.length === 0) return undefined;
    return { ...this.target.address, ...this.memory, outcomes, ...(this.isClosed && { requests: this.count }) };
  }

  private get last(): Outcome | undefined {
    return this.unwritten.at(-1) ?? this.written;
  }

  /** Nobody has said that it should answer the recorder, and it never has. */
  private get isUnproven(): boolean {
    return this.target.isFound === true && !this.memory.wasUp;
  }

  /** A port that greets worse than it usually does has failed. */
  private compared(reply: Reply): Reply {
    const { greeting, ...rest } = reply;
    if (greeting === undefined || this.greeting.admits(greeting)) return reply;
    return { ...rest, kind: greeting.form === 'none' ? 'silent' : 'unusual' };
  }

  private settle({ startMs, reply }: Required<Request>): void {
    this.path?.note(startMs, reply);
    const { isTouchy: _isTouchy, times: _times, distrust, greeting, ...seen } = reply;
    const { status = 0 } = seen;
    const isUp = this.isUp(reply);
    if (isUp) this.remember(reply);
    // A request that has waited out an outage may be answered after later ones.
    const answersMs = this.pending.flatMap((each) => (each.reply && this.isUp(each.reply) ? each.reply.atMs : []));
    const atMs = isUp ? Math.min(reply.atMs, ...answersMs) : startMs;
    const outcome: Outcome =
      distrust !== undefined && this.memory.wasTrusted
        ? { atMs, isUp, kind: 'untrusted', code: distrust, address: seen.address }
        : { ...seen, atMs, isUp, code: seen.code ?? distrust, greeting: greeting?.form };
    // The watch itself may have provoked a rate limit.
    if (status === TOO_MANY_REQUESTS) return this.add({ ...outcome, isUp: false, kind: 'unwatched' });
    // A firewall may keep the recorder out. A proxy that misses its upstream has let it in.
    if (!this.isUnproven || GATEWAY_STATUSES.includes(status)) return this.add(outcome);
    const { name } = this.target.address;
    if (this.last === undefined) this.notice(`${name} ${outcomeText(outcome)}; it is judged from its first success on`);
    this.add({ atMs, isUp, kind: 'unwatched', unjudged: outcomeText(outcome) }, true);
  }

  private isUp({ kind, status = 0, distrust }: Reply): boolean {
    if (kind !== 'answered') return kind === 'accepted';
    if (distrust !== undefined && this.memory.wasTrusted) return false;
    const isTolerated = this.target.isFound ? status < 500 : LOGIN_STATUSES.includes(status);
    return status < 400 || (isTolerated && status !== TOO_MANY_REQUESTS && !this.memory.wasOpen);
  }

  private remember({ status = 0, distrust }: Reply): void {
    const { isFound, address } = this.target;
    this.memory = {
      ...this.memory,
      ...(status < 400 && { wasOpen: true }),
      ...(isFound && { wasUp: true }),
      ...(isFound && address.scheme === 'https' && distrust === undefined && { wasTrusted: true }),
    };
  }

  private add(latest: Outcome, isTold = false): void {
    const { last } = this;
    const isRecovering = latest.kind === 'accepted' && last?.isUp === false;
    this.accepted = isRecovering ? [...this.accepted, latest] : [];
    if (isRecovering && this.accepted.length < ACCEPTED_MIN) return;
    const outcome = { ...(this.accepted[0] ?? latest), number: this.count };
    this.count += this.accepted.length || 1;
    if (isSameOutcome(outcome, last)) return;
    if (last === undefined && !isTold)
      this.notice(`${this.target.address.name} ${outcomeText(outcome)}${adviceFor(outcome)}`);
    this.unwritten.push({ ...outcome, atMs: Math.max(outcome.atMs, (last?.atMs ?? 0) + 1) });
    if (this.unwritten.length > UNWRITTEN_MAX) this.written = this.unwritten.shift();
  }
}

function adviceFor({ kind, isUp, status = 0 }: Outcome): string {
  if (kind === 'unwatched') return '';
  if (!isUp) return ', which counts as an outage';
  if (status < 300) return '';
  if (status >= 400 && !LOGIN_STATUSES.includes(status)) return ', which is no outage until it has answered better';
  return `, which is no outage; what lies behind the ${status < 400 ? 'redirect' : 'login'} is not watched`;
}
