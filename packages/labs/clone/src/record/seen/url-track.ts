// Judges the replies of one watched URL, and reduces them to the changes of its outcome.

import { type Outcome, type WatchedAddress, isSameOutcome, outcomeText } from './outcome.js';
import type { Reply } from './request.js';
import type { StoredUrl } from './seen.js';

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

export class UrlTrack {
  /** In the order of their starts, which is the order in which they count. */
  private pending: Request[] = [];
  private unwritten: Outcome[] = [];
  private accepted: Outcome[] = [];
  private written: Outcome | undefined;

  /** `wasOpen`: it has answered without a login, so a demand for one is a failure. */
  constructor(
    private readonly address: WatchedAddress,
    private wasOpen: boolean,
    private readonly notice: (text: string) => void,
  ) {}

  /** Returns the function that takes the request's reply. */
  begin(startMs: number): (reply: Reply) => void {
    const request: Request = { startMs };
    this.pending.push(request);
    return (reply) => {
      request.reply = reply;
      while (this.pending[0]?.reply) this.settle(this.pending.shift() as Required<Request>);
    };
  }

  /** The recorder stood still from then on, so its open requests prove nothing. */
  interrupt(atMs: number): void {
    if (this.last) this.add({ atMs: this.pending[0]?.startMs ?? atMs, kind: 'unwatched', isUp: false });
    this.pending = [];
  }

  /** What is new since the last call. `isWhole` adds the outcome before that. */
  take(isWhole: boolean): StoredUrl | undefined {
    const outcomes = [...(isWhole && this.written ? [this.written] : []), ...this.unwritten];
    [this.written, this.unwritten] = [this.last, []];
    return isWhole || outcomes.length > 0 ? { ...this.address, wasOpen: this.wasOpen, outcomes } : undefined;
  }

  private get last(): Outcome | undefined {
    return this.unwritten.at(-1) ?? this.written;
  }

  private settle({ startMs, reply }: Required<Request>): void {
    const isUp = this.isUp(reply);
    if (isUp && !LOGIN_STATUSES.includes(reply.status ?? 0)) this.wasOpen = true;
    // A request that has waited out an outage may be answered after later ones.
    const answersMs = this.pending.flatMap((each) => (each.reply && this.isUp(each.reply) ? each.reply.atMs : []));
    const atMs = isUp ? Math.min(reply.atMs, ...answersMs) : startMs;
    // The watch itself may have provoked a rate limit.
    this.add({ ...reply, atMs, isUp, ...(reply.status === TOO_MANY_REQUESTS && { kind: 'unwatched' }) });
  }

  private isUp({ kind, status = 0 }: Reply): boolean {
    if (kind !== 'answered') return kind === 'accepted';
    return status < 400 || (LOGIN_STATUSES.includes(status) && !this.wasOpen);
  }

  private add(latest: Outcome): void {
    const { last } = this;
    const isRecovering = latest.kind === 'accepted' && last?.isUp === false;
    this.accepted = isRecovering ? [...this.accepted, latest] : [];
    if (isRecovering && this.accepted.length < ACCEPTED_MIN) return;
    const outcome = this.accepted[0] ?? latest;
    if (isSameOutcome(outcome, last)) return;
    if (last === undefined) this.notice(`${this.address.name} ${outcomeText(outcome)}${adviceFor(outcome)}`);
    this.unwritten.push({ ...outcome, atMs: Math.max(outcome.atMs, (last?.atMs ?? 0) + 1) });
    if (this.unwritten.length > UNWRITTEN_MAX) this.written = this.unwritten.shift();
  }
}

function adviceFor({ kind, isUp, status = 0 }: Outcome): string {
  if (kind === 'unwatched') return '';
  if (!isUp) return ', which counts as an outage';
  if (status < 300) return '';
  return `, which counts as success; what lies behind the ${status < 400 ? 'redirect' : 'login'} is not watched`;
}
