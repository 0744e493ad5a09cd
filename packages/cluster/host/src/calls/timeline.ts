// Where a request's time went. It walks back from the reply through the wake-ups. That shows what the request waited
// for, which may be a call that was made for several requests, or for another.

import type { SimTime } from '@netreel/sim';
import { NO_ANSWER } from './call.js';
import { routeOf } from './route.js';
import type { Step, Visit } from './steps.js';
import { type TracedCall, followsOnConnection } from './traced-call.js';
import type { Piece } from './transit.js';

/** `service` is time inside of it that no socket and no timer explains. */
export type PartKind = 'service' | 'timer' | 'wire' | 'queue' | 'handshake' | 'retransmission' | 'name' | 'pool';

export interface TimelinePart {
  readonly kind: PartKind;
  /** Who has waited, or has sent. */
  readonly party: string;
  /** The receiver, the name, or the server of the pool. */
  readonly peer?: string;
  readonly from: SimTime;
  readonly until: SimTime;
  /** The place in `calls` of the innermost call that covers it; -1 for none. */
  readonly call: number;
}

export interface TimelineCall {
  readonly party: string;
  readonly peer: string;
  /** The replica that has served it, and its host. */
  readonly container?: string;
  readonly node?: string;
  readonly isDebuggable?: true;
  readonly route: string;
  readonly result: string;
  /** Only the part for which the request has waited. */
  readonly from: SimTime;
  readonly until: SimTime;
  readonly depth: number;
}

/** The parts follow each other without a gap. Both lists are in order of time. */
export interface Timeline {
  readonly calls: readonly TimelineCall[];
  readonly parts: readonly TimelinePart[];
}

const DEPTH_MAX = 32;

/** `last` is the latest step of the request's client. It may have been due before it began. */
export function timelineOf(party: string, visit: Visit, last: Step | undefined, dueAt: SimTime, at: SimTime): Timeline {
  const walk = new Walk(at);
  walk.inside(party, visit, last, dueAt);
  walk.back(dueAt, dueAt, 'queue', party);
  const calls = walk.calls.toSorted((a, b) => a.from - b.from || a.depth - b.depth);
  const parts = walk.parts.toReversed().map(({ call, ...part }) => ({ ...part, call: calls.indexOf(call!) }));
  return { calls, parts };
}

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

/** Each method moves `at` back, but not beyond its `floor`. */
class Walk {
  readonly calls: TimelineCall[] = [];
  readonly parts: (Mutable<Omit<TimelinePart, 'call'>> & { readonly call: TimelineCall | undefined })[] = [];
  private readonly stack: TimelineCall[] = [];

  constructor(private at: SimTime) {}

  back(to: SimTime, floor: SimTime, kind: PartKind, party: string, peer?: string): void {
    const [from, until] = [Math.max(to, floor), this.at];
    if (from >= until) return;
    this.at = from;
    const [later, call] = [this.parts.at(-1), this.stack.at(-1)];
    if (later?.kind === kind && later.party === party && later.peer === peer && later.call === call) later.from = from;
    else this.parts.push({ kind, party, ...(peer !== undefined && { peer }), from, until, call });
  }

  /**
   * The time of one request in its server. A chain that does not lead back to the request is followed only as far as
   * the request's own latest step, since it cannot have waited for anything before that.
   */
  inside(party: string, visit: Visit, last: Step | undefined, floor: SimTime): void {
    const [first, endsAt] = [visit.steps[0]!, this.at];
    const isPending = (since: SimTime) => (call: TracedCall) =>
      call.cut.startedAt >= since && call.cut.startedAt < this.at && isAwaitedInVain(call, this.at, endsAt);
    const idle = (since: SimTime, kind: PartKind, peer?: string): void => {
      const pending = visit.calls.findLast(isPending(since));
      if (pending !== undefined) this.call(pending, pending.reply, floor);
      this.back(since, floor, kind, party, peer);
    };
    let [step, order] = [last, Infinity];
    let gap: [kind: PartKind, peer?: string] = ['service'];
    while (this.at > floor) {
      const own = visit.steps.findLast((each) => each.order < order && each.at <= this.at) ?? first;
      if (step === undefined || step.at > this.at || (step.visit !== visit && step.order < own.order)) step = own;
      idle(step.at, ...gap);
      if (step === first) return;
      const { wait } = step;
      const isOwn = step.visit === visit;
      const limit = Math.max(floor, isOwn ? first.at : own.at);
      [order, step] = [step.order, step.previous];
      // Another request has only shown the timer's deadline, which an earlier one had hidden.
      if (wait.kind !== 'request') gap = [wait.kind === 'timer' && !isOwn ? 'timer' : 'service'];
      if (wait.kind === 'timer') idle(Math.max(step?.at ?? limit, limit), 'timer');
      if (wait.kind === 'lookup') this.back(wait.askedAt, limit, 'name', party, wait.name);
      if (wait.kind !== 'answers') continue;
      const { call, piece } = wait.answers.find((each) => each.call.cause?.visit === visit) ?? wait.answers[0]!;
      const isOwnCall = call.cause?.visit === visit;
      this.call(call, piece ?? call.reply, isOwnCall ? floor : limit);
      if (!isOwnCall && followsOnConnection(call)) [gap, step] = [['pool', call.client.to.name], undefined];
      else step = call.cause;
    }
  }

  private call(call: TracedCall, reply: Piece | undefined, limit: SimTime): void {
    const { client, cut, served, request, outcome = NO_ANSWER } = call;
    const [party, { name: peer, container, node, isDebuggable }] = [client.from.name, client.to];
    const floor = Math.max(limit, cut.startedAt);
    if (floor >= this.at) return;
    const server = {
      ...(container && { container: container.name }),
      ...(node && { node }),
      ...(isDebuggable && { isDebuggable }),
    };
    const span = { from: floor, until: this.at, depth: this.stack.length };
    this.stack.push({ party, peer, ...server, route: routeOf(cut), result: outcome.result, ...span });
    this.calls.push(this.stack.at(-1)!);
    if (reply !== undefined && reply.writtenAt <= this.at) this.travel(reply, peer, party, floor);
    if (served !== undefined && served.at <= this.at) {
      if (this.stack.length < DEPTH_MAX) this.inside(peer, served.visit!, reply?.cause, floor);
      this.back(served.at, floor, 'service', peer);
    }
    if (request !== undefined) this.travel(request, party, peer, floor);
    if (cut.protocol !== 'none') this.back(cut.establishedAt ?? floor, floor, 'service', party);
    this.back(floor, floor, 'handshake', party, peer);
    this.stack.pop();
  }

  private travel(piece: Piece, sender: string, receiver: string, floor: SimTime): void {
    const { arrivedAt = Infinity, sentAt = Infinity, stalledNs, isStalled, isBehindLoss, writtenAt } = piece;
    if (!isStalled) {
      this.back(arrivedAt, floor, 'queue', receiver);
      this.back(sentAt + stalledNs, floor, 'wire', sender, receiver);
    }
    this.back(isBehindLoss ? writtenAt : sentAt, floor, 'retransmission', sender, receiver);
    this.back(writtenAt, floor, 'queue', sender);
  }
}

/** A call that was still open at `at`, and had no answer when its request ended. A timeout then ended the wait. */
function isAwaitedInVain({ outcome, endedAt = Infinity, cut }: TracedCall, at: SimTime, endsAt: SimTime): boolean {
  return endedAt >= at && cut.answeredAt === undefined && (endedAt > endsAt || outcome === NO_ANSWER);
}
